package dev.ariadne.sim.agent.bytecode;

import dev.ariadne.sim.agent.bytecode.Callees.Call;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** The {@linkplain Statement statements} of one method, with the control flow between them. A position is an index in their list. */
public final class MethodFlow {
    public final List<Statement> statements = new ArrayList<>();

    /** The number of slots for the receiver and the parameters. */
    public final int parameterSlots;

    public int locals;

    /** The target of each backward jump, in the order of the code. */
    final List<Integer> heads = new ArrayList<>();

    private MethodFlow(int access, String descriptor) {
        parameterSlots =
                (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - ((access & Opcodes.ACC_STATIC) == 0 ? 0 : 1);
    }

    /** Returns the methods of a class by their names and descriptors. */
    public static Map<String, MethodFlow> of(byte[] file) {
        Map<String, MethodFlow> methods = new LinkedHashMap<>();
        new ClassReader(file)
                .accept(
                        new ClassVisitor(Opcodes.ASM9) {
                            @Override
                            public MethodVisitor visitMethod(
                                    int access,
                                    String method,
                                    String descriptor,
                                    @Nullable String signature,
                                    String @Nullable [] thrown) {
                                MethodFlow flow = new MethodFlow(access, descriptor);
                                methods.put(method + descriptor, flow);
                                return flow.new Reader((access & Opcodes.ACC_NATIVE) != 0);
                            }
                        },
                        ClassReader.SKIP_DEBUG | ClassReader.EXPAND_FRAMES);
        return methods;
    }

    private record Jump(Statement from, Label to) {}

    private record Handler(Label start, Label end, Label handler) {}

    private final class Reader extends InstructionVisitor {
        private final Map<Label, Integer> positions = new HashMap<>();
        private final List<Label> pendingLabels = new ArrayList<>();
        private final List<Jump> jumps = new ArrayList<>();
        private final List<Handler> handlers = new ArrayList<>();
        private Statement current = new Statement();

        /** The slots on the operand stack. */
        private int depth;

        private boolean fallsThrough;

        Reader(boolean isNative) {
            super(null);
            if (isNative) {
                current.hasUnknownCall = true;
                statements.add(current);
            }
        }

        @Override
        void before(int opcode) {
            // A handler begins with its exception on the stack.
            boolean beginsHandler = !pendingLabels.isEmpty()
                    && handlers.stream().anyMatch(each -> pendingLabels.contains(each.handler));
            if (depth <= 0 || beginsHandler) {
                current.successors.set(statements.size(), fallsThrough);
                current = new Statement();
                statements.add(current);
                depth = Math.max(0, depth);
            }
            pendingLabels.forEach(label -> positions.put(label, statements.size() - 1));
            pendingLabels.clear();
            depth += StackEffects.of(opcode);
            boolean leaves = (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) || opcode == Opcodes.ATHROW;
            boolean switches = opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH;
            fallsThrough = !leaves && !switches && opcode != Opcodes.GOTO;
            depth = leaves ? 0 : depth;
            current.transfersControl |= leaves;
            current.hasCheckedOperands |= Callees.elementOf(opcode) != null
                    || (opcode >= Opcodes.IDIV && opcode <= Opcodes.LDIV)
                    || (opcode >= Opcodes.IREM && opcode <= Opcodes.LREM)
                    || opcode == Opcodes.NEWARRAY
                    || opcode == Opcodes.ANEWARRAY
                    || opcode == Opcodes.MULTIANEWARRAY
                    || opcode == Opcodes.CHECKCAST
                    || opcode == Opcodes.MONITORENTER;
        }

        @Override
        public void visitLabel(Label label) {
            pendingLabels.add(label);
        }

        @Override
        public void visitFrame(int type, int localCount, Object[] types, int stackCount, Object[] stack) {
            depth = 0;
            for (int i = 0; i < stackCount; i++) {
                depth += stack[i].equals(Opcodes.LONG) || stack[i].equals(Opcodes.DOUBLE) ? 2 : 1;
            }
        }

        @Override
        public void visitVarInsn(int opcode, int slot) {
            before(opcode);
            (opcode < Opcodes.ISTORE ? current.readLocals : current.writtenLocals).set(slot);
            current.readsPrimitiveLocal |= opcode < Opcodes.ALOAD;
        }

        @Override
        public void visitIincInsn(int slot, int increment) {
            before(Opcodes.IINC);
            current.readLocals.set(slot);
            current.writtenLocals.set(slot);
        }

        @Override
        public void visitLdcInsn(Object value) {
            before(Opcodes.LDC);
            int size = value instanceof Long || value instanceof Double ? 2 : 1;
            depth += value instanceof ConstantDynamic constant ? constant.getSize() : size;
        }

        @Override
        public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
            before(Opcodes.MULTIANEWARRAY);
            depth += 1 - dimensions;
        }

        @Override
        public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
            before(opcode);
            boolean isStatic = opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC;
            int size = Type.getType(descriptor).getSize();
            depth += (Callees.isStore(opcode) ? -size : size) - (isStatic ? 0 : 1);
            if (Callees.isStore(opcode)) {
                current.writtenFields.add(name);
            } else if (!JacocoProbes.isAdded(name)) {
                current.readFields.add(new Statement.Field(type, name, descriptor, isStatic));
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
            before(opcode);
            depth += StackEffects.ofCall(descriptor, opcode != Opcodes.INVOKESTATIC);
            if (!JacocoProbes.isAdded(name)) {
                current.calls.add(new Call(type.startsWith("[") ? "java/lang/Object" : type, name + descriptor));
            }
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            before(Opcodes.INVOKEDYNAMIC);
            depth += StackEffects.ofCall(descriptor, /* hasReceiver= */ false);
            current.hasUnknownCall |= !bootstrap.getOwner().startsWith("java/");
            for (Object argument : arguments) {
                if (argument instanceof Handle handle && handle.getTag() == Opcodes.H_GETFIELD) { // of a record
                    current.readFields.add(
                            new Statement.Field(handle.getOwner(), handle.getName(), handle.getDesc(), false));
                } else if (argument instanceof Handle handle && handle.getTag() >= Opcodes.H_INVOKEVIRTUAL) {
                    current.lambdas.add(new Statement.Lambda(
                            Type.getReturnType(descriptor).getInternalName(),
                            Type.getArgumentCount(descriptor),
                            new Call(handle.getOwner(), handle.getName() + handle.getDesc())));
                }
            }
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            before(opcode);
            if (positions.containsKey(label)) {
                heads.add(positionOf(label));
            }
            jumpTo(label);
        }

        @Override
        public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
            visitLookupSwitchInsn(otherwise, new int[0], cases);
        }

        @Override
        public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
            before(Opcodes.LOOKUPSWITCH);
            jumpTo(otherwise);
            for (Label label : cases) {
                jumpTo(label);
            }
        }

        private void jumpTo(Label label) {
            current.transfersControl = true;
            jumps.add(new Jump(current, label));
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
            handlers.add(new Handler(start, end, handler));
        }

        @Override
        public void visitMaxs(int stack, int count) {
            locals = count;
            pendingLabels.forEach(label -> positions.put(label, statements.size() - 1));
            for (Jump jump : jumps) {
                // A conditional expression jumps within its statement.
                if (statements.get(positionOf(jump.to)) != jump.from || heads.contains(positionOf(jump.to))) {
                    jump.from.successors.set(positionOf(jump.to));
                }
            }
            for (Handler each : handlers) {
                statements
                        .subList(positionOf(each.start), positionOf(each.end) + 1)
                        .forEach(statement -> statement.handlers.set(positionOf(each.handler)));
            }
        }

        private int positionOf(Label label) {
            return Objects.requireNonNull(positions.get(label));
        }
    }
}
