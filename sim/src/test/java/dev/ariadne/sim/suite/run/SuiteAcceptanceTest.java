package dev.ariadne.sim.suite.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.suite.summary.FindingKind;
import dev.ariadne.sim.suite.summary.SuiteFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SuiteAcceptanceTest {
    private static final FindingId KNOWN = FindingId.of("a race of POST /a", "new evidence");
    private static final FindingId UNRELATED = FindingId.of("a race of POST /b", "new evidence");

    @TempDir
    Path top;

    private TestOutcome build(String accept) {
        TestOutcome outcome = new TestOutcome();
        for (FindingId id : List.of(KNOWN, UNRELATED)) {
            outcome.failures.add(new TestFailure(new SuiteFinding(
                    FindingKind.WRONG_DATA,
                    id,
                    getClass().getName() + "#x",
                    "extra rows",
                    List.of(),
                    "",
                    SuiteFinding.Reproduction.of(""))));
        }
        Map<String, String> options = Map.of("sim.all", "requests", "sim.accept", accept);
        new SuiteAcceptance(new Options(name -> Optional.ofNullable(options.get(name))), top, "shop")
                .applyTo(List.of(outcome));
        return outcome;
    }

    @Test
    void old_entry_fails_with_a_command_that_accepts_only_its_successor() throws IOException {
        Path file = Files.writeString(
                top.resolve(AcceptedFile.NAME), "finding requests " + KNOWN.place() + "-0000 in=shop  # SHOP-7");

        List<TestFailure> failures = build("false").failures;
        assertThat(failures.get(0).report()).hasMessageContaining("-Dsim.all=requests -Dsim.accept=migrate");
        assertThat(failures.get(1).report()).hasMessageNotContaining("migrate");

        for (String accept : List.of("migrate", "false")) {
            assertThat(build(accept).failures).map(each -> each.finding().id()).containsExactly(UNRELATED);
        }
        assertThat(file)
                .content()
                .contains("finding requests " + KNOWN + " in=shop  # SHOP-7", "a race of POST /a")
                .doesNotContain("-0000");
    }
}
