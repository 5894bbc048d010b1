package workloads;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.PlanText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import services.Runs;

/** Tests what a run may look like after one outage. */
@Tag("live")
@Tag("rotated")
class AftermathTest {
    private static final Runs RUNS = new Runs(AftermathTest.class);
    private static final String OUTAGE = "cut-link from=2 to=1 for=7000000000";
    private static final List<String> MODES = List.of(
            "drains",
            "keeps entries",
            "leaks pools",
            "grows one pool",
            "loses heartbeat",
            "replaces heartbeat",
            "cancels heartbeat",
            "shuts down heartbeat",
            "repeats",
            "repeats with pauses",
            "polls in many threads",
            "catches up",
            "keeps 500 entries",
            "keeps entries despite a limit",
            "keeps 500 entries in advance",
            "keeps entries and their peak",
            "keeps and logs entries",
            "keeps and counts entries",
            "keeps entries and warns",
            "keeps 500 entries and warns",
            "keeps 8 entries");

    static void proxy(Sim sim) {
        sim.server("server", Echo.class);
        sim.server("proxy", Proxy.class, MODES.get((int) sim.pick("mode", 0, MODES.size() - 1)));
        sim.workload("app", Proxy::call).threads(1).every(ofMillis(250));
        sim.run(Faults.of(FaultKind.PARTITION).during(ofSeconds(12)));
    }

    /** In seed 5, the system idles. */
    private static Sim run(String method, String knob, String fault) throws Exception {
        Sim run = RUNS.whole(
                method,
                PlanText.read("ariadne-plan 1\nscenario sim\nseed 5\nknob %s\nfault 2000000000 %s\nend\n"
                        .formatted(knob, fault)));
        assertThat(Runs.describe(run)).isEqualTo("passed");
        return run;
    }

    private static Sim run(String mode) throws Exception {
        return run("proxy", "mode " + MODES.indexOf(mode), OUTAGE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keeps entries   | GROWTH: workloads.Proxy.pending on proxy has               | Proxy.<init>
            leaks pools     | GROWTH: proxy has                                          | Proxy.failed
            loses heartbeat | DEAD_TASK: The periodic task workloads.Proxy.beat on proxy | Proxy.beat
            """)
    void lasting_effect_of_an_outage_is_a_finding(String mode, String start, String place) throws Exception {
        assertThat(Runs.findings(run(mode)))
                .singleElement()
                .asString()
                .startsWith(start)
                .contains("\nat workloads." + place);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "grows one pool",
                "replaces heartbeat",
                "cancels heartbeat",
                "shuts down heartbeat",
                "repeats with pauses",
                "polls in many threads",
                "catches up"
            })
    void correct_reaction_passes(String mode) throws Exception {
        assertThat(Runs.findings(run(mode))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "keeps entries despite a limit",
                "keeps entries and their peak",
                "keeps and logs entries",
                "keeps and counts entries",
                "keeps entries and warns"
            })
    void reading_the_size_does_not_excuse_the_growth_of_a_queue(String mode) throws Exception {
        assertThat(Runs.findings(run(mode))).singleElement().asString().startsWith("GROWTH: workloads.Proxy.pending");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"drains", "keeps 500 entries", "keeps 500 entries in advance", "keeps 500 entries and warns"})
    void queue_that_drains_or_may_have_a_limit_passes(String mode) throws Exception {
        Sim run = run(mode);

        assertThat(Runs.findings(run)).isEmpty();
    }

    private static void repeatFrom(long millis, Runnable task) {
        var unused = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(task, millis, 100, TimeUnit.MILLISECONDS);
    }

    static void endsTask(Sim sim) {
        long millis = sim.pick("millis", 0, 3_000);
        sim.server("server", Echo.class);
        sim.client("app", client -> {
            repeatFrom(millis, () -> {
                throw new UncheckedIOException(new IOException("failed"));
            });
            Thread.sleep(5_000);
            Echo.once("hello", 500);
        });
        sim.run(Faults.of(FaultKind.PAUSE).during(ofSeconds(5)));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "3000, 1"})
    void task_that_ends_before_the_first_fault_is_not_a_finding(int millis, int findings) throws Exception {
        assertThat(Runs.findings(run("endsTask", "millis " + millis, "pause node=1 for=1000000000")))
                .hasSize(findings)
                .allMatch(finding -> finding.startsWith("DEAD_TASK"));
    }

    /** After a reset, this client times out for a while, either before or after it reconnects. */
    static void pausesAfterReset(Sim sim) {
        boolean reconnectsFirst = sim.pick("reconnects", 0, 1) == 1;
        sim.server("server", Echo.class);
        sim.workload("app", () -> {
                    Echo[] echo = {new Echo(500)};
                    int[] timeouts = {0};
                    return id -> {
                        if (timeouts[0]-- > 0) {
                            Thread.sleep(1_000);
                            echo[0] = timeouts[0] == 0 && !reconnectsFirst ? new Echo(500) : echo[0];
                            throw new IOException("timed out");
                        }
                        try {
                            echo[0].call(id);
                        } catch (IOException e) {
                            echo[0].close();
                            timeouts[0] = 5;
                            if (reconnectsFirst) {
                                echo[0] = new Echo(500);
                                echo[0].call("hello");
                            }
                            throw e;
                        }
                    };
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.RESET).during(ofSeconds(15)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void reset_explains_timeouts_only_until_the_client_has_reconnected(int reconnects) throws Exception {
        assertThat(Runs.findings(run("pausesAfterReset", "reconnects " + reconnects, "reset one=1 other=2")))
                .hasSize(reconnects)
                .allMatch(finding -> finding.contains("had reconnected, and then sent nothing"));
    }

    static void failsOnce(Sim sim) {
        sim.server("server", Echo.class);
        sim.server("proxy", Proxy.class, "drains");
        sim.server("bystander", Echo.class);
        sim.workload("app", id -> {
                    Proxy.call(id);
                    if (id.equals("app-20")) {
                        throw new IOException("a race");
                    }
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.PARTITION, FaultKind.PAUSE).during(ofSeconds(20)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pause node=1         | 0
            cut-link from=1 to=2 | 0
            pause node=3         | 1
            cut-link from=4 to=1 | 1
            """)
    void fault_explains_a_failure_only_if_the_workload_depends_on_its_victim(String fault, int findings)
            throws Exception {
        Sim run = run("failsOnce", "workload.idle-inspection false", fault + " for=1000000");
        assertThat(Runs.findings(run))
                .hasSize(findings)
                .allMatch(finding -> finding.contains("hit no machine or link that app depends on"));
    }

    private static final class Progress {
        volatile long operations;
    }

    private record Settings(List<String> hosts, Duration timeout, Integer attempts, Logger log) {}

    static void failsBesideAnotherWorkload(Sim sim) {
        Settings settings = new Settings(List.of("server"), ofMillis(500), 1, Logger.getGlobal());
        List<Progress> counters = List.of(new Progress(), new Progress());
        Progress own = counters.get(0);
        Progress other = counters.get((int) sim.pick("counter", 0, 1));
        sim.server("server", Echo.class);
        sim.workload("producer", id -> {
                    Echo.once(id + settings + sim.seed(), 500);
                    other.operations = Long.MAX_VALUE;
                })
                .threads(1);
        sim.workload("app", id -> {
                    if (id.equals("app-20")) {
                        throw new IOException("a race with " + settings + own.operations + sim.seed());
                    }
                })
                .threads(1);
        sim.run(Faults.of(FaultKind.PAUSE).during(ofSeconds(20)));
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void fault_reaches_another_workload_only_through_a_shared_variable(int counter, int findings) throws Exception {
        Sim run = run("failsBesideAnotherWorkload", "counter " + counter, "pause node=1 for=1000000");

        assertThat(Runs.findings(run))
                .hasSize(findings)
                .allMatch(finding -> finding.contains("hit no machine or link that app depends on"));
    }

    static void failsMinutesLater(Sim sim) {
        Queue<Integer> seconds = new ArrayDeque<>(List.of(10, 500));
        sim.server("server", Echo.class);
        sim.server("bystander", Echo.class);
        sim.workload("app", id -> {
                    Echo.once(id, 500);
                    if (!seconds.isEmpty()
                            && sim.world().now() > ofSeconds(seconds.element()).toNanos()) {
                        throw new IOException("a race after " + seconds.remove());
                    }
                })
                .threads(1)
                .every(ofSeconds(10));
        sim.run(Faults.of(FaultKind.PAUSE).during(ofSeconds(700)));
    }

    @Test
    void unrelated_fault_does_not_extend_the_time_that_an_earlier_fault_explains() throws Exception {
        String faults = "pause node=1 for=1000000\nfault 390000000000 pause node=2 for=1000000";

        assertThat(Runs.findings(run("failsMinutesLater", "workload.idle-inspection false", faults)))
                .singleElement()
                .asString()
                .contains("a race after 500", "hit no machine or link that app depends on");
    }

    /** The Javadoc of the executor names an exception as a way to end the repetition. */
    @SimTest(seeds = 6, strict = true, sweep = false)
    void periodic_probe_may_cancel_itself_after_an_outage(Sim sim) {
        Machine server = sim.server("server", Echo.class);
        sim.server("prober", () -> {
            Runnable probe = () -> {
                if (isEchoUp()) {
                    throw new CancellationException("the server has returned");
                }
            };
            ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
            while (true) {
                Thread.sleep(500);
                if (!isEchoUp()) {
                    Future<?> probing = timer.scheduleWithFixedDelay(probe, 1, 1, TimeUnit.SECONDS);
                    while (!probing.isDone()) {
                        Thread.sleep(500);
                    }
                }
            }
        });
        sim.workload("app", id -> Echo.once(id, 500)).threads(1);
        sim.run(Faults.of(FaultKind.KILL).on(server).during(ofSeconds(10)));
    }

    private static boolean isEchoUp() {
        try {
            Echo.once("ping", 500);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
