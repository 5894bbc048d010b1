package dev.ariadne.scenarios.cli;

import com.google.common.base.Throwables;
import java.util.List;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs one test class with JUnit and prints its failures. {@link TourCommand} starts it in a separate JVM. */
final class TourRunner {
    static final int PASSED = 0;

    /** The exit status for a failed assertion. It is not 1, because a JVM that cannot start exits with 1. */
    static final int FAILED = 10;

    private static final int NOT_RUN = 2;

    private TourRunner() {}

    /** Takes the name of the test class. */
    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(arguments[0]))
                                .build(),
                        listener);
        System.exit(report(listener.getSummary()));
    }

    private static int report(TestExecutionSummary summary) {
        List<Throwable> failures = summary.getFailures().stream()
                .map(TestExecutionSummary.Failure::getException)
                .toList();
        if (failures.isEmpty() && summary.getTestsSucceededCount() == 0) {
            System.out.println("No test ran.");
            return NOT_RUN;
        }
        for (Throwable failure : failures) {
            String message = failure.getMessage();
            System.out.println((message == null ? Throwables.getStackTraceAsString(failure) : message).strip());
            System.out.println();
        }
        return failures.isEmpty()
                ? PASSED
                : failures.stream().allMatch(AssertionError.class::isInstance) ? FAILED : NOT_RUN;
    }
}
