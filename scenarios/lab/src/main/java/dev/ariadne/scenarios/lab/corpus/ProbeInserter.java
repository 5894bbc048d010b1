package dev.ariadne.scenarios.lab.corpus;

import dev.ariadne.scenarios.oracle.Feature;
import dev.ariadne.sim.loading.OutcomeCounters;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Makes a method call {@link OutcomeCounters} at its entry, at each comparison, and at each case of a switch and each exception handler. */
final class ProbeInserter extends MethodVisitor {
    private static final String PROBES = Type.getInternalName(OutcomeCounters.class);
    private static final int LONG_OUTCOMES = 5;

    private final String method;
    private final boolean isInitializer;
    private final List<Feature> counters;
    private final int firstCounter;
    private final Set<Label> casesAndHandlers = new HashSet<>();

    /** Whether the last label needs a probe, which must follow the label's frame. */
    private boolean isProbeDue;

    /** Whether the next jump uses the result of a comparison of longs, which already has a probe. */
    private boolean followsLongComparison;

    /**
     * @param method names the method, and is the family of its features
     * @param counters receives the feature of each new counter, at the counter's number
     */
    ProbeInserter(MethodVisitor next, String method, boolean isInitializer, List<Feature> counters) {
        super(Opcodes.ASM9, next);
        this.method = method;
        this.isInitializer = isInitializer;
        this.counters = counters;
        firstCounter = counters.size();
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (isInitializer) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, PROBES, "enterInitializer", "()V", false);
        }
        probe("reach", "(I)V", 1);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.LCMP) {
            probe("compare", "(JJI)I", LONG_OUTCOMES);
            followsLongComparison = true;
            return;
        }
        if (opcode == Opcodes.RETURN && isInitializer) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, PROBES, "leaveInitializer", "()V", false);
        }
        super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (owner.equals("java/lang/Math")
                && descriptor.equals("(JJ)J")
                && (name.equals("min") || name.equals("max"))) {
            probe(name, "(JJI)J", LONG_OUTCOMES);
        } else {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        if (followsLongComparison) {
            followsLongComparison = false;
        } else if (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE) {
            super.visitInsn(Opcodes.DUP);
            super.visitInsn(Opcodes.ICONST_0);
            probe("compare", "(III)V", 3);
        } else if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ICMPLE) {
            super.visitInsn(Opcodes.DUP2);
            probe("compare", "(III)V", 3);
        } else if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
            super.visitInsn(Opcodes.DUP2);
            probeReferences();
        } else if (opcode == Opcodes.IFNULL || opcode == Opcodes.IFNONNULL) {
            super.visitInsn(Opcodes.DUP);
            super.visitInsn(Opcodes.ACONST_NULL);
            probeReferences();
        }
        super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
        casesAndHandlers.add(handler);
        super.visitTryCatchBlock(start, end, handler, type);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... cases) {
        casesAndHandlers.addAll(List.of(cases));
        super.visitTableSwitchInsn(min, max, otherwise, cases);
    }

    @Override
    public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] cases) {
        casesAndHandlers.addAll(List.of(cases));
        super.visitLookupSwitchInsn(otherwise, keys, cases);
    }

    @Override
    public void visitLabel(Label label) {
        isProbeDue = casesAndHandlers.contains(label);
        super.visitLabel(label);
    }

    @Override
    public void visitFrame(int type, int localCount, Object[] locals, int stackCount, Object[] stack) {
        super.visitFrame(type, localCount, locals, stackCount, stack);
        if (isProbeDue) {
            isProbeDue = false;
            probe("reach", "(I)V", 1);
        }
    }

    private void probeReferences() {
        probe("compare", "(Ljava/lang/Object;Ljava/lang/Object;I)V", 2);
    }

    private void probe(String name, String descriptor, int outcomes) {
        super.visitLdcInsn(counters.size());
        super.visitMethodInsn(Opcodes.INVOKESTATIC, PROBES, name, descriptor, false);
        for (int i = 0; i < outcomes; i++) {
            counters.add(new Feature(method, "outcome " + (counters.size() - firstCounter)));
        }
    }
}
