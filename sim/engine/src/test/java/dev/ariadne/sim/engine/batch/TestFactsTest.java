package dev.ariadne.sim.engine.batch;

import static dev.ariadne.sim.engine.batch.TestVerdict.Demand.ORDINARY_TEST;
import static dev.ariadne.sim.engine.batch.TestVerdict.Demand.REACH_ALL;
import static dev.ariadne.sim.engine.batch.TestVerdict.Demand.SIMULATION;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TestFactsTest {
    /** @param from the lowest demand that rejects the test */
    record Row(String reason, Demand from, Consumer<TestFacts> fact) {}

    /** If a test has the facts of several rows, the first one gives the reason. */
    static List<Row> rows() {
        return List.of(
                new Row("Every seed ended", ORDINARY_TEST, facts -> facts.objection = Optional.of("Every seed ended")),
                new Row(
                        "None of the requested faults happened in 3 seeds.",
                        ORDINARY_TEST,
                        facts -> facts.lacksFaults = true),
                new Row(
                        "No machine sent a message or used its disk at A.java:7",
                        ORDINARY_TEST,
                        facts -> facts.unreachedLines = List.of("A.java:7")),
                new Row(
                        "Every client operation failed in 3 seeds. Advice.",
                        ORDINARY_TEST,
                        facts -> facts.failedOperations = Optional.of(" Advice.")),
                new Row(
                        "The test exercised nothing in 3 seeds: it never let",
                        SIMULATION,
                        facts -> facts.isIdle = true),
                new Row(
                        "The test exercised nothing in 3 seeds: it reached none",
                        SIMULATION,
                        facts -> facts.lacksChecks = true),
                new Row("The test has reachAll = true", REACH_ALL, facts -> facts.hasUnreached = true),
                new Row(
                        "Too few successes",
                        ORDINARY_TEST,
                        facts -> facts.failureOfAllRuns = Optional.of("Too few successes")));
    }

    private static TestFacts factsOf(List<Row> rows) {
        TestFacts facts = new TestFacts();
        facts.runs = "3 seeds";
        rows.forEach(row -> row.fact.accept(facts));
        return facts;
    }

    private static void assertRejected(TestVerdict verdict, Row row) {
        assertThat(verdict)
                .isInstanceOfSatisfying(
                        TestVerdict.Rejected.class,
                        rejected -> assertThat(rejected.reason()).startsWith(row.reason));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void a_gap_rejects_the_tests_that_demand_it(Row row) {
        for (Demand demand : Demand.values()) {
            TestVerdict verdict = factsOf(List.of(row)).verdict(demand);
            if (demand.compareTo(row.from) < 0) {
                assertThat(verdict).isEqualTo(new TestVerdict.Passed());
            } else {
                assertRejected(verdict, row);
            }
        }
    }

    @ParameterizedTest
    @MethodSource("rows")
    void a_gap_outranks_those_of_later_rows(Row row) {
        List<Row> later = rows().stream()
                .dropWhile(each -> !each.reason.equals(row.reason))
                .toList();
        assertRejected(factsOf(later).verdict(REACH_ALL), row);
    }

    @Test
    void a_failed_run_outranks_an_assumption_and_both_outrank_every_gap() {
        RuntimeException assumption = new IllegalStateException();
        for (Demand demand : Demand.values()) {
            TestFacts facts = factsOf(rows());
            facts.assumption = Optional.of(assumption);
            assertThat(facts.verdict(demand)).isEqualTo(new TestVerdict.Skipped(assumption));
            facts.hasFailedRun = true;
            assertThat(facts.verdict(demand)).isEqualTo(new TestVerdict.Failed());
        }
    }
}
