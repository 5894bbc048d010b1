package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The instructions of one method as a list, for analyses that must look ahead. A position is an index in that list. */
public final class MethodCode {
    /** One instruction, with the operands that the analyses need. */
    public static final class Instruction {
        public int opcode;

        /** The offset in the bytecode. */
        public int offset;

        /** The source line, or −1 if it is unknown. */
        public int line = -1;

        public boolean beginsLine;

        /** The locals of the stack map frame, with one element for each slot, or null if the instruction has no frame. */
        public @Nullable List<Object> frame;

        /** The local that the instruction reads, or −1. */
        public int read = -1;

        /** The local that the instruction writes, or −1. */
        public int written = -1;

        public @Nullable Label target;

        /** The called method. All three are empty if the instruction is not an ordinary call. */
        public String owner = "";

        public String name = "";
        public String descriptor = "";

        /** The accessed field, or null if the instruction accesses none. */
        public @Nullable Field field;
    }

    /** @param owner the class through which an instruction refers to the field */
    public record Field(String owner, String name, Type type, boolean isStatic) {}

    /** A local variable that is in scope from one position up to, but excluding, another. */
    public record Variable(String name, Type type, int slot, int from, int to) {}

    /** The labels of an exception handler and of the start of its range. */
    public record Handler(Label start, Label handler) {}

    public final String name;
    public final List<Instruction> instructions = new ArrayList<>();
    public final List<Variable> variables = new ArrayList<>();
    public final List<Handler> handlers = new ArrayList<>();
    public int locals;

    private final Map<Label, Integer> positions = new HashMap<>();

    private MethodCode(String name) {
        this.name = name;
    }

    public int positionOf(Label label) {
        return Objects.requireNonNull(positions.get(label));
    }

    /** Returns the position of a constructor's call of {@code super} or {@code this}, or −1 if the method has none. */
    public int superCall() {
        int underConstruction = 0;
        for (int at = 0; name.equals("<init>") && at < instructions.size(); at++) {
            if (instructions.get(at).opcode == Opcodes.NEW) {
                underConstruction++;
            } else if (instructions.get(at).name.equals("<init>") && underConstruction-- == 0) {
                return at;
            }
        }
        return -1;
    }

    /** Returns the methods of a class by their names and descriptors. */
    public static Map<String, MethodCode> of(byte[] file) {
        Map<String, MethodCode> methods = new LinkedHashMap<>();
        int[] offset = {0};
        ClassReader reader = new ClassReader(file) {
            @Override
            protected void readBytecodeInstructionOffset(int next) {
                offset[0] = next;
            }
        };
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String method,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] thrown) {
                        MethodCode code = new MethodCode(method);
                        methods.put(method + descriptor, code);
                        return code.new Reader(offset);
                    }
                },
                ClassReader.EXPAND_FRAMES);
        return methods;
    }

    private final class Reader extends InstructionVisitor {
        private final int[] offset;

        /** The instruction that is being read. */
        private Instruction next = new Instruction();

        Reader(int[] offset) {
            super(null);
            this.offset = offset;
        }

        @Override
        void before(int opcode) {
            Instruction complete = next;
            complete.opcode = opcode;
            complete.offset = offset[0];
            instructions.add(complete);
            next = new Instruction();
            next.line = complete.line;
        }

        @Override
        public void visitLabel(Label label) {
            positions.put(label, instructions.size());
        }

        @Override
        public void visitLineNumber(int line, Label start) {
            next.line = line;
            next.beginsLine = true;
        }

        @Override
        public void visitFrame(int type, int localCount, Object[] types, int stackCount, Object[] stack) {
            List<Object> slots = new ArrayList<>();
            for (Object local : Arrays.copyOf(types, localCount)) {
                slots.add(local);
                if (local.equals(Opcodes.LONG) || local.equals(Opcodes.DOUBLE)) {
                    slots.add(local);
                }
            }
            next.frame = slots;
        }

        @Override
        public void visitVarInsn(int opcode, int slot) {
            next.read = opcode < Opcodes.ISTORE ? slot : -1;
            next.written = opcode >= Opcodes.ISTORE ? slot : -1;
            before(opcode);
        }

        @Override
        public void visitIincInsn(int slot, int increment) {
            next.written = slot;
            before(Opcodes.IINC);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            next.target = label;
            before(opcode);
        }

        @Override
        public void visitMethodInsn(int opcode, String type, String method, String descriptor, boolean isInterface) {
            next.owner = type;
            next.name = method;
            next.descriptor = descriptor;
            before(opcode);
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String field, String descriptor) {
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            next.field = new Field(type, field, Type.getType(descriptor), isStatic);
            before(opcode);
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            handlers.add(new Handler(start, handler));
        }

        @Override
        public void visitLocalVariable(
                String variable, String descriptor, @Nullable String signature, Label start, Label end, int slot) {
            variables.add(new Variable(
                    variable,
                    Type.getType(descriptor),
                    slot,
                    positions.getOrDefault(start, 0),
                    positions.getOrDefault(end, 0)));
        }

        @Override
        public void visitMaxs(int stack, int count) {
            locals = count;
        }
    }
}
