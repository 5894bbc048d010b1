package existing;

import static existing.SuiteRuns.inProject;
import static existing.SuiteRuns.only;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static existing.SuiteRuns.runAsGiven;
import static existing.SuiteRuns.summary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a test which fails in the ordinary build, or has no verdict, is never green. */
@Tag("live") // most of these tests start a JVM
@Tag("rotated")
class VerdictsTest {
    @Test
    void test_that_fails_on_a_plain_jvm_fails_regardless_of_its_simulation() {
        Map<String, String> results =
                run(List.of(Undecided.Broken.class, Undecided.BrokenCleanUp.class), "sim.all=true");

        assertThat(results.remove("fails_everywhere(int)[1]")).isEqualTo("SUCCESSFUL");
        assertThat(results)
                .hasSize(7)
                .allSatisfy((test, result) -> assertThat(result).as(test).startsWith("FAILED"));
        assertThat(results.get("fails_only_on_its_first_call()")).contains("It also fails on a plain JVM.", "Replay: ");
        assertThat(results.get("fails_after_an_escape()")).contains("which is not simulated", "the regression");
        assertThat(results.get("is_skipped_only_on_a_machine()"))
                .contains("It is skipped on a machine", "the hidden regression");
        assertThat(results.get("passes()")).contains("the clean-up fails");
    }

    @Test
    void pollution_in_the_order_of_the_build_is_a_failure_that_cannot_be_accepted(@TempDir Path top)
            throws IOException {
        Map<String, String> results = inProject(
                top, List.of(Dependent.Polluter.class, Dependent.Victim.class), "sim.all=true sim.accept=true");

        assertThat(results.get("expects_the_default_unit()"))
                .startsWith("FAILED The test fails after Dependent$Polluter.changes_the_unit");
        assertThat(top.resolve("ariadne-accepted.txt")).doesNotExist();
    }

    @Test
    void unsimulated_class_passes_on_a_plain_jvm_in_its_usual_order() throws IOException {
        assertThat(run(List.of(Undecided.Unsuitable.class, Undecided.Simulated.class), "sim.all=true")
                        .values())
                .containsOnly("SUCCESSFUL");
        assertThat(summary())
                .startsWith("Ariadne simulated 1 of 4 tests: 1 passed, and 0 failed. Passed on a plain JVM: 3.")
                .containsSubsequence(
                        "Not checked:", "Unsuitable.a_escapes_and_prepares: Passed only on a plain JVM. It calls ");
    }

    @Test
    void failure_that_only_a_plain_jvm_has_fails_the_build_and_the_omitted_tests_are_named() throws IOException {
        Map<String, String> results = runAsGiven(List.of(Undecided.OnlySimulated.class), "sim.all=true");

        assertThat(results.remove("fails_on_a_plain_jvm()"))
                .startsWith("FAILED It passes on a machine. It fails on a plain JVM.");
        assertThat(results)
                .hasSize(3)
                .allSatisfy((test, result) -> assertThat(result).isEqualTo("SUCCESSFUL"));
        assertThat(summary())
                .contains(
                        "waits_for_a_week: Not run on a plain JVM, because of long waits.",
                        "starts_a_program_on_a_plain_jvm: Not completed on a plain JVM");
    }

    @Test
    void plain_jvm_leaves_the_real_files_as_they_were(@TempDir Path home) throws IOException {
        Path project = home.resolve("project");
        for (int i = 0; i < FileExamples.Destructive.FILES; i++) {
            Files.writeString(Files.createDirectories(project.resolve("" + i)).resolve("kept"), "real " + i);
        }
        Path settings = Files.writeString(home.resolve("settings"), "real");
        Path log = Files.writeString(home.resolve("log"), "real");
        System.setProperty("existing.folder", project.toString());
        System.setProperty("sim.top", project.toString());
        try {
            Map<String, String> results = runAsGiven(
                    List.of(FileExamples.Crashing.class, FileExamples.Harmless.class, FileExamples.Destructive.class),
                    "sim.all=true sim.shrink=0");

            assertThat(results.remove("halts()")).contains("A plain JVM exits during the test.");
            assertThat(results.values()).containsOnly("SUCCESSFUL");
        } finally {
            System.clearProperty("existing.folder");
            System.clearProperty("sim.top");
        }
        for (int i = 0; i < FileExamples.Destructive.FILES; i++) {
            assertThat(project.resolve(i + "/kept")).hasContent("real " + i);
        }
        assertThat(project.toFile().list()).hasSize(FileExamples.Destructive.FILES);
        assertThat(settings).hasContent("real");
        assertThat(log).hasContent("real and more");
        assertThat(home.resolve("cache")).exists();
    }

    @Test
    @Tag("nightly")
    void deadline_stops_only_tests_that_have_a_verdict() throws IOException {
        List<Class<?>> classes =
                List.of(Undecided.Slow.class, Undecided.EndlessOnPlainJvm.class, Undecided.Unsuitable.class);

        assertThat(runAsGiven(classes, "sim.all=true sim.time=1s").values()).containsOnly("SUCCESSFUL");
        assertThat(summary())
                .contains("EndlessOnPlainJvm.waits: Not run on a plain JVM, because of the limit of -Dsim.time.");
    }

    @Test
    void test_that_ends_only_on_a_machine_fails() {
        assertThat(only(runAsGiven(List.of(Undecided.EndlessOnPlainJvm.class), "sim.all=true sim.hangSeconds=5")))
                .startsWith("FAILED It passes on a machine. On a plain JVM, it is still running after 5 s");
    }

    @Test
    void flaky_test_cannot_be_accepted_if_it_fails_on_a_plain_jvm(@TempDir Path top) {
        assertThat(only(inProject(
                        top,
                        List.of(Undecided.FlakyAndBroken.class),
                        "sim.all=true sim.plainJvm=true sim.accept=true")))
                .startsWith("FAILED");
        assertThat(top.resolve("ariadne-accepted.txt")).doesNotExist();
    }

    @Test
    void endless_test_with_a_timer_fails_long_before_ten_million_events() {
        assertThat(only(run(Undecided.Ticking.class, "sim.all=true sim.seed=1")))
                .containsPattern("still running after 1,\\d{3},\\d{3} events");
    }

    @Test
    void run_that_simulates_nothing_fails() {
        assertThatThrownBy(() -> run(Undecided.Unsuitable.class, "sim.all=true"))
                .hasMessageStartingWith("Ariadne simulated no test");
    }

    @Test
    @Tag("nightly")
    void test_that_does_not_end_or_exits_fails() {
        Map<String, String> results = run(Undecided.Endless.class, "sim.all=true sim.hangSeconds=8");

        assertThat(results.get("a_waits_everywhere()"))
                .startsWith("FAILED")
                .contains("still running after 8 s", "Replay: ");
        assertThat(results.get("b_waits_for_an_hour_after_an_escape()"))
                .startsWith("FAILED No verdict.")
                .contains("still running after 8 s");
        assertThat(results.get("c_exits()")).startsWith("FAILED").contains("A plain JVM exits during the test.");
    }

    @Test
    void hang_on_some_seeds_fails_with_a_line_that_replays_it() {
        String report = only(run(Undecided.SometimesEndless.class, "sim.all=true sim.seeds=20 sim.shrink=0"));

        assertThat(report).startsWith("FAILED").contains("still running after 10 simulated years", "Undecided.java:");
        assertThat(replay(Undecided.SometimesEndless.class, report)).contains("still running after 10 simulated years");
    }

    @Test
    void plain_jvm_reaches_no_real_server_and_such_a_test_has_no_verdict() throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            int port = server.socket().getLocalPort();
            System.setProperty("existing.port", Integer.toString(port));
            Map<String, String> results = run(Undecided.Outgoing.class, "sim.all=true");

            assertThat(results.remove("connects_to_its_own_server()")).isEqualTo("SUCCESSFUL");
            assertThat(results.values()).allSatisfy(result -> assertThat(result).startsWith("FAILED No verdict."));
            assertThat(results.get("connects_to_a_real_server()")).contains("the server at 127.0.0.1:" + port);
            if (!OS.WINDOWS.isCurrentOs()) { // not every version has Unix domain sockets
                assertThat(results.get("connects_to_a_real_unix_socket()"))
                        .contains("the server at target/absent.sock");
            }
            assertThat(results.get("starts_a_program()")).contains("the program true");
            assertThat(results.get("looks_for_docker()")).contains("Docker");
            server.configureBlocking(false);
            assertThat(server.accept()).isNull();
        } finally {
            System.clearProperty("existing.port");
        }
    }

    @Test
    void accepted_flaky_test_is_skipped_and_a_stale_entry_is_named(@TempDir Path top) throws IOException {
        List<Class<?>> tests = List.of(Examples.Racy.class, Undecided.Simulated.class);
        inProject(top, tests, "sim.all=true sim.seeds=30 sim.accept=true");
        Path file = top.resolve("ariadne-accepted.txt");
        assertThat(file)
                .content()
                .containsPattern(
                        "finding existing.Examples.Racy#counts_both_threads \\w{6}-\\w{4} in=\\S+  # Race on total");
        Files.writeString(file, Files.readString(file) + "flaky existing.Undecided$Simulated#passes\n");

        assertThat(inProject(top, tests, "sim.all=true sim.seeds=30"))
                .contains(entry("passes()", "SUCCESSFUL"))
                .hasEntrySatisfying(
                        "counts_both_threads()",
                        result -> assertThat(result).startsWith("ABORTED Accepted in ariadne-accepted.txt"));
        assertThat(summary())
                .containsSubsequence(
                        "Accepted findings: 1.", "that no run has needed:\n  - existing.Undecided$Simulated#passes")
                .doesNotContain("counts_both_threads ");
    }

    @Test
    void accepted_test_still_fails_if_it_fails_on_a_plain_jvm(@TempDir Path top) throws IOException {
        Files.writeString(top.resolve("ariadne-accepted.txt"), """
                flaky existing.Undecided$Broken#fails_only_on_its_first_call
                not-simulated existing.Undecided$Broken#fails_after_an_escape
                no-verdict existing.Undecided$Broken#connects_to_its_closed_server
                """);
        assertThat(inProject(top, List.of(Undecided.Broken.class), "sim.all=true")
                        .values())
                .noneMatch(result -> result.startsWith("ABORTED"));
    }

    @Test
    void accepted_failure_does_not_hide_another_statement_of_its_test(@TempDir Path top) throws IOException {
        List<Class<?>> tests = List.of(Dependent.TwoAssertions.class);
        String options = "sim.all=true sim.seeds=30 sim.shrink=0";
        assertThat(only(inProject(top, tests, options + " sim.accept=true"))).startsWith("ABORTED");
        Path file = top.resolve("ariadne-accepted.txt");
        List<String> entries = Files.readAllLines(file).stream()
                .filter(line -> line.startsWith("finding"))
                .toList();
        assertThat(entries).hasSize(2);

        for (String entry : entries) {
            Files.writeString(file, entry);
            assertThat(only(inProject(top, tests, options))).as(entry).startsWith("FAILED");
            assertThat(summary()).contains("Findings: 1. Accepted findings: 1.");
        }
    }

    @Test
    void entries_of_version_0_7_0_accept_every_failure_of_their_category(@TempDir Path top) throws IOException {
        Path file = top.resolve("ariadne-accepted.txt");
        List<Class<?>> tests = List.of(Dependent.TwoAssertions.class, Undecided.Outgoing.class);
        String options = "sim.all=true sim.seeds=30 sim.shrink=0";
        System.setProperty("existing.port", "1");
        try {
            Files.writeString(file, """
                    flaky existing.Dependent$TwoAssertions#fails_at_either_statement
                    no-verdict existing.Undecided$Outgoing#*
                    """);
            assertThat(inProject(top, tests, options).values()).noneMatch(result -> result.startsWith("FAILED"));

            Files.writeString(file, """
                    no-verdict existing.Dependent$TwoAssertions#fails_at_either_statement
                    flaky existing.Undecided$Outgoing#*
                    """);
            assertThat(inProject(top, tests, options).values()).noneMatch(result -> result.startsWith("ABORTED"));
        } finally {
            System.clearProperty("existing.port");
        }
    }

    @Test
    void entry_without_a_module_fails_until_it_is_refined(@TempDir Path top) throws IOException {
        List<Class<?>> tests = List.of(Examples.Racy.class);
        String options = "sim.all=true sim.seeds=30 sim.shrink=0";
        inProject(top, tests, options + " sim.accept=true");
        Path file = top.resolve("ariadne-accepted.txt");
        String refined = Files.readString(file);
        Files.writeString(file, refined.replaceFirst(" in=\\S+", ""));

        assertThat(only(inProject(top, tests, options))).startsWith("FAILED");
        assertThat(only(inProject(top, tests, options + " sim.accept=true"))).startsWith("ABORTED");
        assertThat(file).hasContent(refined);
    }
}
