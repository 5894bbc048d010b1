package dev.ariadne.sim.agent;

import java.lang.invoke.MethodHandles;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Generates the hook for {@code FileChannel.map} with an arena. It cannot be compiled, because JDK 17 lacks the types in its signature. */
public final class SegmentHookClass {
    static final String HOOK = "SegmentHooks.map";

    private static final String SEGMENT = "java/lang/foreign/MemorySegment";
    private static final String PARAMETERS =
            "(Ljava/nio/channels/FileChannel;Ljava/nio/channels/FileChannel$MapMode;JJ";

    private static boolean isDefined;

    private SegmentHookClass() {}

    /** Defines the class next to the other hooks, once. The agent must be installed. */
    public static synchronized void define() {
        if (isDefined || Runtime.version().feature() < 21) {
            return;
        }
        try {
            Class<?> neighbour = Class.forName((Rules.HOOKS + "MappingHooks").replace('/', '.'), false, null);
            MethodHandles.privateLookupIn(neighbour, MethodHandles.lookup()).defineClass(bytes());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot define the hook for mapped memory segments", e);
        }
        isDefined = true;
    }

    private static byte[] bytes() {
        Rules.Hook hook = Rules.hook(HOOK);
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V17, Opcodes.ACC_PUBLIC | Opcodes.ACC_FINAL, hook.owner(), null, "java/lang/Object", null);
        MethodVisitor method = writer.visitMethod(
                Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC,
                hook.name(),
                PARAMETERS + "Ljava/lang/foreign/Arena;)L" + SEGMENT + ";",
                null,
                null);
        method.visitCode();
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitVarInsn(Opcodes.ALOAD, 1);
        method.visitVarInsn(Opcodes.LLOAD, 2);
        method.visitVarInsn(Opcodes.LLOAD, 4);
        method.visitVarInsn(Opcodes.ALOAD, 6);
        method.visitMethodInsn(
                Opcodes.INVOKESTATIC,
                Rules.HOOKS + "MappingHooks",
                "mapSegment",
                PARAMETERS + "Ljava/lang/Object;)Ljava/lang/Object;",
                false);
        method.visitTypeInsn(Opcodes.CHECKCAST, SEGMENT);
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(0, 0);
        return writer.toByteArray();
    }
}
