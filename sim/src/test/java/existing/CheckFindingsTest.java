package existing;

import static existing.SuiteRuns.inProject;
import static existing.SuiteRuns.only;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.runAsGiven;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that existing tests have the default checks, and that each finding belongs to the test that has caused it. */
@Tag("live")
class CheckFindingsTest {
    private static final String FAST = "sim.all=fast sim.shrink=0";

    private static void assertOnlyBugsFail(Map<String, String> results) {
        assertThat(results)
                .isNotEmpty()
                .allSatisfy((test, result) ->
                        assertThat(result).as(test).startsWith(test.endsWith("bug()") ? "FAILED" : "SUCCESSFUL"));
    }

    @Test
    void each_kind_of_finding_fails_only_its_own_test() {
        assertOnlyBugsFail(run(Unnoticed.Kinds.class, FAST));
    }

    @Test
    void finding_after_the_end_of_its_test_belongs_to_that_test_and_replays() {
        Map<String, String> results = run(Unnoticed.LateThread.class, FAST);

        assertOnlyBugsFail(results);
        String report = results.get("b_leaves_a_task_bug()");
        assertThat(report).contains("after the test has ended, during Unnoticed$LateThread.d_long");
        assertThat(replay(Unnoticed.LateThread.class, report))
                .startsWith("FAILED")
                .contains(find("(hash \\w+)", report));
    }

    @Test
    void finding_of_a_shared_thread_belongs_to_the_test_that_has_broken_it() {
        assertOnlyBugsFail(run(Unnoticed.SharedThread.class, FAST));
    }

    @Test
    void plain_jvm_excuses_no_finding_and_each_finding_has_its_own_replay() throws IOException {
        List<Class<?>> tests = List.of(Unnoticed.Twice.class);
        assertThat(only(runAsGiven(tests, "sim.all=true sim.seeds=1 sim.shrink=0")))
                .startsWith("FAILED");

        List<String> replays = Pattern.compile("Replay: .*")
                .matcher(summary())
                .results()
                .map(line -> line.group())
                .toList();
        assertThat(replays).hasSize(2);
        assertThat(replay(Unnoticed.Twice.class, replays.get(0)))
                .contains("\"first\"")
                .doesNotContain("\"second\"");
        assertThat(replay(Unnoticed.Twice.class, replays.get(1))).contains("\"second\"", "never retrieved");
    }

    @Test
    void test_passes_once_all_its_findings_are_accepted(@TempDir Path top) throws IOException {
        List<Class<?>> tests = List.of(Unnoticed.Twice.class, Unnoticed.LateThread.class);
        inProject(top, tests, FAST + " sim.accept=true");
        assertThat(inProject(top, tests, FAST).values()).containsOnly("SUCCESSFUL");

        Path file = top.resolve("ariadne-accepted.txt");
        assertThat(file).content().contains("#b_leaves_a_task_bug ").doesNotContain("#d_long ");
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^finding \\S+#fails_in_two_threads .*", ""));
        assertThat(inProject(top, tests, FAST).get("fails_in_two_threads()")).startsWith("FAILED");
    }
}
