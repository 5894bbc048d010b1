package searching;

import static com.google.common.collect.Iterables.getOnlyElement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;
import static org.junit.platform.commons.support.ReflectionSupport.findMethods;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import com.google.common.collect.ObjectArrays;
import dev.ariadne.sim.engine.settings.BuildTool;
import dev.ariadne.sim.engine.settings.ReplayLine;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;

/** Runs the sample tests of a class through JUnit, as a user would. */
public record Launches(Class<?> samples) {
    /** The condition under which sample tests are enabled. */
    public static final String IS_LAUNCHED = "searching.Launches#isLaunched";

    static boolean isLaunched(ExtensionContext context) {
        return context.getConfigurationParameter("launched").isPresent();
    }

    /** The result of a test, or of a container that has not passed. A skipped test counts as aborted. */
    public record Result(TestIdentifier test, TestExecutionResult.Status status, Throwable thrown) {
        public String message() {
            return thrown == null ? "" : String.valueOf(thrown.getMessage());
        }

        @Override
        public String toString() {
            return status + " " + test.getDisplayName() + ": " + message();
        }
    }

    /** Executes a request with the default launcher. */
    public static List<Result> execute(LauncherDiscoveryRequestBuilder request) {
        List<Result> results = new ArrayList<>();
        LauncherFactory.create().execute(request.build(), new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                    results.add(new Result(
                            test, result.getStatus(), result.getThrowable().orElse(null)));
                }
            }

            @Override
            public void executionSkipped(TestIdentifier test, String reason) {
                executionFinished(test, TestExecutionResult.aborted(new TestAbortedException("skipped: " + reason)));
            }
        });
        return results;
    }

    /** Returns a request for one method, or for the whole class if the name is "*". */
    public LauncherDiscoveryRequestBuilder request(String method, String... options) {
        List<Method> named = findMethods(samples, each -> each.getName().equals(method), TOP_DOWN);
        return request(
                method.equals("*") ? selectClass(samples) : selectMethod(samples, getOnlyElement(named)), options);
    }

    /** @param options such as {@code seeds=5} for {@code -Dsim.seeds=5} */
    public static LauncherDiscoveryRequestBuilder request(DiscoverySelector tests, String... options) {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .configurationParameter("launched", "true");
        for (String option : options) {
            String[] parts = option.split("=", 2);
            request.configurationParameter("sim." + parts[0], parts[1]);
        }
        return request;
    }

    /** Returns the status, the name and the message of each of a test's results. */
    public List<String> results(String method, String... options) {
        return execute(request(method, options)).stream().map(Result::toString).toList();
    }

    /** Uses one thread unless an option requests more, because each further thread would load its own copy of the sample. */
    public List<Throwable> exceptions(String method, String... options) {
        String[] all = ObjectArrays.concat("threads=1", options);
        return execute(request(method, all)).stream()
                .flatMap(result -> Stream.ofNullable(result.thrown()))
                .toList();
    }

    /** Returns the messages of a test's failures. */
    public List<String> failures(String method, String... options) {
        return exceptions(method, options).stream()
                .map(thrown -> String.valueOf(thrown.getMessage()))
                .toList();
    }

    /** Returns the report of a test that must have exactly one failure. */
    public String report(String method, String... options) {
        List<String> failures = failures(method, options);
        assertThat(failures).hasSize(1);
        return failures.get(0);
    }

    /** Returns the whole report that the excerpt of a further failure names. */
    public static String wholeReport(String excerpt) throws IOException {
        return Files.readString(BuildTool.top().resolve(find("Report: (.*)", excerpt)));
    }

    /** Returns the summary of a test's last batch. */
    public String summary(String method) throws IOException {
        return Files.readString(Path.of("target", "sim", ReplayLine.nameOf(samples) + "." + method, "report.txt"));
    }

    /** Returns the first group of a pattern's first match. */
    public static String find(String pattern, String text) {
        Matcher matcher = Pattern.compile(pattern).matcher(text);
        if (!matcher.find()) {
            throw new AssertionError("no match for " + pattern + " in " + text);
        }
        return matcher.group(1);
    }
}
