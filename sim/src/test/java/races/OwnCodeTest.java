package races;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.CountingOutputStream;
import com.google.common.io.Files;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.Machine;
import java.io.File;
import java.io.OutputStream;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import planted.Lines;
import searching.Launches;

/** Checks that {@link SimTest#ownCode} makes the classes of a jar the user's code. */
@Tag("live")
class OwnCodeTest {
    private final Launches launches = new Launches(Samples.class);

    static class Samples {
        /** Guava does not sync the file. */
        private static void losesFile(Sim sim) {
            Machine server = sim.server("server", () -> {
                Files.write(new byte[] {'a'}, new File("notes"));
                Thread.sleep(Long.MAX_VALUE);
            });
            server.write("notes", "");
            sim.runFor(Duration.ofMillis(100));
            server.powerOff();
            assertThat(server.read("notes")).isEqualTo("a");
        }

        @SimTest(seeds = 10)
        void undeclared(Sim sim) {
            assertThat(Simulator.of(sim).schedule().isFocused(Files.class.getName()))
                    .isFalse();
            losesFile(sim);
        }

        @SimTest(seeds = 10, ownCode = "com.google.common.io")
        void declared(Sim sim) {
            assertThat(Simulator.of(sim).schedule().isFocused(Files.class.getName()))
                    .isTrue();
            losesFile(sim);
        }

        @SimTest(seeds = 1, ownCode = "com.google.common.io")
        void library_changes_a_field(Sim sim) {
            Machine ids = sim.server("ids", () -> {
                        var counter = new CountingOutputStream(OutputStream.nullOutputStream());
                        Lines.serve(request -> {
                            counter.write(0);
                            return Long.toString(counter.getCount());
                        });
                    })
                    .readyOnPort(Lines.PORT);
            String first = sim.call(() -> Lines.call("ids", "next"));
            ids.kill();
            ids.start();
            assertThat(sim.call(() -> Lines.call("ids", "next"))).isNotEqualTo(first);
        }

        @SimTest(
                seeds = 3,
                ownCode = {"com.google.common.io", "com.gogle", "java.util"})
        void misspelt(Sim sim) {
            losesFile(sim);
        }

        @SimTest(seeds = 1, ownCode = "com.google.*")
        void malformed(Sim sim) {}
    }

    @Test
    void report_names_the_lines_of_a_declared_package_instead_of_its_caller() {
        assertThat(launches.report("undeclared", "failures=1")).contains("written at OwnCodeTest.java:");
        assertThat(launches.report("declared", "failures=1")).contains("written at ByteSink.java:");
    }

    @Test
    void lost_state_can_be_a_field_of_a_declared_package() {
        assertThat(launches.report("library_changes_a_field"))
                .containsPattern("CountingOutputStream.java:\\d+ last changed count");
    }

    @Test
    void package_without_a_class_that_machines_rewrite_is_rejected() {
        assertThat(launches.report("misspelt"))
                .startsWith("ownCode names com.gogle, java.util, but ")
                .hasLineCount(1);
        assertThat(launches.report("malformed"))
                .startsWith("ownCode needs package names")
                .hasLineCount(1);
    }
}
