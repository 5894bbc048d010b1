package existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the {@link Examples} as a build tool would with {@code -Dsim.all}. */
class ExistingTestsTest {
    @Test
    void tests_run_once_under_their_own_names() throws IOException {
        assertThat(run(Examples.Passing.class, "sim.all=true"))
                .containsOnly(
                        entry("waits_for_ten_minutes()", "SUCCESSFUL"),
                        entry("ignores_failures_of_other_threads()", "SUCCESSFUL"),
                        entry("skips_an_argument(int)[1]", "SUCCESSFUL"),
                        entry("skips_an_argument(int)[2]", "ABORTED Assumption failed: only the first"),
                        entry("disabled()", "ABORTED an example of a disabled test"),
                        entry("simulated_already(Sim)[1]", "SUCCESSFUL"));
        assertThat(summary()).doesNotContain("Passing");
    }

    @Test
    void filters_of_the_build_apply() {
        assertThat(run(Examples.Passing.class, "sim.all=fast", TagFilter.includeTags("slow")))
                .containsOnly(entry("waits_for_ten_minutes()", "SUCCESSFUL"));
    }

    @Test
    void tests_of_another_engine_run_on_a_machine() {
        assertThat(run(Examples.Properties.class, "sim.all=fast"))
                .containsOnly(entry("runs on a machine", "SUCCESSFUL"));
    }

    @Test
    void test_sees_the_build_and_changes_only_a_copy_of_the_project() throws IOException {
        Path folder = Files.createTempDirectory(Path.of("target"), "project");
        Files.createDirectory(folder.resolve("nested"));
        for (String name : new String[] {"kept.txt", "deleted.txt", "nested/inner.txt"}) {
            Files.writeString(folder.resolve(name), "real");
        }
        Map<String, String> properties = Map.of(
                "existing.flavor", "mint",
                "existing.path", Objects.requireNonNull(System.getenv("PATH")),
                "existing.folder", folder.toString());
        System.getProperties().putAll(properties);
        try {
            assertThat(run(Examples.Surroundings.class, "sim.all=true sim.processors=7 sim.seeds=2"))
                    .containsOnly(
                            entry("sees_the_build()", "SUCCESSFUL"), entry("changes_the_project()", "SUCCESSFUL"));
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
        assertThat(folder.toFile().list()).containsOnly("kept.txt", "deleted.txt", "nested");
        assertThat(folder.resolve("kept.txt")).hasContent("real");
    }

    @Test
    void race_is_explained_and_replays() throws IOException {
        String report = only(run(Examples.Racy.class, "sim.all=true sim.seeds=30"));
        assertThat(report)
                .startsWith("FAILED Race on total in localhost: ")
                .contains("Assertion failed at Examples.java", "passing seeds would confirm a fix", "-Dsim.all=true");
        assertThat(summary())
                .containsSubsequence("Races:", "Examples$Racy.counts_both_threads (", ")\n    Race on total");

        assertThat(only(run(Examples.Racy.class, "sim.all=true sim.plan=" + find("-Dsim.plan=([^\\s']+)", report))))
                .contains(find("(hash \\w+)", report));
    }

    @Test
    @Tag("live")
    void timing_assumption_is_reported_with_the_delay_that_breaks_it() {
        assertThat(only(run(Examples.Impatient.class, "sim.all=true"))).isEqualTo("SUCCESSFUL");

        String report = only(run(Examples.Impatient.class, "sim.all=reproduce"));
        assertThat(report).contains("-Dsim.holdMillis=");
        assertThat(Integer.parseInt(find("fails if a thread is delayed by (\\d+) ms", report)))
                .isBetween(99, 101);
    }

    @Test
    void thread_that_lags_behind_a_polling_test_is_found_without_longer_holds() {
        assertThat(only(run(Examples.Polling.class, "sim.all=reproduce")))
                .startsWith("FAILED Race on workers in localhost: thread \"main\" calls workers.get at ")
                .containsSubsequence(
                        "calls workers.decrementAndGet",
                        "\nThe test fails if a thread is delayed by 5",
                        "-Dsim.lag=true")
                .doesNotContain("-Dsim.holdMillis");
    }

    @Test
    @Tag("live")
    void spurious_wake_ups_are_tried_only_after_the_other_searches() {
        assertThat(only(run(Examples.Unguarded.class, "sim.all=true"))).isEqualTo("SUCCESSFUL");

        assertThat(only(run(Examples.Unguarded.class, "sim.all=reproduce")))
                .startsWith("FAILED Spurious wake-up on localhost")
                .contains("-Dsim.wakeUps=true");
    }

    @Test
    @Tag("live")
    void connect_before_the_bind_is_named_although_the_client_prints_a_failed_assertion() {
        assertThat(only(run(Examples.EarlyClient.class, "sim.all=reproduce")))
                .containsPattern(
                        "^FAILED Race on a socket in localhost: thread \"client\" connects a socket at Examples.java:\\d+, "
                                + "before thread \"server\" binds a socket at Examples.java:\\d+\\.")
                .doesNotContain("not deterministic");
    }

    @Test
    void hunt_ends_when_all_concurrent_tests_have_failed() {
        assertThat(only(run(Examples.Racy.class, "sim.all=hunt sim.shrink=0"))).startsWith("FAILED");
    }

    @Test
    void test_that_also_fails_on_the_real_jvm_fails_the_build() {
        assertThat(run(Examples.Broken.class, "sim.all=true"))
                .containsEntry("fails_everywhere(int)[1]", "SUCCESSFUL")
                .hasEntrySatisfying(
                        "fails_everywhere(int)[2]", result -> assertThat(result).startsWith("FAILED"));
    }

    @Test
    void tests_that_cannot_be_simulated_are_skipped_with_the_reason() throws IOException {
        Map<String, String> results = run(Examples.Unsuitable.class, "sim.all=true");

        assertThat(results).containsEntry("a_prepares()", "SUCCESSFUL");
        assertThat(results.get("b_depends_on_another_test()"))
                .startsWith("ABORTED Not simulated. It passes only after other tests");
        assertThat(results.get("needs_a_database()"))
                .startsWith("ABORTED Not simulated. It needs a server that is not part of the simulation");
        assertThat(results.get("needs_the_real_jvm()"))
                .startsWith("ABORTED Not simulated. It fails on every seed, but passes on the real JVM");
        assertThat(results.get("dumps_the_heap()")).startsWith("ABORTED Not simulated. It calls ");
        assertThat(summary()).containsSubsequence("Not simulated:", "Examples$Unsuitable.dumps_the_heap");
    }

    @Test
    void comparison_with_the_real_jvm_reaches_no_real_server() throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            int port = server.socket().getLocalPort();
            System.setProperty("existing.port", Integer.toString(port));
            Map<String, String> results = run(Examples.Outgoing.class, "sim.all=true");

            assertThat(results.get("connects_to_a_real_server()"))
                    .contains("tries to use the server at 127.0.0.1:" + port);
            if (!OS.WINDOWS.isCurrentOs()) { // not every version has Unix domain sockets
                assertThat(results.get("connects_to_a_real_unix_socket()"))
                        .contains("the server at target/absent.sock");
            }
            assertThat(results.get("starts_a_program()")).contains("tries to use the program true");
            assertThat(results.get("connects_to_its_own_server()")).contains("passes on the real JVM");
            server.configureBlocking(false);
            assertThat(server.accept()).isNull();
            SocketChannel.open(server.getLocalAddress()).close(); // the restriction has ended
        } finally {
            System.clearProperty("existing.port");
        }
    }

    @Test
    void unknown_mode_is_rejected() {
        assertThatThrownBy(() -> run(Examples.Racy.class, "sim.all=quick"))
                .hasMessage("-Dsim.all must be true, fast, hunt, reproduce or false, but is 'quick'");
    }

    @Test
    void build_that_excludes_the_engine_is_rejected() {
        assertThatThrownBy(
                        () -> run(Examples.Broken.class, "sim.all=true", EngineFilter.includeEngines("junit-jupiter")))
                .hasMessageContaining("the build excludes the test engine 'ariadne'");
    }

    /** Returns the status and message of each test, by the name that Surefire reports. */
    private static Map<String, String> run(Class<?> tests, String options, Filter<?>... filters) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(tests))
                .filters(filters)
                .configurationParameter("jqwik.database", "target/existing-jqwik-database")
                .configurationParameter("jqwik.reporting.onlyfailures", "true");
        Pattern.compile(" ")
                .splitAsStream(options)
                .forEach(option -> request.configurationParameter(
                        option.replaceFirst("=.*", ""), option.replaceFirst(".*?=", "")));
        Map<String, String> results = new TreeMap<>();
        TestExecutionListener listener = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                    String message = result.getThrowable()
                            .map(thrown -> " " + thrown.getMessage())
                            .orElse("");
                    results.merge(
                            test.getLegacyReportingName(), result.getStatus() + message, (one, other) -> "ran twice");
                }
            }
        };
        PrintStream out = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            LauncherFactory.create().execute(request.build(), listener);
        } finally {
            System.setOut(out);
        }
        return results;
    }

    private static String only(Map<String, String> results) {
        assertThat(results).hasSize(1);
        return results.values().iterator().next();
    }

    private static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
        return matcher.group(1);
    }

    private static String summary() throws IOException {
        return Files.readString(Path.of("target/sim/summary.txt"));
    }
}
