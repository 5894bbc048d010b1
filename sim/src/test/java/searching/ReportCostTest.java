package searching;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.world.Trace;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Counts the runs that reports and replays need. */
class ReportCostTest {
    private static final Launches LAUNCHES = new Launches(Samples.class);

    /** This property lists the runs. Because of its prefix, a new value does not count as a change of the test. */
    private static final String RUNS = "user.report.runs";

    private static final String SYNCS = "report.syncs";

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 3)
        void appends(Sim sim) {
            boolean syncs = Boolean.getBoolean(SYNCS);
            AtomicInteger written = new AtomicInteger();
            AtomicInteger lost = new AtomicInteger();
            Machine server = sim.server("store", () -> {
                try (FileOutputStream out = new FileOutputStream("journal", true)) {
                    lost.addAndGet(out.getChannel().size() < written.get() ? 1 : 0);
                    while (true) {
                        out.write('x');
                        if (syncs) {
                            out.getFD().sync();
                        }
                        written.incrementAndGet();
                        Thread.sleep(100);
                    }
                }
            });
            Simulator.of(sim).declareCost(server, 1_000_000);
            sim.run(Faults.of(FaultKind.POWER_LOSS, FaultKind.PAUSE).during(Duration.ofSeconds(5)));
            sim.runFor(Duration.ofSeconds(1));
            Trace trace = sim.world().trace();
            String kind = trace.isOutline() ? "outline" : trace.keepsActivities() ? "traced" : "plain";
            System.setProperty(RUNS, System.getProperty(RUNS, "") + kind + "=" + trace.hash() % 10_000 + " ");
            assertThat(syncs ? 0 : lost.get()).as("losses in the journal").isZero();
        }

        @Test
        @OnMachine
        void increments() throws InterruptedException {
            AtomicInteger count = new AtomicInteger();
            Thread other = new Thread(() -> count.set(count.get() + 1));
            other.start();
            count.set(count.get() + 1);
            other.join();
            assertThat(count).hasValue(2);
        }
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty(RUNS);
        System.clearProperty(SYNCS);
    }

    /** Returns the runs since the last call. */
    private static List<String> runs() {
        String all = Strings.nullToEmpty(System.clearProperty(RUNS));
        return Splitter.on(' ').omitEmptyStrings().splitToList(all);
    }

    private static String[] replayOf(String report) {
        return Splitter.on(" -Dsim.")
                .splitToList(Launches.find("Replay: .*? '?-Dsim\\.(.*?)( +#.*)?\n", report)
                        .replace("'", ""))
                .toArray(String[]::new);
    }

    private static String withoutEnding(String report) {
        return report.substring(0, report.indexOf("Verify:"));
    }

    @Test
    void replay_of_unchanged_code_needs_one_run_without_a_trace() {
        String report = LAUNCHES.report("appends", "failures=1");
        assertThat(report).contains("Minimal faults (1 of", "it interrupted thread");
        assertThat(runs().stream().filter(run -> run.startsWith("traced"))).doesNotHaveDuplicates();

        String plan = "plan=" + Launches.find("Page: +(.*)\\.html", report) + ".plan";
        for (String[] options : List.of(replayOf(report), new String[] {plan})) {
            assertThat(LAUNCHES.report("appends", options)).startsWith(withoutEnding(report));
            assertThat(runs()).singleElement().asString().startsWith("plain");
        }
    }

    @Test
    void saved_report_is_not_shown_after_a_change() throws IOException {
        String report = LAUNCHES.report("appends", "failures=1");
        Path page = BuildTool.top().resolve(Launches.find("Page: +(.*)", report));
        Files.delete(page);
        assertThat(LAUNCHES.report("appends", replayOf(report))).doesNotContain("Seeds:");
        assertThat(page).exists();

        // The value changes neither the run nor its hash.
        var unused = runs();
        System.setProperty(SYNCS, "false");
        assertThat(LAUNCHES.report("appends", replayOf(report))).contains("it interrupted thread");
        assertThat(runs()).anyMatch(run -> run.startsWith("traced"));
    }

    @Test
    void replay_with_a_second_run_is_never_taken_from_a_saved_report() {
        String[] options = ObjectArrays.concat(replayOf(LAUNCHES.report("appends", "failures=1")), "without=1");
        for (int replay = 0; replay < 2; replay++) {
            var unused = runs();
            assertThat(LAUNCHES.report("appends", options)).contains("losses in the journal");
            assertThat(runs()).anyMatch(run -> run.startsWith("traced"));
        }
    }

    @Test
    void test_on_a_machine_prints_its_failure_and_its_replay_command_before_the_report() {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(LAUNCHES.report("increments")).contains("Race on");
        } finally {
            System.setOut(console);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("its report follows", "To replay it now: ");
    }
}
