package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static searching.Launches.find;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Checks that each distinct finding of one run has its own line and ID. */
@Tag("live")
class SeveralFindingsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        private final List<Map<String, String>> charges = new CopyOnWriteArrayList<>();
        private final List<Map<String, String>> vouchers = new CopyOnWriteArrayList<>();

        /** Concurrent copies of an operation duplicate either a charge or a voucher, and only one run has such copies. */
        @SimTest(seeds = 1)
        void two_races(Sim sim) {
            sim.workload("app", id -> {
                        Map<String, String> row = Map.of("customer", id);
                        boolean isEven = id.hashCode() % 2 == 0;
                        insertOnce(isEven ? vouchers : charges, row, 0);
                        insertOnce(isEven ? charges : vouchers, row, 1);
                    })
                    .threads(1)
                    .checkingEffects()
                    .observing(() -> List.of(Table.of("charge", charges), Table.of("voucher", vouchers)));
            sim.run();
        }

        private static void insertOnce(List<Map<String, String>> table, Map<String, String> row, int millis)
                throws InterruptedException {
            if (millis == 0) {
                synchronized (table) {
                    if (!table.contains(row)) {
                        table.add(row);
                    }
                }
            } else if (!table.contains(row)) {
                Thread.sleep(millis);
                table.add(row);
            }
        }

        @SimTest(seeds = 1)
        void grouped_assertions(Sim sim) {
            sim.client("app", () -> {});
            sim.run();
            assertAll(() -> assertEquals(1, 0, "charges"), () -> assertEquals(1, 2, "vouchers"));
        }
    }

    @Test
    void each_race_of_a_run_gets_a_line_and_a_report_that_replays() throws IOException {
        List<String> reports = SAMPLES.failures("two_races", "shrink=0");

        assertThat(failureIdsOf("two_races")).hasSize(2).doesNotHaveDuplicates();
        assertThat(reports).hasSize(2);
        String second = Launches.wholeReport(reports.get(1));
        String finding = find("(left extra rows in \\w+)", second);
        assertThat(reports.get(0).lines().limit(3)).noneMatch(line -> line.contains(finding));
        assertThat(SAMPLES.report("two_races", "shrink=0", "plan=" + find("-Dsim.plan=([^\\s']+)", second)))
                .contains(finding);
    }

    @Test
    void limit_on_failures_omits_the_second_report_but_not_its_line() throws IOException {
        assertThat(SAMPLES.report("two_races", "shrink=0", "failures=1")).contains("1 run with another failure");
        assertThat(failureIdsOf("two_races")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void each_grouped_assertion_gets_a_line() throws IOException {
        assertThat(SAMPLES.report("grouped_assertions", "shrink=0"))
                .containsPattern("failure .*charges")
                .containsPattern("failure .*vouchers");
        assertThat(failureIdsOf("grouped_assertions")).hasSize(2).doesNotHaveDuplicates();
    }

    /** Returns the IDs of the failures in the list of findings. */
    private static List<String> failureIdsOf(String method) throws IOException {
        return SAMPLES.summary(method)
                .lines()
                .filter(line -> line.matches(".* failure +[0-9a-f]{6}-.*"))
                .map(line -> find("failure +(\\S+)", line))
                .toList();
    }
}
