package dev.ariadne.sim.agent.rewrite;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Emits the code that passes all arguments of a static method to a hook. */
final class ArgumentArray {
    private ArgumentArray() {}

    /** Pushes an array of the method's arguments. Primitives other than boolean and int, which no hook needs, become null. */
    static void load(MethodVisitor body, Type[] arguments) {
        body.visitLdcInsn(arguments.length);
        body.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
        int slot = 0;
        for (int i = 0; i < arguments.length; i++) {
            body.visitInsn(Opcodes.DUP);
            body.visitLdcInsn(i);
            switch (arguments[i].getSort()) {
                case Type.OBJECT, Type.ARRAY -> body.visitVarInsn(Opcodes.ALOAD, slot);
                case Type.BOOLEAN -> loadBoxed(body, slot, "java/lang/Boolean", "Z");
                case Type.INT -> loadBoxed(body, slot, "java/lang/Integer", "I");
                default -> body.visitInsn(Opcodes.ACONST_NULL);
            }
            body.visitInsn(Opcodes.AASTORE);
            slot += arguments[i].getSize();
        }
    }

    private static void loadBoxed(MethodVisitor body, int slot, String box, String primitive) {
        body.visitVarInsn(Opcodes.ILOAD, slot);
        body.visitMethodInsn(Opcodes.INVOKESTATIC, box, "valueOf", "(" + primitive + ")L" + box + ";", false);
    }
}
