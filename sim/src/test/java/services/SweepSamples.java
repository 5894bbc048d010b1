package services;

import static dev.ariadne.sim.nemesis.FaultKind.CLOG;
import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.DRIFT;
import static dev.ariadne.sim.nemesis.FaultKind.LATE_DELIVERY;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.ROLLING_RESTART;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.condition.EnabledIf;
import planted.Lines;
import searching.Launches;

/** Programs whose bugs need a fault at a certain step or of a certain length. {@link SweepTest} launches them. */
@EnabledIf(Launches.IS_LAUNCHED)
class SweepSamples {
    private static final long SECOND = 1_000_000_000;

    /** Returns the line of this file that ends with the given comment. */
    static String line(String comment) throws IOException {
        List<String> lines = Files.readAllLines(
                Path.of(System.getProperty("ariadne.top"), "sim/src/test/java/services/SweepSamples.java"));
        return "SweepSamples.java:" + (1 + Iterables.indexOf(lines, line -> line.endsWith("// " + comment)));
    }

    @SimTest(seeds = 12)
    void narrow_window(Sim sim) {
        NarrowWindows.setLength(sim);
    }

    /** Like a native server, an event-driven process has no steps. It replaces a file once, by deleting and creating it. */
    @SimTest(seeds = 30)
    void replaces_a_file_without_steps(Sim sim) {
        sim.client("clock", () -> Thread.sleep(2_000));
        sim.start(9, host -> {
            SimDisk disk = host.disk();
            if (host.incarnation() == 1) {
                disk.create("state").close();
                disk.syncDirectory();
                Consumer<String> replacer = host.startActor("replacer", (jobs, done) -> replaceState(disk), done -> {});
                host.after(SECOND, () -> replacer.accept("state"));
            }
            sim.always("the state exists", disk.list().contains("state"), () -> "the file is missing");
            return (from, message) -> {};
        });
        sim.runFor(Duration.ofMillis(100)); // the first boot is not safe from a crash either
        sim.run(Faults.of(CRASH));
    }

    private static void replaceState(SimDisk disk) {
        try {
            disk.delete("state");
            disk.create("state").close();
            disk.syncDirectory();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @SimTest(seeds = 12)
    void rewrite(Sim sim) {
        NarrowWindows.rewrite(sim);
    }

    @SimTest(seeds = 12)
    void deleteAndRename(Sim sim) {
        NarrowWindows.deleteAndRename(sim);
    }

    @SimTest(seeds = 12)
    void compaction(Sim sim) {
        NarrowWindows.compaction(sim);
    }

    @SimTest(seeds = 12)
    void markFirst(Sim sim) {
        NarrowWindows.markFirst(sim);
    }

    @SimTest(seeds = 12)
    void bufferedWriter(Sim sim) {
        NarrowWindows.bufferedWriter(sim);
    }

    @SimTest(seeds = 12)
    void storeAndPublish(Sim sim) {
        NarrowWindows.storeAndPublish(sim);
    }

    /** Adds a server that fails if it has been paused for a time in the given range. */
    private static void ticker(Sim sim, Duration from, Duration to) {
        sim.server("ticker", () -> {
            while (true) {
                long before = System.nanoTime();
                Thread.sleep(1_000);
                Duration gap = Duration.ofNanos(System.nanoTime() - before);
                assertThat(gap.compareTo(from) > 0 && gap.compareTo(to) < 0)
                        .as("a gap of %s", gap)
                        .isFalse();
            }
        });
    }

    private static void pauseTicker(Sim sim, int toleratedSeconds, Faults faults) {
        ticker(sim, ofSeconds(toleratedSeconds), Duration.ofDays(1));
        sim.run(faults);
        sim.runFor(ofSeconds(2));
    }

    @SimTest(seeds = 12)
    void tolerates_five_minutes(Sim sim) {
        pauseTicker(sim, 300, Faults.of(PAUSE));
    }

    @SimTest(seeds = 12)
    void declares_its_longest_outage(Sim sim) {
        pauseTicker(sim, 25, Faults.of(PAUSE).lasting(ofSeconds(10)).every(ofSeconds(100)));
    }

    @SimTest(seeds = 12)
    void declares_its_window(Sim sim) {
        pauseTicker(sim, 22, Faults.of(PAUSE).during(ofSeconds(20)));
        assertThat(sim.world().now()).isLessThan(24 * SECOND);
    }

    @SimTest(seeds = 12, sweep = false)
    void requests_outages_longer_than_the_window(Sim sim) {
        pauseTicker(sim, 40, Faults.of(PAUSE).lasting(ofMinutes(5)));
    }

    @SimTest(seeds = 12, simulatedSecondsMax = 100)
    void requests_outages_longer_than_the_budget(Sim sim) {
        pauseTicker(sim, 1_000, Faults.of(PAUSE).lasting(ofMinutes(5)));
    }

    @SimTest(seeds = 12)
    void fails_just_above_its_timeout(Sim sim) {
        sim.server("waiter", () -> {
            while (!new CountDownLatch(1).await(47, TimeUnit.SECONDS)) {
                System.out.println("nothing happened");
            }
        });
        ticker(sim, ofSeconds(48), ofSeconds(56));
        sim.run(Faults.of(PAUSE));
        sim.runFor(ofSeconds(2));
    }

    /** Keeps the last value that it has received. */
    public static final class Register {
        private static volatile String value = "none";

        public static void main(String[] arguments) throws IOException {
            Lines.serve(request -> {
                value = request.equals("get") ? value : request;
                return value;
            });
        }
    }

    @SimTest(seeds = 12)
    void overwritten_by_an_abandoned_request(Sim sim) {
        sim.server("register", Register.class);
        sim.client("writer", client -> {
            for (int i = 100; client.faultsAreActive(); i++) {
                String value = "value-" + i;
                client.retry(() -> Lines.call("register", value));
                Thread.sleep(1_000);
                assertThat(client.retryAndGet(() -> Lines.call("register", "get")))
                        .isEqualTo(value);
            }
        });
        sim.run(Faults.of(LATE_DELIVERY));
    }

    /** Grants a lease of 3 s, and accepts a number only from the holder. */
    public static final class Leases {
        private static String holder = "";
        private static long renewed;
        private static int highest;

        public static void main(String[] arguments) throws IOException {
            Lines.serve(Leases::handle);
        }

        private static synchronized String handle(String request) {
            String[] words = request.split(" ", -1);
            if (!holder.equals(words[0]) && !holder.isEmpty() && System.nanoTime() - renewed < 3 * SECOND) {
                return "no";
            }
            holder = words[0];
            renewed = System.nanoTime();
            highest = words.length > 1 ? Integer.parseInt(words[1]) : highest;
            return Integer.toString(highest);
        }
    }

    /** Adds two servers that count while they hold the lease. Each reloads the counter only after it has seen that it lost the lease. */
    private static List<String> counters(Sim sim) {
        sim.server("leases", Leases.class);
        List<String> issued = new ArrayList<>();
        for (String name : List.of("left", "right")) {
            sim.server(name, () -> {
                int next = 0;
                while (true) {
                    Thread.sleep(1_000);
                    try {
                        String response = Lines.call("leases", name); // renews the lease
                        if (response.equals("no")) {
                            next = 0;
                        } else {
                            next = next == 0 ? Integer.parseInt(response) + 1 : next + 1;
                            if (!Lines.call("leases", name + " " + next).equals("no")) { // issues a number
                                issued.add("number-" + next);
                            }
                        }
                    } catch (IOException e) {
                        System.out.println("no response: " + e);
                    }
                }
            });
        }
        return issued;
    }

    @SimTest(seeds = 30)
    void earlier_leader_returns(Sim sim) {
        List<String> issued = counters(sim);
        sim.run(Faults.of(PARTITION));
        assertThat(issued).doesNotHaveDuplicates();
    }

    /** Writes two files under a marker. Its recovery removes the marker before it has repaired the second file. */
    public static final class Pair {
        public static void main(String[] arguments) throws IOException, InterruptedException {
            if (Files.deleteIfExists(Path.of("marker"))) {
                Files.writeString(Path.of("second"), Files.readString(Path.of("first")));
            }
            for (int i = 0; ; i++) {
                Thread.sleep(1_000);
                assertThat(Files.readString(Path.of("second"))).isEqualTo(Files.readString(Path.of("first")));
                Files.createFile(Path.of("marker"));
                Files.writeString(Path.of("first"), "value-" + i);
                Files.writeString(Path.of("second"), "value-" + i);
                Files.delete(Path.of("marker"));
            }
        }
    }

    @SimTest(seeds = 40)
    void crashes_in_its_recovery(Sim sim) {
        Machine pair = sim.server("pair", Pair.class).mustStayUp();
        pair.write("first", "");
        pair.write("second", "");
        sim.run(Faults.of(ROLLING_RESTART));
        sim.runFor(ofSeconds(2));
    }

    private static void echo(Sim sim) {
        sim.server(
                "echo",
                () -> Lines.serve(request -> {
                    try {
                        Files.writeString(Path.of("last"), request); // saves the request
                        return request;
                    } catch (IllegalStateException e) { // never runs
                        return "failed";
                    }
                }));
        sim.client("caller", client -> {
            CountDownLatch open = new CountDownLatch(1);
            CompletableFuture.delayedExecutor(10, TimeUnit.MILLISECONDS).execute(open::countDown);
            assertThat(open.await(20, TimeUnit.MINUTES)).isTrue(); // never expires
            for (int i = 0; i < 10 || client.faultsAreActive(); i++) {
                client.attempt(() -> Lines.call("echo", "hello"));
                Thread.sleep(1_000);
            }
        });
    }

    @SimTest(seeds = 40)
    void correct(Sim sim) {
        echo(sim);
        sim.run(Faults.of(CRASH, PAUSE, CLOG, DRIFT).lasting(ofSeconds(5)));
    }

    private int unsynchronized;

    /** The first seed also fails for another reason. */
    @SimTest(seeds = 30)
    void loses_an_update_of_a_plain_field(Sim sim) {
        Runnable increments = () -> {
            for (int i = 0; i < 200; i++) {
                unsynchronized++;
            }
        };
        sim.client("counter", () -> {
            Thread other = new Thread(increments);
            other.start();
            increments.run();
            other.join();
        });
        sim.run();
        assertThat(unsynchronized).as("the count").isEqualTo(400);
        assertThat(sim.seed()).as("the seed").isNotEqualTo(1);
    }

    @SimTest(seeds = 2)
    void scripts_a_fault(Sim sim) throws IOException {
        echo(sim);
        sim.at(line("saves the request"), 2, machine -> {
            assertThat(machine.name()).isEqualTo("echo");
            machine.pause(ofSeconds(3));
        });
        sim.run();
        assertThat(Simulator.of(sim).operationCounts().all()).containsKey("failed operations");
    }

    @SimTest(seeds = 2)
    void scripts_a_fault_at_a_line_without_a_step(Sim sim) throws IOException {
        echo(sim);
        sim.at(line("never runs"), Machine::kill);
        sim.run();
    }
}
