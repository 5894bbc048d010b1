package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.ProgramFiles;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.MalformedParametersException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.Attribute;
import org.objectweb.asm.ByteVector;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Classes that javac would not write, but that the JVM accepts, also work on a machine. */
class UnusualClassesTest {
    private static final int MISSING_CONSTANT = 60_000;

    private static List<String> twice(ClassLoader loader, String program) {
        return ProgramRun.twice(JavaProgram.of(program, loader)).output();
    }

    /** Tools such as R8 give ordinary classes such names. */
    public static final class Tool$$Lambda$0 {
        static final List<String> CALLS = new ArrayList<>();

        private Tool$$Lambda$0() {}

        public static void main(String[] arguments) throws Exception {
            Supplier<StackTraceElement[]> stack = () -> Thread.currentThread().getStackTrace();
            CALLS.add(stack.get()[1].getClassName());
            CALLS.add(stack.getClass().getName());
            System.out.println(CALLS);
        }
    }

    @Test
    void an_ordinary_class_may_be_named_like_a_lambda() {
        String name = Tool$$Lambda$0.class.getName();
        String expected = List.of(name, name + "$$Lambda").toString();
        assertThat(twice(getClass().getClassLoader(), name)).containsExactly(expected, expected);
    }

    /** Defines classes with malformed attributes in each way that a program can, and prints what reflection reports. */
    public static final class Defines extends ClassLoader {
        public static void main(String[] arguments) throws Exception {
            byte[] file = malformed("Own");
            inspect(new Defines().defineClass("Own", file, 0, file.length));
            inspect(MethodHandles.lookup().defineClass(malformed("programs/Made$ByLookup")));
            inspect(MethodHandles.lookup()
                    .defineHiddenClass(malformed("programs/Hidden"), true)
                    .lookupClass());
        }

        private static void inspect(Class<?> type) throws Exception {
            Method main = type.getMethod("main", String[].class);
            main.invoke(null, (Object) new String[0]);
            System.out.println(main.isAnnotationPresent(Deprecated.class));
            try {
                System.out.println(main.getParameters().length);
            } catch (MalformedParametersException e) {
                System.out.println(e.getClass().getSimpleName());
            }
        }
    }

    public static final class DefinesHiddenTwin {
        static final class Data {
            static final Object VALUE = new Object();
        }

        public static void main(String[] arguments) throws Exception {
            System.out.println(Data.VALUE != null);
            MethodHandles.lookup().defineHiddenClass(ClassCases.file(Data.class.getName()), true);
            System.out.println(
                    Modifier.isFinal(Data.class.getDeclaredField("VALUE").getModifiers()));
        }
    }

    @Test
    void hidden_class_does_not_change_the_class_from_the_same_file() {
        assertThat(twice(getClass().getClassLoader(), DefinesHiddenTwin.class.getName()))
                .containsExactly("true", "true", "true", "true");
    }

    @Test
    void malformed_attributes_fail_only_the_reflection_that_reads_them() {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            expected.addAll(List.of("MethodParameters", "true", "MalformedParametersException"));
        }
        assertThat(twice(getClass().getClassLoader(), Defines.class.getName())).isEqualTo(expected);
    }

    @Test
    void a_class_on_the_class_path_may_have_malformed_attributes(@TempDir Path classes) throws Exception {
        Files.write(classes.resolve("Odd.class"), malformed("Odd"));
        assertThat(twice(new ProgramFiles(List.of(classes)), "Odd"))
                .containsExactly("MethodParameters", "MethodParameters");
    }

    /** An optimizer such as ProGuard reuses the local of {@code this}, or omits it from a frame. */
    @Test
    void constructor_may_discard_its_object_before_it_returns(@TempDir Path classes) throws Exception {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Small", null, "java/lang/Object", null);
        writer.visitField(Opcodes.ACC_FINAL, "data", "Ljava/lang/Object;", null, null);
        for (String descriptor : List.of("()V", "(I)V")) {
            MethodVisitor code = writer.visitMethod(0, "<init>", descriptor, null, null);
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitMethodInsn(Opcodes.INVOKESPECIAL, "java/lang/Object", "<init>", "()V", false);
            code.visitVarInsn(Opcodes.ALOAD, 0);
            code.visitInsn(Opcodes.ACONST_NULL);
            code.visitFieldInsn(Opcodes.PUTFIELD, "Small", "data", "Ljava/lang/Object;");
            if (descriptor.equals("()V")) {
                code.visitLabel(new Label());
                code.visitFrame(Opcodes.F_NEW, 0, new Object[0], 0, new Object[0]);
            } else {
                code.visitInsn(Opcodes.ICONST_0);
                code.visitVarInsn(Opcodes.ISTORE, 0);
            }
            code.visitInsn(Opcodes.RETURN);
            code.visitMaxs(0, 0);
        }
        addMain(writer, "verified").visitEnd();
        Files.write(classes.resolve("Small.class"), writer.toByteArray());

        assertThat(twice(new ProgramFiles(List.of(classes)), "Small")).containsExactly("verified", "verified");
    }

    private static MethodVisitor addMain(ClassWriter writer, String output) {
        MethodVisitor main = writer.visitMethod(
                Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC, "main", "([Ljava/lang/String;)V", null, null);
        main.visitFieldInsn(Opcodes.GETSTATIC, "java/lang/System", "out", "Ljava/io/PrintStream;");
        main.visitLdcInsn(output);
        main.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/io/PrintStream", "println", "(Ljava/lang/String;)V", false);
        main.visitInsn(Opcodes.RETURN);
        main.visitMaxs(0, 0);
        return main;
    }

    /** Returns a class that prints the name of its malformed attribute, and whose main method also has a valid annotation. */
    private static byte[] malformed(String name) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, name, null, "java/lang/Object", null);
        writer.visitAttribute(raw(
                "RuntimeInvisibleAnnotations",
                new ByteVector().putShort(1).putShort(MISSING_CONSTANT).putShort(0)));
        MethodVisitor main = addMain(writer, "MethodParameters");
        main.visitAnnotation("Ljava/lang/Deprecated;", true).visitEnd();
        main.visitAttribute(raw(
                "MethodParameters",
                new ByteVector().putByte(1).putShort(MISSING_CONSTANT).putShort(0)));
        return writer.toByteArray();
    }

    private static Attribute raw(String name, ByteVector content) {
        return new Attribute(name) {
            @Override
            protected ByteVector write(ClassWriter writer, byte[] code, int length, int maxStack, int maxLocals) {
                return content;
            }
        };
    }
}
