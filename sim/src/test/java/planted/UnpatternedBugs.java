package planted;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.SHORT_TRANSFER;
import static dev.ariadne.sim.nemesis.FaultKind.WALL_CLOCK;
import static dev.ariadne.sim.nemesis.FaultKind.WRITE_FAILURE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Tests that fail because of bugs for which no pattern exists. {@link ExperimentsTest} checks their reports. */
class UnpatternedBugs {
    private static void append(String file, String line) throws IOException {
        Files.writeString(Path.of(file), line + "\n", CREATE, APPEND, SYNC);
    }

    private static Machine server(Sim sim, String name, Lines.Handler handler) {
        return sim.server(name, () -> Lines.serve(handler)).readyOnPort(Lines.PORT);
    }

    /** Adds a client that sends each request once, and returns the responses that it will receive. */
    private static List<String> requests(Sim sim, String host) {
        List<String> responses = new ArrayList<>();
        sim.client("app", client -> {
            for (int i = 0; i < 40; i++) {
                String request = "request-" + i;
                client.attempt(() -> responses.add(Lines.call(host, request)));
                Thread.sleep(5);
            }
        });
        return responses;
    }

    @SimTest(seeds = 100)
    void crash_between_two_writes(Sim sim) {
        Machine ledger = server(sim, "ledger", request -> {
            append("debits", request); // cause: debit
            append("credits", request); // cause: credit
            return "done";
        });
        requests(sim, "ledger");
        sim.run(Faults.of(CRASH));
        assertThat(ledger.read("credits")).hasSameSizeAs(ledger.read("debits"));
    }

    @SimTest(seeds = 100)
    void ids_from_the_wall_clock(Sim sim) {
        server(sim, "ids", request -> Long.toString(System.currentTimeMillis())); // cause: clock
        List<String> ids = requests(sim, "ids");
        sim.run(Faults.of(WALL_CLOCK).during(ofSeconds(1)));
        assertThat(ids).isSorted();
    }

    private static final class Counter {
        static final AtomicLong NEXT = new AtomicLong(1_000);

        static String next(String request) {
            return Long.toString(NEXT.incrementAndGet()); // cause: counter
        }
    }

    /** Each request changes the field of its own ticket, so a restart cannot lose that field. */
    private static final class Ticket {
        String holder = "";
    }

    @SimTest(seeds = 100)
    void counter_in_memory(Sim sim) {
        server(sim, "ids", request -> {
            Ticket ticket = new Ticket();
            ticket.holder = request;
            return Counter.next(ticket.holder);
        });
        List<String> ids = requests(sim, "ids");
        sim.run(Faults.of(CRASH));
        assertThat(ids).doesNotHaveDuplicates();
    }

    /** The counter of the other server is lost as well, but that is harmless. */
    @SimTest(seeds = 100)
    void permit_leaked_by_an_exception(Sim sim) {
        Machine ids = server(sim, "ids", Counter::next);
        sim.server("gateway", () -> {
                    Semaphore permits = new Semaphore(3);
                    Lines.serve(request -> {
                        if (!permits.tryAcquire()) {
                            return "busy";
                        }
                        String id = Lines.call("ids", request); // cause: call with a permit
                        permits.release(); // cause: release
                        return id;
                    });
                })
                .readyOnPort(Lines.PORT);
        requests(sim, "gateway");
        sim.run(Faults.of(CRASH).on(ids));
        sim.runFor(ofSeconds(1));
        assertThat(sim.call(() -> Lines.call("gateway", "last"))).isNotEqualTo("busy");
    }

    @SimTest(seeds = 100)
    void swallowed_write_error(Sim sim) {
        Machine journal = server(sim, "journal", request -> {
            try {
                append("journal", request); // cause: failing write
            } catch (IOException e) { // cause: swallow
                System.out.println("cannot write");
            }
            return request;
        });
        List<String> acknowledged = requests(sim, "journal");
        sim.run(Faults.of(WRITE_FAILURE));
        assertThat(journal.read("journal").lines()).containsAll(acknowledged);
    }

    @SimTest(seeds = 100)
    void ignored_short_write(Sim sim) {
        Machine journal = server(sim, "journal", request -> {
            try (FileChannel file = FileChannel.open(Path.of("journal"), CREATE, APPEND)) {
                file.write(ByteBuffer.wrap((request + "\n").getBytes(UTF_8))); // cause: short write
            }
            return request;
        });
        List<String> acknowledged = requests(sim, "journal");
        sim.run(Faults.of(SHORT_TRANSFER));
        assertThat(journal.read("journal").lines()).containsAll(acknowledged);
    }

    @SimTest(seeds = 100)
    @SuppressWarnings("FutureReturnValueIgnored") // the bug of this example
    void periodic_task_ends_at_its_first_exception(Sim sim) {
        Machine registry = server(sim, "registry", request -> {
            append("heartbeats", request);
            return "ok";
        });
        sim.server("member", () -> {
            Runnable heartbeat = () -> {
                try {
                    Lines.call("registry", "alive"); // cause: heartbeat
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            };
            Executors.newScheduledThreadPool(1).scheduleWithFixedDelay(heartbeat, 100, 100, TimeUnit.MILLISECONDS);
        });
        sim.run(Faults.of(PARTITION).during(ofSeconds(3)));
        sim.runFor(ofSeconds(2));
        registry.write("heartbeats", "");
        sim.runFor(ofSeconds(1));
        assertThat(registry.read("heartbeats")).isNotEmpty();
    }

    /** Without the pause, the crash would hit the second gap between the writes instead of the first. */
    @SimTest(seeds = 1)
    void two_bugs_with_one_assertion(Sim sim) {
        Machine batch = sim.server("batch", () -> {
            if (!Files.exists(Path.of("steps"))) {
                Thread.sleep(100);
                append("steps", "one");
                Thread.sleep(100); // cause: first gap
                append("steps", "two");
                Thread.sleep(100);
                append("steps", "three");
            }
            Thread.sleep(Long.MAX_VALUE);
        });
        sim.runFor(ofMillis(1));
        Simulator.of(sim)
                .faults(List.of(
                        new TimedFault(50_000_000, new Fault.Pause(batch.id(), 150_000_000)),
                        new TimedFault(250_000_000, new Fault.Crash(batch.id(), Crash.PROCESS_KILL, 10_000_000))));
        sim.runFor(ofSeconds(1));
        assertThat(batch.read("steps").lines()).hasSize(3);
    }

    @SimTest(seeds = 1)
    void scripted_kill(Sim sim) {
        Machine ids = server(sim, "ids", Counter::next);
        String first = sim.call(() -> Lines.call("ids", "next"));
        ids.kill();
        ids.start();
        assertThat(sim.call(() -> Lines.call("ids", "next"))).isNotEqualTo(first);
    }

    @SimTest(seeds = 1)
    void misuse_after_a_process_has_died(Sim sim) {
        sim.server("app", () -> System.exit(1)).readyOnLog("started");
        sim.runFor(ofSeconds(3));
        sim.pick("two words", 0, 9);
    }
}
