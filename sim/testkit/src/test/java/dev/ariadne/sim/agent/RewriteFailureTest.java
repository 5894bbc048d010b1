package dev.ariadne.sim.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.Plays;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Sim;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import programs.Churn;

@Tag("live")
class RewriteFailureTest {
    private static final int CODE_BYTES_MAX = 65_535;

    @Test
    void a_shared_class_that_cannot_be_rewritten_fails_the_current_run_and_later_ones() throws Exception {
        String message = "Cannot rewrite org.junit.Huge on JDK";
        assertThat(RealJvm.run(RewriteFailureTest.class).lines().filter(line -> line.startsWith("run: ")))
                .satisfiesExactly(
                        before -> assertThat(before).isEqualTo("run: null"),
                        during -> assertThat(during).contains(message, "unsimulated"),
                        after -> assertThat(after).contains(message));
    }

    public static void main(String[] arguments) {
        for (boolean loads : new boolean[] {false, true, false}) {
            Sim sim = Plays.play(1, run -> {
                run.server("one", Churn.class);
                run.runFor(Duration.ofMillis(5));
                if (loads) {
                    new Loader().defineHuge();
                }
            });
            System.out.println("run: " + sim.violation());
        }
    }

    private static final class Loader extends ClassLoader {
        /** Defines a class of a shared test library whose static initializer has no space left for a hook. */
        void defineHuge() {
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "org/junit/Huge", null, "java/lang/Object", null);
            MethodVisitor initializer = writer.visitMethod(Opcodes.ACC_STATIC, "<clinit>", "()V", null, null);
            for (int i = 1; i < CODE_BYTES_MAX; i++) {
                initializer.visitInsn(Opcodes.NOP);
            }
            initializer.visitInsn(Opcodes.RETURN);
            initializer.visitMaxs(0, 0);
            byte[] file = writer.toByteArray();
            defineClass("org.junit.Huge", file, 0, file.length);
        }
    }
}
