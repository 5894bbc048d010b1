package dev.ariadne.scenarios.cli.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.checker.history.History;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.RunReport;
import dev.ariadne.scenarios.run.ScenarioRun;
import dev.ariadne.sim.batch.FailureGroups;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FailureTableTest {
    private final FailureGroups<ScenarioRun> groups = new FailureGroups<>();

    private int add(long seed, String oracle, String what) {
        Plan plan = new Plan("some", seed, new TreeMap<>(), List.of(), List.of());
        Violation violation = new Violation(oracle, 5, 0, what);
        RunReport report = new RunReport(
                plan,
                "none",
                violation,
                new Counts(),
                new TreeMap<>(),
                new TreeMap<>(),
                new History(List.of()),
                List.of());
        return groups.add(violation.kind(), new ScenarioRun(plan, new Trace(), report, List.of()), seed, true)
                .size();
    }

    @Test
    void failures_with_similar_messages_are_grouped() {
        String start = " cannot start on a disk that is well: ";
        assertThat(add(3, "Starts", "zk2" + start + "the epoch, 3, is older than the last zxid, 34359738368"))
                .isEqualTo(1);
        assertThat(add(4, "Starts", "zk1" + start + "the epoch, 12, is older than the last zxid, 17"))
                .isEqualTo(2);
        assertThat(add(5, "Starts", "zk1" + start + "proposal was cached out of order: 34 > 12"))
                .isEqualTo(1);
        assertThat(add(6, "Answers", "clients have none after 300 s: zk1 LEADING, zk2 DOWN, zk3 DOWN"))
                .isEqualTo(1);
        assertThat(add(7, "Answers", "clients have none after 300 s: zk1 DOWN, zk2 LEADING, zk3 FOLLOWING"))
                .isEqualTo(2);
        StringWriter text = new StringWriter();
        FailureTable.print(new PrintWriter(text, true), groups.largestFirst(), 10, null);
        assertThat(text.toString().lines().filter(line -> line.startsWith("         seeds")))
                .containsExactly(
                        "         seeds 3, 4; 37 passing seeds would confirm a fix (99%)",
                        "         seeds 6, 7; 37 passing seeds would confirm a fix (99%)",
                        "         seeds 5; 95 passing seeds would confirm a fix (99%)");
        assertThat(text.toString()).contains("Starts  zk2" + start + "the epoch, 3", "replay some --seed 3 ");
    }

    @Test
    void nothing_is_printed_without_failures() {
        StringWriter text = new StringWriter();
        FailureTable.print(new PrintWriter(text, true), groups.largestFirst(), 10, null);
        assertThat(text.toString()).isEmpty();
    }
}
