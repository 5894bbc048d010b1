package platforms;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Set;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs the tests that {@code mvn test} would run. The arguments are a folder of test classes and, optionally, a pattern for their names. */
public final class ModuleTests {
    private ModuleTests() {}

    public static void main(String[] arguments) {
        PrintWriter out = new PrintWriter(System.out, true);
        TestExecutionListener progress = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (result.getStatus() == TestExecutionResult.Status.FAILED) {
                    out.println("FAILED " + test.getUniqueId());
                    result.getThrowable().ifPresent(failure -> failure.printStackTrace(out));
                } else if (test.getUniqueIdObject().getSegments().size() == 2) {
                    out.println("FINISHED " + test.getLegacyReportingName());
                }
            }
        };
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(Path.of(arguments[0]))))
                                .filters(
                                        ClassNameFilter.includeClassNamePatterns(
                                                arguments.length > 1 ? arguments[1] : "[^$]*Test"),
                                        TagFilter.excludeTags("live"))
                                .build(),
                        progress,
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        out.println(summary.getTestsSucceededCount() + " tests passed, " + summary.getTotalFailureCount() + " failed, "
                + (summary.getTestsSkippedCount() + summary.getTestsAbortedCount()) + " skipped");
        System.exit(0);
    }
}
