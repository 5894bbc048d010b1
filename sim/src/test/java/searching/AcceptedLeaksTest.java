package searching;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An accepted leak covers only the code that has opened its resource. */
@Tag("live")
@Tag("rotated")
@SuppressWarnings({"AddressSelection", "ModifiedButNotUsed"}) // the samples hold sockets to simulated hosts
class AcceptedLeaksTest {
    private static final String BUGS = "leaks.bugs";
    private static final Launches SAMPLES = new Launches(Samples.class);

    @TempDir
    Path top;

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final String bugs = System.getProperty(BUGS, "");
        private final List<Closeable> kept = new ArrayList<>();

        private interface Opener {
            Closeable open() throws IOException;
        }

        private interface Handler {
            void run() throws IOException;
        }

        private static void serve() throws IOException {
            try (ServerSocket listener = new ServerSocket(7000)) {
                while (true) {
                    listener.accept().close();
                }
            }
        }

        private static Socket call(String host) throws IOException {
            Socket socket = new Socket(host, 7000);
            try {
                socket.getInputStream().readAllBytes();
                return socket;
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        }

        private void leak(Opener opener) throws IOException {
            if (bugs.contains("first")) {
                kept.add(opener.open());
            }
            if (bugs.contains("second")) {
                kept.add(opener.open());
            }
        }

        @SimTest(seeds = 1)
        void dead_sockets(Sim sim) {
            sim.server("server", Samples::serve).readyOnPort(7000);
            sim.server("other", Samples::serve).readyOnPort(7000);
            sim.workload("app", () -> {
                        leak(() -> call("server"));
                        if (bugs.contains("other")) {
                            kept.add(call("other"));
                        }
                        return id -> call("server").close();
                    })
                    .threads(1);
            sim.run();
        }

        /** Each operation that a fault fails runs the handler several times. */
        private void afterFailures(Sim sim, Handler handler) {
            sim.failOn(GenericCheck.GROWTH);
            sim.failOn(GenericCheck.LEAK);
            var server = sim.server("server", Samples::serve).readyOnPort(7000);
            sim.server("idle", () -> {
                        ServerSocket listener = new ServerSocket(7000);
                        for (List<Socket> all = new ArrayList<>(); ; ) {
                            all.add(listener.accept());
                        }
                    })
                    .readyOnPort(7000);
            sim.workload("app", id -> {
                        try {
                            call("server").close();
                        } catch (IOException e) {
                            for (int i = 0; i < 6; i++) {
                                handler.run();
                            }
                            throw e;
                        }
                    })
                    .threads(1);
            sim.run(Faults.of(FaultKind.KILL).on(server).during(ofSeconds(10)));
        }

        private void startThreads() {
            if (bugs.contains("second")) {
                new Thread(Samples::park).start();
            }
            if (bugs.contains("first")) {
                new Thread(Samples::park).start();
            }
        }

        private static void park() {
            while (true) {
                LockSupport.park();
            }
        }

        @SimTest(seeds = 2)
        void files(Sim sim) {
            afterFailures(sim, () -> leak(() -> new FileOutputStream("errors.log", true)));
        }

        @SimTest(seeds = 2)
        void live_sockets(Sim sim) {
            afterFailures(sim, () -> leak(() -> new Socket("idle", 7000)));
        }

        @SimTest(seeds = 2)
        void threads(Sim sim) {
            afterFailures(sim, this::startThreads);
        }
    }

    @AfterEach
    void removeBugs() {
        System.clearProperty(BUGS);
    }

    private List<String> job(String test, String bugs, String... options) {
        System.setProperty(BUGS, bugs);
        return SAMPLES.failures(
                test,
                ObjectArrays.concat(new String[] {"shrink=0", "dataRaces=false", "top=" + top}, options, String.class));
    }

    private List<String> entries() throws IOException {
        return Files.readAllLines(top.resolve(AcceptedFile.NAME)).stream()
                .filter(line -> !line.startsWith("#"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"dead_sockets", "files", "live_sockets", "threads"})
    void accepted_leak_does_not_cover_a_leak_of_another_line(String test) throws IOException {
        assertThat(job(test, "first", "accept=true")).isEmpty();
        assertThat(entries()).isNotEmpty();
        assertThat(job(test, "first")).isEmpty();

        assertThat(job(test, "first second"))
                .isNotEmpty()
                .first()
                .asString()
                .contains("Opened at AcceptedLeaksTest.java:");
    }

    /** Writes the entry of version 0.8.0, whose ID has only the peers. */
    private String writeOldEntry(String comment, String... peers) throws IOException {
        assertThat(job("dead_sockets", "first", "accept=true")).isEmpty();
        String evidence = FindingId.of("", "\nRESOURCE=" + String.join(":#\nRESOURCE=", peers) + ":#")
                .evidence();
        String old = entries()
                .get(0)
                .replaceFirst("-\\w{4} ", "-" + evidence + " ")
                .replaceFirst("  # .*", "  # " + comment);
        Files.writeString(top.resolve(AcceptedFile.NAME), old);
        return old;
    }

    @Test
    void old_entry_fails_with_a_command_that_migrates_it() throws IOException {
        writeOldEntry("SHOP-7", "other", "server");

        assertThat(String.join("\n", job("dead_sockets", "first other")))
                .containsPattern("run: .* -Dsim.accept=migrate");
        assertThat(job("dead_sockets", "first other", "accept=migrate")).isEmpty();

        assertThat(entries()).hasSize(2).allMatch(entry -> entry.endsWith("  # SHOP-7"));
        assertThat(job("dead_sockets", "first other")).isEmpty();
    }

    @Test
    void migration_accepts_neither_of_two_leaks_to_one_peer_nor_a_leak_to_another_peer() throws IOException {
        String old = writeOldEntry("SHOP-7", "server");

        assertThat(job("dead_sockets", "other", "accept=migrate"))
                .singleElement()
                .asString()
                .contains("belong to other bugs");
        String message = String.join("\n", job("dead_sockets", "first second", "accept=migrate"));
        assertThat(entries()).containsExactly(old);

        String chosen = Launches.find("has not accepted (\\S+), because it may be another bug", message);
        assertThat(job("dead_sockets", "first second", "accept=" + chosen)).isNotEmpty();
        assertThat(entries()).singleElement().asString().contains(chosen).endsWith("SHOP-7");
    }
}
