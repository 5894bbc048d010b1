package programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Checks the result that JUnit shows for an ordinary test that fails on a machine. */
class OnMachineTest {
    @Test
    void failure_names_the_seed_and_the_trace_file() throws IOException {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Sample.class, "fails_after_an_hour"))
                                .build(),
                        listener);
        assertThat(listener.getSummary().getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException())
                        .hasMessageContaining("(seed 3, at 3000.0")
                        .hasMessageContaining("too late")
                        .hasMessageContaining(
                                "Trace:  sim/target/sim/OnMachineTest$Sample.fails_after_an_hour/3.trace"));
        assertThat(Files.readString(Path.of("target/sim/OnMachineTest$Sample.fails_after_an_hour/3.trace")))
                .contains("an hour is over");
    }

    static class Sample {
        @Test
        @OnMachine(seeds = 3)
        void fails_after_an_hour() throws InterruptedException {
            Thread.sleep(3_000_000);
            System.out.println("an hour is over");
            throw new AssertionError("too late");
        }
    }
}
