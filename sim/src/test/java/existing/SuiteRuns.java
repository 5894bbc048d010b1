package existing;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import searching.Launches;

/** Runs tests with the options of {@code -Dsim.all}, as a build tool would. */
final class SuiteRuns {
    private SuiteRuns() {}

    /** Returns the status and message of each test, by the name that Surefire reports. A test that passes on a machine starts no JVM. */
    static Map<String, String> run(Class<?> tests, String options, Filter<?>... filters) {
        return run(List.of(tests), options, filters);
    }

    static Map<String, String> run(List<Class<?>> tests, String options, Filter<?>... filters) {
        return runAsGiven(tests, "sim.plainJvm=false " + options, filters);
    }

    static Map<String, String> runAsGiven(List<Class<?>> tests, String options, Filter<?>... filters) {
        return execute(
                tests.stream().map(DiscoverySelectors::selectClass).toList(), options, new ArrayList<>(), filters);
    }

    /** Runs tests with the accepted file of a project. */
    static Map<String, String> inProject(Path top, List<Class<?>> tests, String options) {
        System.setProperty("sim.top", top.toString());
        try {
            return run(tests, options);
        } finally {
            System.clearProperty("sim.top");
        }
    }

    /** Runs the test and the options of a report's replay line. */
    static String replay(Class<?> type, String report) {
        String line = find("Replay: (.*)", report);
        String options = Pattern.compile("-D(sim\\.[^\\s']+)")
                .matcher(line)
                .results()
                .map(option -> option.group(1))
                .collect(Collectors.joining(" "));
        return only(execute(
                List.of(DiscoverySelectors.selectMethod(type, find("-Dtest=\\S+#(\\w+)", line))),
                options,
                new ArrayList<>()));
    }

    /** Returns the results of selecting the failed tests again by their IDs, in a new session. */
    static Map<String, String> runAndRerunFailures(Class<?> tests, String options, String optionsOfRerun) {
        List<DiscoverySelector> failed = new ArrayList<>();
        execute(List.of(DiscoverySelectors.selectClass(tests)), "sim.plainJvm=false " + options, failed);
        return execute(failed, optionsOfRerun, new ArrayList<>());
    }

    private static Map<String, String> execute(
            List<? extends DiscoverySelector> tests,
            String options,
            List<DiscoverySelector> failed,
            Filter<?>... filters) {
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .filters(filters)
                .configurationParameter("sim.threads", "1")
                .configurationParameter("jqwik.database", "target/existing-jqwik-database")
                .configurationParameter("jqwik.reporting.onlyfailures", "true");
        Pattern.compile(" ")
                .splitAsStream(options)
                .forEach(option -> request.configurationParameter(
                        option.replaceFirst("=.*", ""), option.replaceFirst(".*?=", "")));
        Map<String, String> results = new TreeMap<>();
        PrintStream out = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        try {
            for (Launches.Result result : Launches.execute(request)) {
                if (result.status() == TestExecutionResult.Status.FAILED) {
                    failed.add(DiscoverySelectors.selectUniqueId(result.test().getUniqueId()));
                }
                results.merge(
                        result.test().getLegacyReportingName(),
                        (result.status() + " " + result.message()).stripTrailing(),
                        (one, other) -> "ran twice");
            }
        } finally {
            System.setOut(out);
        }
        return results;
    }

    static String only(Map<String, String> results) {
        assertThat(results).hasSize(1);
        return results.values().iterator().next();
    }

    static String summary() throws IOException {
        return Files.readString(Path.of("target/sim/summary.txt"));
    }
}
