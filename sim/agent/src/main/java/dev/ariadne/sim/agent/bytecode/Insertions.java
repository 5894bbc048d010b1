package dev.ariadne.sim.agent.bytecode;

import dev.ariadne.sim.agent.bytecode.MethodCode.Variable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Copies a method, and inserts code at positions that were planned from its {@link MethodCode}. */
public final class Insertions extends InstructionVisitor {
    /** The classes that box primitive values, by {@link Type#getSort}. */
    private static final List<String> BOXES =
            List.of("Void", "Boolean", "Character", "Byte", "Short", "Integer", "Float", "Long", "Double");

    public final MethodCode code;

    private final Map<Integer, List<Consumer<MethodVisitor>>> planned = new HashMap<>();
    private final Map<Integer, Consumer<MethodVisitor>> following = new HashMap<>();
    private int position;

    public Insertions(MethodVisitor next, MethodCode code) {
        super(next);
        this.code = code;
    }

    /** Plans code that runs before the instruction at a position. The position after the last instruction appends code to the method. */
    public void add(int at, Consumer<MethodVisitor> emitter) {
        // A frame identifies an object under construction by the label of its instruction, so nothing may separate the
        // two.
        boolean isNew = at < code.instructions.size() && code.instructions.get(at).opcode == Opcodes.NEW;
        planned.computeIfAbsent(isNew ? at + 1 : at, any -> new ArrayList<>()).add(emitter);
    }

    /** Plans code that runs after the instruction at a position, but not after a jump to the next instruction. */
    public void addAfter(int at, Consumer<MethodVisitor> emitter) {
        following.merge(at, emitter, Consumer::andThen);
    }

    private void completePrevious() {
        Consumer<MethodVisitor> emitter = following.remove(position - 1);
        if (emitter != null) {
            emitter.accept(mv);
        }
    }

    @Override
    public void visitLabel(Label label) {
        completePrevious();
        super.visitLabel(label);
    }

    @Override
    void before(int opcode) {
        completePrevious();
        planned.getOrDefault(position++, List.of()).forEach(emitter -> emitter.accept(mv));
    }

    @Override
    public void visitMaxs(int stack, int locals) {
        before(Opcodes.NOP);
        super.visitMaxs(stack, locals);
    }

    /** Emits code that pushes an array with the values of local variables. */
    public static void pushArray(MethodVisitor out, List<Variable> variables) {
        out.visitLdcInsn(variables.size());
        out.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
        for (int i = 0; i < variables.size(); i++) {
            Type type = variables.get(i).type();
            out.visitInsn(Opcodes.DUP);
            out.visitLdcInsn(i);
            out.visitVarInsn(type.getOpcode(Opcodes.ILOAD), variables.get(i).slot());
            box(out, type);
            out.visitInsn(Opcodes.AASTORE);
        }
    }

    /** Emits code that boxes the value on top of the stack, if it is primitive. */
    public static void box(MethodVisitor out, Type type) {
        if (type.getSort() < Type.ARRAY) {
            String box = "java/lang/" + BOXES.get(type.getSort());
            out.visitMethodInsn(Opcodes.INVOKESTATIC, box, "valueOf", "(" + type + ")L" + box + ";", false);
        }
    }
}
