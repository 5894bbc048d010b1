package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.classes.LauncherHooks;
import dev.ariadne.sim.library.Quarkus;
import dev.ariadne.sim.library.Spring;
import java.util.ArrayDeque;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Passes each loader that a method constructs through {@link LauncherHooks#constructed(ClassLoader)}, if the loader's class is known. */
final class LauncherCalls extends MethodVisitor {
    /** For each loader under construction, whether the only other reference to it will be on the stack after its constructor. */
    private final ArrayDeque<Boolean> pending = new ArrayDeque<>();

    /** The number of instructions of the sequence {@code new, dup} that the method has just passed. */
    private int matched;

    LauncherCalls(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Returns whether the instances of exactly this class, given by its internal name, can be launcher loaders. */
    static boolean isLauncher(String type) {
        String name = type.replace('/', '.');
        return name.equals("java.net.URLClassLoader") || name.equals(Quarkus.LOADER) || Spring.LOADERS.contains(name);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        matched = opcode == Opcodes.NEW && isLauncher(type) ? 1 : 0;
        if (matched == 1) {
            pending.push(false);
        }
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.DUP && matched > 0) {
            decide(matched == 1);
        }
        matched = opcode == Opcodes.DUP && matched == 1 ? 2 : 0;
        super.visitInsn(opcode);
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        if (opcode == Opcodes.ASTORE && matched > 0) {
            decide(false); // an optimizer has moved the reference to a variable
        }
        matched = 0;
        super.visitVarInsn(opcode, slot);
    }

    @Override
    public void visitLdcInsn(Object value) {
        matched = 0;
        super.visitLdcInsn(value);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        matched = 0;
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    private void decide(boolean isOnStack) {
        pending.pop();
        pending.push(isOnStack);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        matched = 0;
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        if (!pending.isEmpty() && name.equals("<init>") && isLauncher(owner) && pending.pop()) {
            String loader = "Ljava/lang/ClassLoader;";
            Rules.hook("LauncherHooks.constructed").emitCall(mv, "(" + loader + ")" + loader);
            super.visitTypeInsn(Opcodes.CHECKCAST, owner);
        }
    }
}
