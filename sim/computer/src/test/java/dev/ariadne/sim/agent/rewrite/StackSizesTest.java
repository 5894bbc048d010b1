package dev.ariadne.sim.agent.rewrite;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

class StackSizesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "java/util/concurrent/locks/AbstractQueuedSynchronizer$ConditionObject",
                "java/util/concurrent/ThreadPoolExecutor"
            })
    void a_class_that_is_retransformed_without_frames_gets_the_same_stack_sizes(String name) {
        byte[] file = jdkFile(name);
        ClassWriter stripped = new ClassWriter(0);
        new ClassReader(file).accept(stripped, ClassReader.SKIP_FRAMES);
        Hierarchy hierarchy = new Hierarchy(StackSizesTest::jdkFile, type -> false);

        byte[] withFrames = JdkClass.rewrite(file, Agent.rules(), hierarchy, name, true);
        byte[] withoutFrames = JdkClass.rewrite(stripped.toByteArray(), Agent.rules(), hierarchy, name, true);

        assertThat(stackSizes(withoutFrames)).isNotEmpty().containsExactlyEntriesOf(stackSizes(withFrames));
    }

    private static byte[] jdkFile(String name) {
        try (InputStream in = ClassLoader.getSystemResourceAsStream(name + ".class")) {
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Integer> stackSizes(byte[] file) {
        Map<String, Integer> sizes = new TreeMap<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access,
                    String method,
                    String descriptor,
                    @Nullable String signature,
                    String @Nullable [] thrown) {
                return new MethodVisitor(Opcodes.ASM9) {
                    @Override
                    public void visitMaxs(int stack, int locals) {
                        sizes.put(method + descriptor, stack);
                    }
                };
            }
        };
        new ClassReader(file).accept(collector, 0);
        return sizes;
    }
}
