package dev.ariadne.sim.agent.bytecode;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Finds the {@linkplain Loops flag loops} of one method. A variable is the number of a local, or the name of a field. */
final class FlagLoops extends MethodVisitor {
    /**
     * A write, a branch or the end of the method.
     *
     * @param target null unless the step jumps
     * @param tested the variables that the step's condition reads
     */
    private record Step(
            int opcode,
            @Nullable Label target,
            Set<Object> tested,
            @Nullable Object written) {}

    private final List<Step> steps = new ArrayList<>();
    private final Map<Label, Integer> positions = new HashMap<>();

    /** The positions of the backward jumps. */
    private final List<Integer> backwardJumps = new ArrayList<>();

    private final Set<Object> loaded = new HashSet<>();

    /** Whether the next assignment may be a part of a condition. A compiler copies the value of such an assignment. */
    private boolean isInExpression;

    FlagLoops() {
        super(Opcodes.ASM9);
    }

    /** Selects the backward jumps of the flag loops from those of the open loops. */
    BitSet amongOpen(BitSet open) {
        BitSet found = new BitSet();
        for (int jump = open.nextSetBit(0); jump >= 0; jump = open.nextSetBit(jump + 1)) {
            int end = backwardJumps.get(jump);
            found.set(jump, isFlagLoop(positionOf(steps.get(end).target), end));
        }
        return found;
    }

    private int positionOf(@Nullable Label label) {
        return positions.getOrDefault(label, Integer.MAX_VALUE);
    }

    private boolean isFlagLoop(int start, int end) {
        Set<Object> tested = new HashSet<>();
        Set<@Nullable Object> written = new HashSet<>();
        int exits = steps.get(end).opcode == Opcodes.GOTO ? 0 : 1;
        for (Step step : steps.subList(start, end + 1)) {
            int target = positionOf(step.target);
            exits += leavesMethod(step.opcode) || (step.target != null && (target < start || target > end)) ? 1 : 0;
            tested.addAll(step.tested);
            written.add(step.written);
        }
        return exits <= 1 && Collections.disjoint(tested, written);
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
        if (leavesMethod(opcode)) {
            steps.add(new Step(opcode, null, Set.of(), null));
            loaded.clear();
        }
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
