package platforms;

import dev.ariadne.sim.harness.Sim;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the test classes that its arguments name, and prints their failures as a build tool would. */
public final class Launcher {
    private Launcher() {}

    public static void main(String[] classes) {
        System.setOut(new PrintStream(System.out, true, StandardCharsets.UTF_8));
        TestExecutionListener printer = new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                result.getThrowable().ifPresent(failure -> System.out.println("FAILED " + failure));
            }
        };
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(Arrays.stream(classes)
                                        .map(DiscoverySelectors::selectClass)
                                        .toList())
                                .build(),
                        printer);
        System.exit(0);
    }

    /** Prints the hash of the run so far, which {@code .ci/checks/platforms} compares between hosts. */
    static void printHash(Sim sim, String check) {
        System.out.println("hash " + check + " " + sim.seed() + " " + sim.world().trace().hashText());
    }
}
