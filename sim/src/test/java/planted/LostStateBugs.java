package planted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** Runs in which a server restarts between requests. {@link RestartedStateTest} checks which variable is blamed. */
final class LostStateBugs {
    private LostStateBugs() {}

    /** Only the server uses this class, so each process has its own copy of the fields. */
    private static final class Counters {
        static final AtomicLong SERVED = new AtomicLong();
        static long next;
    }

    private static final class Sessions {
        private static int logins;
        private String user;

        String handle(String request) {
            logins++;
            if (request.startsWith("login ")) {
                user = request.substring("login ".length()); // cause: login
            }
            return user + (logins < 0 ? "?" : ""); // cause: user
        }
    }

    /** Sends the requests to the server, which restarts before the last request. Returns the responses. */
    private static List<String> restartBeforeLast(Sim sim, Machine server, String... requests) {
        server.readyOnPort(Lines.PORT);
        List<String> responses = new ArrayList<>();
        for (String request : requests) {
            if (responses.size() == requests.length - 1) {
                server.kill();
                server.start();
            }
            responses.add(sim.call(() -> Lines.call("app", request)));
        }
        return responses;
    }

    static void field_of_a_component(Sim sim) {
        Machine app = sim.server("app", () -> Lines.serve(new Sessions()::handle));
        assertThat(restartBeforeLast(sim, app, "login ada", "who")).containsOnly("ada");
    }

    static void set_in_a_local_variable(Sim sim) {
        Machine app = sim.server("app", () -> {
            Set<String> seen = new HashSet<>();
            Lines.serve(request -> {
                Counters.SERVED.incrementAndGet();
                return seen.add(request) ? "new" : "old"; // cause: seen
            });
        });
        assertThat(restartBeforeLast(sim, app, "a", "b", "a")).endsWith("old");
    }

    /** The server saves its counter too rarely, so the bug is not that it fails to restore the counter. */
    static void stale_value_is_restored(Sim sim) {
        Path file = Path.of("next");
        Machine app = sim.server("app", () -> {
            Counters.next = Files.exists(file) ? Long.parseLong(Files.readString(file)) : 0;
            Lines.serve(request -> {
                if (++Counters.next % 10 == 0) {
                    Files.writeString(file, Long.toString(Counters.next), CREATE, SYNC);
                }
                return Long.toString(Counters.next);
            });
        });
        assertThat(restartBeforeLast(sim, app, "a", "b", "c")).doesNotHaveDuplicates();
    }

    static void harmless_counter(Sim sim) {
        Machine app =
                sim.server("app", () -> Lines.serve(request -> Counters.SERVED.incrementAndGet() > 0 ? "wrong" : ""));
        assertThat(restartBeforeLast(sim, app, "a", "b")).containsOnly("right");
    }

    /** The run would pass if the second request had the list of the first one. */
    static void list_of_one_request(Sim sim) {
        Machine app = sim.server(
                "app",
                () -> Lines.serve(request -> {
                    List<String> words = new ArrayList<>();
                    words.add(request);
                    return Integer.toString(words.size());
                }));
        assertThat(restartBeforeLast(sim, app, "a", "b")).doesNotHaveDuplicates();
    }

    static void no_restart(Sim sim) {
        sim.server("app", () -> Lines.serve(request -> "" + Counters.SERVED.incrementAndGet()))
                .readyOnPort(Lines.PORT);
        assertThat(sim.call(() -> Lines.call("app", "a"))).isEmpty();
    }

    static void file_rewritten_in_place(Sim sim) {
        crashDuringRewrite(sim, "");
    }

    static void file_rewritten_in_two_writes(Sim sim) {
        crashDuringRewrite(sim, "items\n");
    }

    /** Kills the server after it has written the header of its file, and before it writes the items. */
    private static void crashDuringRewrite(Sim sim, String header) {
        Machine stock = sim.server("stock", () -> {
                    Path file = Path.of("items");
                    List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
                    List<String> items = new ArrayList<>(
                            lines.stream().skip(header.lines().count()).toList());
                    try (ServerSocket listener = new ServerSocket(Lines.PORT)) {
                        while (true) {
                            try (Socket client = listener.accept()) {
                                items.add(new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8))
                                        .readLine());
                                client.getOutputStream().write((items + "\n").getBytes(UTF_8));
                                try (var out = Files.newOutputStream(file)) {
                                    out.write(header.getBytes(UTF_8));
                                    Thread.sleep(200);
                                    out.write(String.join("\n", items).getBytes(UTF_8));
                                }
                            }
                        }
                    }
                })
                .readyOnPort(Lines.PORT);
        sim.call(() -> Lines.call("stock", "first"));
        sim.call(() -> Lines.call("stock", "second"));
        sim.runFor(Duration.ofMillis(50));
        stock.kill();
        stock.start();
        assertThat(sim.call(() -> Lines.call("stock", "third"))).contains("first");
    }
}
