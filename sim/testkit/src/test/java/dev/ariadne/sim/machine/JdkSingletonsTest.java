package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.nio.charset.spi.CharsetProvider;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import programs.SingletonCases;

/** Checks that the state inside singleton objects of the JDK does not pass between processes. */
class JdkSingletonsTest {
    @Test
    void a_process_sees_no_state_of_an_earlier_one(@TempDir Path directory) throws Exception {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(
                services.resolve(CharsetProvider.class.getName()), SingletonCases.ExtraCharsets.class.getName());
        Files.writeString(services.resolve(FileSystemProvider.class.getName()), "Concrete");
        Files.write(directory.resolve("Concrete.class"), concreteSubclass(SingletonCases.ExtraFiles.class));
        Path classes = Path.of(SingletonCases.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());

        List<String> hashes = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            try (ProgramFiles files = new ProgramFiles(List.of(directory, classes))) {
                ProgramRun run = ProgramRun.of(1, JavaProgram.of(SingletonCases.class.getName(), files));
                assertThat(run.output())
                        .startsWith(
                                "charset extra, created 1",
                                "zip is open: true",
                                "[extra, file, jar, jrt], created 1",
                                "level FINE");
                hashes.add(run.hash());
            }
        }
        assertThat(hashes.get(1)).isEqualTo(hashes.get(0));
    }

    /** Generates a class that leaves the abstract methods unimplemented, which javac does not allow. */
    private static byte[] concreteSubclass(Class<?> parent) {
        String parentName = Type.getInternalName(parent);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC, "Concrete", null, parentName, null);
        MethodVisitor constructor = writer.visitMethod(Opcodes.ACC_PUBLIC, "<init>", "()V", null, null);
        constructor.visitVarInsn(Opcodes.ALOAD, 0);
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, parentName, "<init>", "()V", false);
        constructor.visitInsn(Opcodes.RETURN);
        constructor.visitMaxs(0, 0);
        return writer.toByteArray();
    }
}
