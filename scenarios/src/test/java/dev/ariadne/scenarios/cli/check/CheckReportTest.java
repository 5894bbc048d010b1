package dev.ariadne.scenarios.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the output of {@code check} other than its verdict. */
class CheckReportTest extends CheckFixture {
    @Test
    void a_violation_is_explained() throws IOException {
        assertThat(check(READ_OF_ONE, "--model register --initial 0")).isEqualTo(1);
        assertThat(out.toString())
                .contains(
                        "value never written: Process 0's read -> 1 saw 1",
                        "|-read -> 1-|!",
                        "it requires 1, but the value is 0");
    }

    @Test
    void reports_are_written_with_and_without_a_violation() throws IOException {
        for (String initial : List.of("0", "1")) {
            Path page = directory.resolve(initial + ".html");
            Path chart = directory.resolve(initial + ".svg");
            Path data = directory.resolve(initial + ".json");
            int exit = check(
                    READ_OF_ONE,
                    "--model register --initial %s --html %s --svg %s --json %s",
                    initial,
                    page,
                    chart,
                    data);
            assertThat(exit).isEqualTo(initial.equals("0") ? 1 : 0);
            assertThat(page).content().startsWith("<!doctype html>").endsWith("</html>\n");
            assertThat(chart).content().startsWith("<svg");
            assertThat(data).content().contains(exit == 1 ? "\"core\":[{" : "\"order\":[0]");
        }
    }

    @Test
    void unwritable_report_exits_with_2_and_one_line() throws IOException {
        Path absent = directory.resolve("absent").resolve("page.html");
        assertThat(check(READ_OF_ONE, "--model register --initial 0 --html %s", absent))
                .isEqualTo(2);
        assertThat(err.toString().lines())
                .containsExactly("ariadne: --html " + absent + " cannot be written, because the folder "
                        + absent.getParent() + " is missing; create it first");
    }
}
