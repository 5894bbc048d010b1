package statics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.sim.harness.Budget;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import dev.ariadne.sim.world.Trace;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
@EnabledOnOs(OS.LINUX)
class NativeCallsTest {
    /** Loads a library on the test's thread, and calls it on a machine. */
    public static final class Caller implements BiConsumer<Sim, Path> {
        static native int the_answer();

        @Override
        public void accept(Sim sim, Path library) {
            System.load(library.toString());
            Machine client = sim.client("user", () -> assertThat(the_answer()).isEqualTo(42));
            if (sim.seed() == 2) {
                client.allowNative("answer");
            }
            sim.run();
        }
    }

    @Test
    void machine_calls_a_library_of_the_test_only_if_it_is_allowed(@TempDir Path folder) throws Exception {
        assumeTrue(Files.exists(Path.of("/usr/bin/cc")), "The test needs a C compiler.");
        Path source = Files.writeString(
                folder.resolve("answer.c"),
                "int Java_statics_NativeCallsTest_00024Caller_the_1answer() { return 42; }");
        Path library = folder.resolve("libanswer.so");
        Process compiler =
                new ProcessBuilder("/usr/bin/cc", "-shared", "-o", library.toString(), source.toString()).start();
        assertThat(compiler.waitFor()).isZero();

        assertThat(String.valueOf(play(1, library).violation()))
                .contains("the_answer in the native library libanswer.so");
        // A second copy must not be loaded, because the methods of one class could then be bound to different copies.
        assertThat(play(2, Files.copy(library, folder.resolve("libcopy.so"))).violation())
                .isNull();
        assertThat(Files.readString(Path.of("/proc/self/maps"))).doesNotContain("libcopy.so");
    }

    @SuppressWarnings("unchecked")
    private static Sim play(long seed, Path library) {
        return Sim.play(
                sim -> {
                    TestClasses classes = TestClasses.of(Caller.class);
                    Simulator.of(sim).atEnd(classes::close);
                    ((BiConsumer<Sim, Path>)
                                    classes.find(Caller.class).getConstructor().newInstance())
                            .accept(sim, library);
                },
                seed,
                Budget.USUAL,
                new Trace());
    }
}
