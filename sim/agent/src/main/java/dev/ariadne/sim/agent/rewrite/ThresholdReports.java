package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.rules.Rules;
import java.util.Set;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Reports the operands of comparisons such as {@code entries.size() > 2000} and {@code ++count >= limit}. The left operand must come from a field or a
 * method, and the right one from a constant or a field. That excludes the conditions of most loops, whose reports would be expensive.
 */
final class ThresholdReports {
    private static final Set<Integer> COUNTERS = Set.of(
            Opcodes.GETFIELD,
            Opcodes.GETSTATIC,
            Opcodes.PUTFIELD,
            Opcodes.PUTSTATIC,
            Opcodes.INVOKEVIRTUAL,
            Opcodes.INVOKEINTERFACE);
    private static final Set<Integer> LIMITS =
            Set.of(Opcodes.BIPUSH, Opcodes.SIPUSH, Opcodes.LDC, Opcodes.GETFIELD, Opcodes.GETSTATIC);

    /** The last two opcodes, apart from those that only load an object or widen a number. */
    private int left = Opcodes.NOP;

    private int right = Opcodes.NOP;

    /** Must be called before each instruction of a method. */
    void before(int opcode, MethodVisitor out, SourceLine line) {
        if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ICMPLE && hasThreshold()) {
            out.visitInsn(Opcodes.DUP2);
            SwitchPoints.push(out, line.index());
            Rules.hook("TraceHooks.comparesInts").emitCall(out, "(III)V");
        } else if (opcode == Opcodes.LCMP && hasThreshold()) {
            out.visitInsn(Opcodes.DUP2_X2); // limit, value, limit
            SwitchPoints.push(out, line.index());
            Rules.hook("TraceHooks.comparesLongs").emitCall(out, "(JJI)J"); // limit, value
            out.visitInsn(Opcodes.DUP2_X2);
            out.visitInsn(Opcodes.POP2); // value, limit
        }
        if (opcode != Opcodes.ALOAD && opcode != Opcodes.I2L) {
            left = right;
            right = opcode;
        }
    }

    private boolean hasThreshold() {
        return COUNTERS.contains(left) && LIMITS.contains(right);
    }
}
