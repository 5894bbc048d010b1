package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Concurrently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import searching.Launches;

/** Runs the commands of the release's manual whose options have gained further effects. */
class OptionsTest {
    private static final String IS_FIXED = "defaults.fixed";
    private static final String START_MILLIS = "defaults.start";

    private final Launches samples = new Launches(Samples.class);

    @TempDir
    Path folder;

    /** Allocates numbers. Its cached prefix has a harmless race, as the hash of a string has. */
    public static final class Tickets {
        private static String prefix;
        private static volatile int last;

        public static void main(String[] arguments) throws Exception {
            Runnable take = () -> {
                if (prefix == null) {
                    prefix = "ticket ";
                }
                synchronized (Boolean.parseBoolean(arguments[0]) ? Tickets.class : new Object()) {
                    int next = last + 1;
                    Thread.yield();
                    last = next;
                }
            };
            Concurrently.run(take::run, take::run);
            Echo.serve(line -> prefix + last);
        }
    }

    static class Samples {
        @SimTest(seeds = 10)
        void tickets(Sim sim) {
            sim.server("server", Tickets.class, System.getProperty(IS_FIXED, "false"))
                    .readyOnPort(7000);
            assertThat(sim.call(() -> Echo.call("server", "last"))).isEqualTo("ticket 2");
            assertThat(sim.call(Samples::listing)).containsExactly("a", "b", "c", "d");
        }

        @SimTest(seeds = 10)
        void echo(Sim sim) throws InterruptedException {
            Thread.sleep(Long.getLong(START_MILLIS, 0)); // real time, as for the start of a large service
            sim.server("server", Echo.class).readyOnPort(7000);
            sim.client("app", client -> client.retry(() -> Echo.call("server", "hello")));
            sim.run(Faults.of(FaultKind.KILL, FaultKind.STOP));
        }

        @SimTest(seeds = 3)
        void regression(Sim sim) {
            sim.server("server", Echo.class).readyOnPort(7000);
            assertThat(sim.call(() -> Echo.call("server", "seed " + sim.seed())))
                    .isNotEqualTo("seed 2");
        }

        @Test
        void existing() throws IOException {
            assertThat(listing()).containsExactly("a", "b", "c", "d");
        }

        private static List<String> listing() throws IOException {
            Path listed = Files.createTempDirectory("listed");
            for (String name : List.of("a", "b", "c", "d")) {
                Files.createFile(listed.resolve(name));
            }
            return List.of(listed.toFile().list());
        }
    }

    @AfterEach
    void clear_properties() {
        System.clearProperty(IS_FIXED);
        System.clearProperty(START_MILLIS);
    }

    @Test
    void fix_is_verified_despite_a_harmless_race_and_a_reliance_on_the_order_of_files() {
        String report = samples.report("tickets", "failures=1", "shrink=0");
        String plan = Launches.find("-Dsim.verify=(\\S+\\.plan)", report);
        System.setProperty(IS_FIXED, "true");
        assertThat(samples.failures("tickets", "verify=" + plan)).isEmpty();
    }

    @Test
    void resumed_job_passes_although_its_first_run_exceeds_the_deadline() {
        assertThat(samples.failures("echo", "progress=" + folder))
                .as("the first job")
                .isEmpty();
        System.setProperty(START_MILLIS, "1100");
        assertThat(samples.failures("echo", "progress=" + folder, "time=1s")).isEmpty();
    }

    @Test
    void existing_test_passes_although_it_relies_on_the_order_of_files() {
        assertThat(runAll("existing")).singleElement().asString().startsWith("SUCCESSFUL");
    }

    @Test
    void accepting_the_flaky_tests_does_not_hide_the_failure_of_a_simulation() {
        assertThat(runAll("regression(dev.ariadne.sim.harness.Sim)", "sim.accept"))
                .singleElement()
                .asString()
                .startsWith("FAILED")
                .contains("seed 2");
    }

    private static List<Launches.Result> runAll(String method, String... flags) {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectMethod(Samples.class.getName() + "#" + method))
                .configurationParameters(Map.of(
                        "launched",
                        "true",
                        "sim.all",
                        "true",
                        "sim.plainJvm",
                        "false",
                        "sim.threads",
                        "1",
                        "sim.shrink",
                        "0"));
        List.of(flags).forEach(flag -> request.configurationParameter(flag, "true"));
        return Launches.execute(request);
    }
}
