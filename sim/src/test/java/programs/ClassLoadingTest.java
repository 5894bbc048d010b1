package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.ProgramFiles;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Classes behave on a machine as on a JVM of their own, in the first process and in later ones. */
class ClassLoadingTest {
    private static ProgramRun twice(ClassLoader loader, String program) {
        return ProgramRun.twice(JavaProgram.of(program, loader));
    }

    @ParameterizedTest
    @ValueSource(classes = {ClassCases.class, GeneratedClassCases.class})
    void class_rewriting_and_reuse_are_invisible_to_the_program_and_its_generated_classes(Class<?> cases) {
        List<String> expected = new ArrayList<>(RealJvm.output(cases));
        expected.addAll(List.copyOf(expected));

        ProgramRun run = ProgramRun.twice(JavaProgram.of(cases));

        assertThat(run.output()).isEqualTo(expected);
        assertThat(run.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(classes = {GeneratedClassCases.class, ClassHashes.class})
    void a_run_has_the_same_hash_with_and_without_reuse(Class<?> main) throws Exception {
        String program = main.getName();
        ProgramRun reusing = twice(getClass().getClassLoader(), program);
        System.setProperty("sim.reuseClasses", "false");
        try (URLClassLoader loader = new URLClassLoader(new URL[0], getClass().getClassLoader())) {
            ProgramRun fresh = twice(loader, program);
            assertThat(fresh.output()).isEqualTo(reusing.output());
            assertThat(fresh.warnings()).singleElement().asString().contains("-Dsim.reuseClasses=false");
            assertThat(fresh.hash()).isEqualTo(reusing.hash());
        } finally {
            System.clearProperty("sim.reuseClasses");
        }
    }

    /** Links a call site to a counter, which a later process must not inherit. */
    public static final class Bootstraps {
        private Bootstraps() {}

        public static CallSite link(MethodHandles.Lookup lookup, String name, MethodType type) throws Exception {
            return new ConstantCallSite(lookup.bind(new AtomicInteger(), "incrementAndGet", type));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_custom_call_site_turns_reuse_off_only_if_it_is_linked(boolean isCalled, @TempDir Path classes)
            throws Exception {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Links", null, "java/lang/Object", null);
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;
        MethodVisitor count = writer.visitMethod(access, "count", "()I", null, null);
        String descriptor = Type.getMethodDescriptor(
                Bootstraps.class.getMethod("link", MethodHandles.Lookup.class, String.class, MethodType.class));
        Handle link =
                new Handle(Opcodes.H_INVOKESTATIC, Type.getInternalName(Bootstraps.class), "link", descriptor, false);
        count.visitInvokeDynamicInsn("count", "()I", link);
        count.visitInsn(Opcodes.IRETURN);
        count.visitMaxs(0, 0);
        MethodVisitor main = writer.visitMethod(access, "main", "([Ljava/lang/String;)V", null, null);
        main.visitFieldInsn(Opcodes.GETSTATIC, "java/lang/System", "out", "Ljava/io/PrintStream;");
        if (isCalled) {
            main.visitMethodInsn(Opcodes.INVOKESTATIC, "Links", "count", "()I", false);
        } else {
            main.visitInsn(Opcodes.ICONST_1);
        }
        main.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/io/PrintStream", "println", "(I)V", false);
        main.visitInsn(Opcodes.RETURN);
        main.visitMaxs(0, 0);
        Files.write(classes.resolve("Links.class"), writer.toByteArray());

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            ProgramRun run = twice(loader, "Links");
            assertThat(run.output()).containsExactly("1", "1");
            assertThat(run.warnings()).hasSize(isCalled ? 1 : 0).allMatch(text -> text.contains("Bootstraps"));
        }
    }

    public static final class Generates {
        static final class Generated {}

        private Generates() {}

        public static void main(String[] arguments) throws Exception {
            MethodHandles.lookup().defineClass(ClassCases.file(Generates.class.getName() + "$Generated"));
            System.out.println("defined");
        }
    }

    @Test
    void defining_a_class_that_compiled_code_knows_turns_reuse_off_with_a_warning() {
        ProgramRun run = twice(getClass().getClassLoader(), Generates.class.getName());
        assertThat(run.output()).containsExactly("defined", "defined");
        assertThat(run.warnings()).singleElement().asString().contains("Class reuse is off", "Generates$Generated");
    }

    @Test
    void a_class_file_from_java_1_2_has_fresh_static_state(@TempDir Path classes) throws Exception {
        ClassWriter old = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        old.visit(Opcodes.V1_2, Opcodes.ACC_PUBLIC, "Old", null, "java/lang/Object", null);
        old.visitField(Opcodes.ACC_STATIC, "count", "I", null, null);
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNCHRONIZED;
        MethodVisitor main = old.visitMethod(access, "main", "([Ljava/lang/String;)V", null, null);
        main.visitFieldInsn(Opcodes.GETSTATIC, "java/lang/System", "out", "Ljava/io/PrintStream;");
        main.visitFieldInsn(Opcodes.GETSTATIC, "Old", "count", "I");
        main.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/io/PrintStream", "println", "(I)V", false);
        main.visitInsn(Opcodes.ICONST_1);
        main.visitFieldInsn(Opcodes.PUTSTATIC, "Old", "count", "I");
        main.visitInsn(Opcodes.RETURN);
        main.visitMaxs(0, 0);
        Files.write(classes.resolve("Old.class"), old.toByteArray());

        assertThat(twice(new ProgramFiles(List.of(classes)), "Old").output()).containsExactly("0", "0");
    }

    private static final class Library {
        static int calls;
    }

    private enum Mode {
        ON
    }

    private static int sharedCalls;

    @SimTest(seeds = 2)
    void each_process_of_a_test_has_its_own_static_state(Sim sim) {
        List<String> seen = new ArrayList<>();
        List<Mode> modes = new ArrayList<>();
        List<Machine> clients = sim.clients(2, client -> {
            for (int i = 0; i < 3; i++) {
                Library.calls++;
                sharedCalls++;
                Thread.sleep(10);
            }
            seen.add(client.name() + ": " + Library.calls);
            modes.add(Mode.ON);
        });

        sim.run();
        sim.runFor(Duration.ofSeconds(1));
        clients.get(0).start();
        sim.runFor(Duration.ofSeconds(1));

        assertThat(seen).containsExactlyInAnyOrder("client1: 3", "client2: 3", "client1: 3");
        assertThat(sharedCalls).isEqualTo(9);
        assertThat(modes).containsOnly(Mode.ON);
    }
}
