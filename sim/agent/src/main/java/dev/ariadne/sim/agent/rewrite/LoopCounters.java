package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.bytecode.Loops;
import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.thread.LoopHooks;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes the {@link Loops} of one method count their iterations and report them to the scheduler, which then lets simulated time pass. The counters
 * are extra locals: one for the bounded loops, and one for the open loops if there are any. On request, a loop also reports the locals that it uses.
 */
final class LoopCounters {
    static final int COUNTERS_MAX = 2;

    private static final Type OBJECT = Type.getType(Object.class);

    /** The types of a stack map frame. */
    private static final Map<Object, Type> PRIMITIVES = Map.of(
            Opcodes.INTEGER, Type.INT_TYPE,
            Opcodes.LONG, Type.LONG_TYPE,
            Opcodes.FLOAT, Type.FLOAT_TYPE,
            Opcodes.DOUBLE, Type.DOUBLE_TYPE);

    private final MethodVisitor out;
    private final Loops loops;
    private final int counters;
    private final boolean isUserCode;
    private final int methodHash;
    private final boolean reportsLocals;

    /** The positions of the labels so far. */
    private final Map<Label, Integer> passed = new HashMap<>();

    /** For each position, the slots that the code loads up to the next label, and its source line. */
    private final List<BitSet> loads = new ArrayList<>();

    private final List<Integer> lines = new ArrayList<>();

    /** The positions that lie before the end of a loop, and not before its head. Adjacent bits belong to loops that overlap or touch. */
    private final BitSet inLoops = new BitSet();

    /** The code that counts an iteration and then jumps to a loop head, by that head. It follows the method's own code. */
    private final Map<Label, Detour> detours = new LinkedHashMap<>();

    private int backwardJumps;

    private static final class Detour {
        final Label start = new Label();

        /** A {@code continue} can precede the step of the index, so the last jump to a head decides. */
        boolean isOpen;

        String hookIfOpen = "LoopHooks.open";

        /** The number of the first backward jump to the head. */
        final int jump;

        Detour(int jump) {
            this.jump = jump;
        }
    }

    /** @param method the name and descriptor */
    LoopCounters(MethodVisitor out, Loops loops, ProgramClass.Context context, String method) {
        isUserCode = context.reportsLines().test(method);
        reportsLocals = !context.leanMethods().contains(method);
        methodHash = (31 * method.hashCode() + loops.locals()) & Short.MAX_VALUE;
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
        passed.put(label, loads.size());
        loads.add(new BitSet());
        lines.add(lines.isEmpty() ? -1 : lines.get(lines.size() - 1));
    }

    /** Must follow the label at which the line begins. */
    void atLine(int line) {
        if (!lines.isEmpty()) {
            lines.set(lines.size() - 1, line);
        }
    }

    void uses(int slot) {
        if (!loads.isEmpty()) {
            loads.get(loads.size() - 1).set(slot);
        }
    }

    /** Returns the label that a jump must use instead of its own target. */
    Label redirect(Label target) {
        Integer head = passed.get(target);
        if (head == null) {
            return target;
        }
        inLoops.set(head, loads.size());
        Detour detour = detours.computeIfAbsent(target, any -> new Detour(backwardJumps));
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

    /** @param frameOf returns the stack map frame of a label, or null */
    void emitDetours(Function<Label, ProgramMethod.@Nullable Frame> frameOf, Consumer<Label> repeatFrame) {
        detours.forEach((head, detour) -> {
            int position = Objects.requireNonNull(passed.get(head));
            int counter = loops.locals() + (detour.isOpen ? 1 : 0);
            out.visitLabel(detour.start);
            if (lines.get(position) >= 0) {
                out.visitLineNumber(lines.get(position), detour.start); // a report shows where the thread spins
            }
            repeatFrame.accept(head);
            out.visitIincInsn(counter, 1);
            out.visitVarInsn(Opcodes.ILOAD, counter);
            out.visitIntInsn(
                    Opcodes.SIPUSH, (detour.isOpen ? LoopHooks.OPEN_ITERATIONS : LoopHooks.BOUNDED_ITERATIONS) - 1);
            out.visitInsn(Opcodes.IAND);
            out.visitJumpInsn(Opcodes.IFNE, head);
            out.visitVarInsn(Opcodes.ILOAD, counter);
            out.visitIntInsn(Opcodes.SIPUSH, methodHash);
            Rules.hook(detour.isOpen ? detour.hookIfOpen : "LoopHooks.bounded").emitCall(out, "(II)Z");
            ProgramMethod.Frame frame = frameOf.apply(head);
            if (reportsLocals && frame != null && frame.stack().isEmpty() && loops.locals() <= Short.MAX_VALUE) {
                out.visitJumpInsn(Opcodes.IFEQ, head);
                emitSample(detour, position, frame.locals());
            } else {
                out.visitInsn(Opcodes.POP);
            }
            out.visitJumpInsn(Opcodes.GOTO, head);
        });
    }

    private void emitSample(Detour detour, int position, List<Object> types) {
        BitSet used = new BitSet();
        loads.subList(inLoops.previousClearBit(position) + 1, inLoops.nextClearBit(position))
                .forEach(used::or);
        int slot = 0;
        for (Object declared : types) {
            Type type = declared instanceof String ? OBJECT : PRIMITIVES.get(declared);
            if (type != null && used.get(slot)) {
                out.visitVarInsn(type.getOpcode(Opcodes.ILOAD), slot);
                out.visitIntInsn(Opcodes.SIPUSH, slot);
                Rules.hook("LoopHooks.local").emitCall(out, "(" + type.getDescriptor() + "I)V");
            }
            slot += type == null ? 1 : type.getSize();
        }
        out.visitIntInsn(Opcodes.SIPUSH, detour.jump);
        out.visitIntInsn(Opcodes.SIPUSH, loops.locals());
        Rules.hook("LoopHooks.sampled").emitCall(out, "(II)V");
    }
}
