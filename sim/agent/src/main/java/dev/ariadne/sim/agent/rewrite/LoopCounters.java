package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.bytecode.Loops;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.thread.LoopHooks;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Makes the {@link Loops} of one method count their iterations and report them to the scheduler, which then lets simulated time pass. The counters
 * are extra locals: one for the bounded loops, and one for the open loops if there are any.
 */
final class LoopCounters {
    static final int COUNTERS_MAX = 2;

    private final MethodVisitor out;
    private final Loops loops;
    private final int counters;
    private final boolean isUserCode;
    private final Set<Label> passed = new HashSet<>();

    /** The code that counts an iteration and then jumps to a loop head, by that head. It follows the method's own code. */
    private final Map<Label, Detour> detours = new LinkedHashMap<>();

    private int backwardJumps;

    private static final class Detour {
        final Label start = new Label();

        /** A {@code continue} can precede the step of the index, so the last jump to a head decides. */
        boolean isOpen;

        String hookIfOpen = "LoopHooks.open";
    }

    LoopCounters(MethodVisitor out, Loops loops, boolean isUserCode) {
        this.isUserCode = isUserCode;
        this.out = out;
        this.loops = loops;
        counters = loops.open().isEmpty() ? 1 : COUNTERS_MAX;
    }

    void initialize() {
        for (int i = 0; i < counters; i++) {
            out.visitInsn(Opcodes.ICONST_0);
            out.visitVarInsn(Opcodes.ISTORE, loops.locals() + i);
        }
    }

    /** Appends the counters to the locals of a stack map frame. */
    void declareIn(List<Object> locals) {
        int slots = locals.stream()
                .mapToInt(local -> local.equals(Opcodes.LONG) || local.equals(Opcodes.DOUBLE) ? 2 : 1)
                .sum();
        locals.addAll(Collections.nCopies(loops.locals() - slots, Opcodes.TOP));
        locals.addAll(Collections.nCopies(counters, Opcodes.INTEGER));
    }

    void passes(Label label) {
        passed.add(label);
    }

    /** Returns the label that a jump must use instead of its own target. */
    Label redirect(Label target) {
        if (!passed.contains(target)) {
            return target;
        }
        Detour detour = detours.computeIfAbsent(target, any -> new Detour());
        detour.hookIfOpen = hookOf(backwardJumps);
        detour.isOpen = loops.open().get(backwardJumps++);
        return detour.start;
    }

    private String hookOf(int jump) {
        if (isUserCode && loops.onFlags().get(jump)) {
            return "LoopHooks.onFlag";
        }
        return isUserCode && loops.withCallbacks().get(jump) ? "LoopHooks.withCallbacks" : "LoopHooks.open";
    }

    /** @param frameOf emits the stack map frame of a label again */
    void emitDetours(Consumer<Label> frameOf) {
        detours.forEach((head, detour) -> {
            int counter = loops.locals() + (detour.isOpen ? 1 : 0);
            out.visitLabel(detour.start);
            frameOf.accept(head);
            out.visitIincInsn(counter, 1);
            out.visitVarInsn(Opcodes.ILOAD, counter);
            out.visitLdcInsn((detour.isOpen ? LoopHooks.OPEN_ITERATIONS : LoopHooks.ITERATIONS) - 1);
            out.visitInsn(Opcodes.IAND);
            out.visitJumpInsn(Opcodes.IFNE, head);
            if (detour.isOpen) {
                out.visitVarInsn(Opcodes.ILOAD, counter);
                Rules.hook(detour.hookIfOpen).emitCall(out, "(I)V");
            } else {
                Rules.hook("ThreadHooks.turns").emitCall(out, "()V");
            }
            out.visitJumpInsn(Opcodes.GOTO, head);
        });
    }
}
