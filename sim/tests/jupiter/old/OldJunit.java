import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import java.io.PrintWriter;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs one of its nested classes on a JUnit that is too old for the comparison, and exits with 0 if that class's test passes. */
public final class OldJunit {
    private OldJunit() {}

    public static void main(String[] arguments) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass("OldJunit$" + arguments[0]))
                                .build(),
                        listener);
        TestExecutionSummary summary = listener.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true));
        System.exit(summary.getTestsSucceededCount() == 1 && summary.getTotalFailureCount() == 0 ? 0 : 1);
    }

    static class Ordinary {
        @Test
        void runs() {}
    }

    static class Seeded {
        @SimTest
        void runs(Sim sim) {}
    }

    static class Simulated {
        @Test
        @OnMachine
        void runs() {}
    }
}
