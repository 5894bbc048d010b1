package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Workload;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** These correct operations pass the release's check of effects. Later versions also compare versions, dates and consecutive numbers. */
class RowsTest {
    private final Map<String, Map<String, Object>> orders = new LinkedHashMap<>();
    private final List<Map<String, Object>> others = new ArrayList<>();
    private final Set<String> running = new TreeSet<>();
    private int messagesOfConnection;

    /** Acknowledges the byte of each connection. */
    public static final class Partner {
        public static void main(String[] arguments) throws IOException {
            try (ServerSocket listener = new ServerSocket(7000)) {
                while (true) {
                    try (Socket socket = listener.accept()) {
                        socket.setSoTimeout(500);
                        socket.getOutputStream().write(socket.getInputStream().read());
                    } catch (IOException e) {
                        // The client has disconnected.
                    }
                }
            }
        }

        static void call() throws IOException {
            try (Socket socket = new Socket("partner", 7000)) {
                socket.setSoTimeout(500);
                new DataOutputStream(socket.getOutputStream()).writeByte(1);
                new DataInputStream(socket.getInputStream()).readByte();
            }
        }
    }

    /** Each write raises the version, but a copy that arrives meanwhile shares the write that is in progress. */
    @SimTest(seeds = 1)
    void concurrent_copies_share_one_write(Sim sim) {
        check(sim, id -> {
            if (begin(id)) {
                Thread.sleep(1);
                synchronized (this) {
                    int version = (int) orders.getOrDefault(id, Map.of()).getOrDefault("version", 0);
                    orders.put(id, Map.of("name", id, "version", version + 1));
                    running.remove(id);
                }
            }
            while (isRunning(id)) {
                Thread.sleep(1);
            }
        });
        sim.run();
    }

    @SimTest(seeds = 1)
    void loser_of_a_race_writes_a_log_of_errors(Sim sim) {
        check(sim, id -> {
            while (!begin(id)) {
                synchronized (this) {
                    others.add(Map.of("name", id, "text", "locked"));
                    others.add(Map.of("text", "a lock was busy"));
                }
                Thread.sleep(5);
            }
            Thread.sleep(1);
            synchronized (this) {
                orders.put(id, Map.of("name", id));
                running.remove(id);
            }
        });
        sim.run();
    }

    /** As in many protocols, the numbers of the messages begin again after an error. */
    @SimTest(seeds = 3, sweep = false)
    void numbers_restart_with_each_session(Sim sim) {
        sim.server("partner", Partner.class).readyOnPort(7000);
        check(sim, id -> {
            try {
                Partner.call();
            } catch (IOException e) {
                synchronized (this) {
                    messagesOfConnection = 0;
                }
                throw e;
            }
            synchronized (this) {
                orders.computeIfAbsent(id, any -> Map.of("name", id, "message_number", ++messagesOfConnection));
            }
        });
        sim.run(Faults.of(FaultKind.PARTITION).during(Duration.ofSeconds(5)));
    }

    /** An order gets the first day with free capacity, and each further request postpones it by a week. */
    @SimTest(seeds = 1)
    void postponed_date_depends_on_the_earlier_orders(Sim sim) {
        check(sim, id -> {
                    synchronized (this) {
                        LocalDate day = orders.containsKey(id)
                                ? ((LocalDate) orders.get(id).get("delivery")).plusWeeks(1)
                                : LocalDate.of(2030, 1, 1).plusDays(orders.size() / 200);
                        orders.put(id, Map.of("name", id, "delivery", day));
                    }
                })
                .every(Duration.ofMillis(10));
        sim.run();
        assertThat(orders).hasSizeGreaterThan(200);
    }

    @SimTest(seeds = 3, sweep = false, strict = true)
    void failed_call_raises_the_attempts_and_cancels_the_order(Sim sim) {
        sim.server("partner", Partner.class).readyOnPort(7000);
        check(sim, id -> {
            for (int attempt = 1; attempt <= 2; attempt++) {
                try {
                    Partner.call();
                    save(id, "PAID", attempt);
                    return;
                } catch (IOException e) {
                    synchronized (this) {
                        others.add(Map.of("name", id, "text", e.toString()));
                    }
                }
            }
            save(id, "CANCELLED", 2);
            throw new IOException("the order is cancelled");
        });
        sim.run(Faults.of(FaultKind.PARTITION).during(Duration.ofSeconds(5)));
    }

    /** A run that also learned the effects would have further rows, use more of the quota, and take longer. */
    @SimTest(seeds = 2, strict = true, simulatedSecondsMax = 900)
    void test_compares_the_rows_with_its_acknowledged_operations(Sim sim) {
        long attempts = sim.pick("attempts", 1, 2);
        Workload load = check(sim, id -> save(id, attempts == 1 ? "PAID" : "BILLED", 1));
        sim.run();
        assertThat(orders.keySet()).containsExactlyInAnyOrderElementsOf(load.acknowledged());
    }

    private synchronized void save(String id, String status, int attempts) {
        orders.putIfAbsent(id, Map.of("name", id, "status", status, "attempts", attempts));
    }

    private synchronized boolean begin(String id) {
        return running.add(id);
    }

    private synchronized boolean isRunning(String id) {
        return running.contains(id);
    }

    private Workload check(Sim sim, Workload.Operation operation) {
        return sim.workload("app", operation)
                .threads(1)
                .checkingEffects()
                .observing(() -> List.of(
                        Table.of("orders", List.copyOf(orders.values())).withKey("name"),
                        Table.of("error_log", others)));
    }
}
