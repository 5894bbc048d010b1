package dev.ariadne.sim.agent.bytecode;

import dev.ariadne.sim.agent.bytecode.Callees.Call;
import dev.ariadne.sim.library.JacocoProbes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the {@linkplain Loops flag loops} of one method. A variable is the number of a local, the name of a field, or a type of array elements. */
final class FlagLoops extends MethodVisitor {
    /**
     * A write, a call, a branch or the end of the method.
     *
     * @param target null unless the step jumps
     * @param tested the variables and the calls that the step's condition reads
     * @param written a variable or a call
     */
    private record Step(
            int opcode,
            @Nullable Label target,
            Set<Object> tested,
            @Nullable Object written) {}

    private enum Kind {
        FLAG_LOOP,
        /** A flag loop, unless one of its callbacks ends it. */
        WITH_CALLBACKS,
        OTHER,
    }

    private final List<Step> steps = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();

    /** The positions of the backward jumps. */
    private final List<Integer> backwardJumps = new ArrayList<>();

    private final Set<Object> loaded = new HashSet<>();

    /** Whether the next assignment may be a part of a condition. A compiler copies the value of such an assignment. */
    private boolean isInExpression;

    /** Whether the method has JaCoCo's probes, which store into an array of Booleans in every loop. */
    private boolean hasProbes;

    private final Callees callees;

    FlagLoops(Callees callees) {
        super(Opcodes.ASM9);
        this.callees = callees;
    }

    /** Returns the loops of the method, which must have been visited. */
    Loops classify(int locals, BitSet open) {
        Loops loops = new Loops(locals, open, new BitSet(), new BitSet());
        for (int jump = open.nextSetBit(0); jump >= 0; jump = open.nextSetBit(jump + 1)) {
            int end = backwardJumps.get(jump);
            Kind kind = kindOf(positionOf(steps.get(end).target), end);
            loops.onFlags().set(jump, kind == Kind.FLAG_LOOP);
            loops.withCallbacks().set(jump, kind == Kind.WITH_CALLBACKS);
        }
        return loops;
    }

    private int positionOf(@Nullable Label label) {
        return positions.getOrDefault(label, Integer.MAX_VALUE);
    }

    private Kind kindOf(int start, int end) {
        Set<Object> tested = new HashSet<>();
        Set<@Nullable Object> written = new HashSet<>();
        Set<Object> beforeExit = new HashSet<>();
        int exits = 0;
        for (int at = start; at <= end; at++) {
            Step step = steps.get(at);
            int target = positionOf(step.target);
            tested.addAll(step.tested);
            written.add(step.written);
            if (leavesMethod(step.opcode)
                    || (step.target != null && (target < start || target > end))
                    || (at == end && step.opcode != Opcodes.GOTO)) {
                exits++;
                beforeExit.addAll(tested);
            }
        }
        tested.removeIf(Call.class::isInstance);
        return exits <= 1 && Collections.disjoint(tested, written) ? kindByCalls(beforeExit, written) : Kind.OTHER;
    }

    /** A call ends the loop if it is in the condition and may change its own result, or if it changes a variable of the condition. */
    private Kind kindByCalls(Set<Object> condition, Set<@Nullable Object> written) {
        Set<Object> read = new HashSet<>();
        boolean callsBack = false;
        for (Object each : condition) {
            if (each instanceof Call call) {
                Callees.Effects effects = callees.inCondition(call);
                if (!effects.isGetter() || (callsBack && effects.callsBack)) {
                    return Kind.OTHER;
                }
                callsBack |= effects.callsBack;
                read.addAll(effects.read);
            } else {
                read.add(each);
            }
        }
        for (Object each : read.isEmpty() ? Set.of() : written) {
            if (each instanceof Call call) {
                Callees.Effects effects = callees.inBody(call);
                if (!Collections.disjoint(read, effects.written)) {
                    return Kind.OTHER;
                }
                callsBack |= effects.callsBack;
            } else if (read.contains(each)) {
                return Kind.OTHER;
            }
        }
        return callsBack ? Kind.WITH_CALLBACKS : Kind.FLAG_LOOP;
    }

    private static boolean leavesMethod(int opcode) {
        return (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) || opcode == Opcodes.ATHROW;
    }

    private void write(int opcode, Object variable) {
        steps.add(new Step(opcode, null, Set.of(), variable));
        if (isInExpression) {
            loaded.add(variable);
        } else if (opcode != Opcodes.IINC) {
            loaded.clear();
        }
        isInExpression = false;
    }

    @Override
    public void visitLabel(Label label) {
        positions.put(label, steps.size());
        loaded.clear();
    }

    @Override
    public void visitVarInsn(int opcode, int slot) {
        if (opcode >= Opcodes.ISTORE) {
            write(opcode, slot);
        } else {
            loaded.add(slot);
        }
    }

    @Override
    public void visitIincInsn(int slot, int increment) {
        write(Opcodes.IINC, slot);
    }

    @Override
    public void visitInsn(int opcode) {
        isInExpression |= opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2;
        String element = Callees.elementOf(opcode);
        if (leavesMethod(opcode)) {
            steps.add(new Step(opcode, null, Set.of(), null));
            loaded.clear();
        } else if (opcode == Opcodes.POP || opcode == Opcodes.POP2) {
            loaded.clear();
        } else if (hasProbes && opcode == Opcodes.BASTORE) {
            loaded.clear();
        } else if (element != null && Callees.isStore(opcode)) {
            write(opcode, element);
        } else if (element != null) {
            loaded.add(element);
            isInExpression = false; // an increment copies its array and its index
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String type, String name, String descriptor, boolean isInterface) {
        hasProbes |= JacocoProbes.isAdded(name);
        Call call = new Call(type, name + descriptor);
        steps.add(new Step(opcode, null, Set.of(), call));
        if (!descriptor.endsWith(")V")) {
            loaded.add(call);
        } else if (!name.equals("<init>")) {
            loaded.clear();
        }
    }

    @Override
    public void visitLdcInsn(Object value) {
        hasProbes |= value instanceof ConstantDynamic constant && JacocoProbes.isAdded(constant.getName());
    }

    @Override
    public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
        if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
            loaded.add(name);
            isInExpression = false; // an increment copies its object
        } else {
            write(opcode, name);
        }
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        if (positions.containsKey(label)) {
            backwardJumps.add(steps.size());
        }
        branch(opcode, label);
        loaded.clear();
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
        visitLookupSwitchInsn(otherwise, new int[0], cases);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
        for (Label label : cases) {
            branch(Opcodes.LOOKUPSWITCH, label);
        }
        branch(Opcodes.LOOKUPSWITCH, otherwise);
        loaded.clear();
    }

    private void branch(int opcode, Label target) {
        steps.add(new Step(opcode, target, opcode == Opcodes.GOTO ? Set.of() : Set.copyOf(loaded), null));
    }
}
