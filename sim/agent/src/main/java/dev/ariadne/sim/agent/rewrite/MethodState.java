package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.library.JacocoProbes;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Follows a method's code, and knows the state of the object under construction and whether JaCoCo has changed the method. */
final class MethodState extends MethodVisitor {
    private final Hierarchy hierarchy;
    private final boolean isConstructor;
    private boolean isEarly;
    private int unconstructed;
    private boolean writesFinalField;
    private boolean hasThis = true;
    private boolean hasProbes;

    MethodState(MethodVisitor next, Hierarchy hierarchy, String method) {
        super(Opcodes.ASM9, next);
        this.hierarchy = hierarchy;
        isConstructor = method.startsWith("<init>");
        isEarly = isConstructor;
    }

    /** Returns whether a field with the given descriptor can lead to a variable. */
    static boolean mayBeMutable(String descriptor) {
        return descriptor.length() > 1 && !descriptor.equals("Ljava/lang/String;");
    }

    /** Returns whether a constructor has yet to call that of its superclass. Its object cannot be passed to a hook until then. */
    boolean isEarly() {
        return isEarly;
    }

    /** Returns whether the given instruction ends a constructor that has stored a mutable object in a final field. */
    boolean freezesAt(int opcode) {
        return opcode == Opcodes.RETURN && writesFinalField;
    }

    /** Returns whether local 0 still holds the object of a constructor. An optimizer may reuse that local, or omit it from a frame. */
    boolean hasThis() {
        return hasThis;
    }

    /** Returns whether an instruction may write one of JaCoCo's probes, as all threads do without synchronization. */
    boolean mayWriteProbe(int opcode) {
        return hasProbes && opcode == Opcodes.BASTORE;
    }

    @Override
    public void visitLdcInsn(Object value) {
        hasProbes |= value instanceof ConstantDynamic constant && JacocoProbes.isAdded(constant.getName());
        super.visitLdcInsn(value);
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        hasThis &= type == Opcodes.F_NEW
                && localCount > 0
                && (locals[0] instanceof String || Opcodes.UNINITIALIZED_THIS.equals(locals[0]));
        super.visitFrame(type, localCount, locals, stackCount, stack);
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        hasThis &= slot != 0 || opcode == Opcodes.ALOAD;
        super.visitVarInsn(opcode, slot);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        unconstructed += opcode == Opcodes.NEW ? 1 : 0;
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        writesFinalField |= isConstructor
                && opcode == Opcodes.PUTFIELD
                && mayBeMutable(descriptor)
                && hierarchy.isFinal(type, name);
        super.visitFieldInsn(opcode, type, name, descriptor);
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        hasProbes |= JacocoProbes.isAdded(name);
        if (name.equals("<init>") && unconstructed-- == 0) {
            isEarly = false;
        }
        super.visitMethodInsn(opcode, type, name, descriptor, isInterface);
    }
}
