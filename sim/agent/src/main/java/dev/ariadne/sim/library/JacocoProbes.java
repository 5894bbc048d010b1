package dev.ariadne.sim.library;

import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Disconnects a class of Mockito from JaCoCo before the class is transformed again.
 *
 * <p>A transformed class requests its probes from JaCoCo anew, by a call of {@code Object.equals}. Once a mock exists, that method calls Mockito,
 * whose classes would then request their probes in an endless recursion. Tested with JaCoCo 0.8.16.
 */
public final class JacocoProbes extends ClassVisitor {
    private JacocoProbes(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Whether JaCoCo added a field or method. Its probes belong to the JVM, not to a process. */
    public static boolean isAdded(String member) {
        return member.startsWith("$jacoco");
    }

    /** Returns the class file with probes that belong to no coverage report. */
    public static byte[] disconnect(byte[] file) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(file).accept(new JacocoProbes(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        MethodVisitor method = super.visitMethod(access, name, descriptor, signature, exceptions);
        return name.equals("$jacocoInit") ? new OwnProbes(method) : method;
    }

    /** Replaces {@code runtime.equals(request)} with {@code request[0] = new boolean[(Integer) request[2]]}, which is JaCoCo's protocol. */
    private static final class OwnProbes extends MethodVisitor {
        OwnProbes(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (!name.equals("equals")) {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                return;
            }
            visitInsn(Opcodes.DUP);
            visitInsn(Opcodes.ICONST_2);
            visitInsn(Opcodes.AALOAD);
            visitTypeInsn(Opcodes.CHECKCAST, "java/lang/Integer");
            super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/lang/Integer", "intValue", "()I", false);
            visitIntInsn(Opcodes.NEWARRAY, Opcodes.T_BOOLEAN);
            visitInsn(Opcodes.ICONST_0);
            visitInsn(Opcodes.SWAP);
            visitInsn(Opcodes.AASTORE);
            visitInsn(Opcodes.POP);
            visitInsn(Opcodes.ICONST_0); // the result of equals
        }
    }
}
