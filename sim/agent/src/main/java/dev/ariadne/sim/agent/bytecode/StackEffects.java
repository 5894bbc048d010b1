package dev.ariadne.sim.agent.bytecode;

import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Computes by how many slots an instruction changes the size of the operand stack. */
final class StackEffects {
    private StackEffects() {}

    static int ofCall(String descriptor, boolean hasReceiver) {
        int sizes = Type.getArgumentsAndReturnSizes(descriptor);
        return (sizes & 3) - (sizes >> 2) + (hasReceiver ? 0 : 1);
    }

    /** Returns 0 if the effect depends on an operand, as that of a field access does. */
    static int of(int opcode) {
        if (opcode >= Opcodes.ILOAD && opcode <= Opcodes.ALOAD) {
            return sizeOf(opcode - Opcodes.ILOAD);
        } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
            return sizeOf(opcode - Opcodes.IALOAD) - 2;
        } else if (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
            return -sizeOf(opcode - Opcodes.ISTORE);
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            return -sizeOf(opcode - Opcodes.IASTORE) - 2;
        } else if ((opcode >= Opcodes.IADD && opcode <= Opcodes.DREM)
                || (opcode >= Opcodes.IAND && opcode <= Opcodes.LXOR)) {
            return -sizeOf(opcode % 2);
        } else if ((opcode >= Opcodes.ISHL && opcode <= Opcodes.LUSHR)
                || (opcode >= Opcodes.IFEQ && opcode <= Opcodes.IFLE)) {
            return -1;
        } else if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE) {
            return -2;
        }
        return switch (opcode) {
            case Opcodes.LCONST_0, Opcodes.LCONST_1, Opcodes.DCONST_0, Opcodes.DCONST_1 -> 2;
            case Opcodes.DUP2, Opcodes.DUP2_X1, Opcodes.DUP2_X2 -> 2;
            case Opcodes.DUP, Opcodes.DUP_X1, Opcodes.DUP_X2, Opcodes.NEW -> 1;
            case Opcodes.I2L, Opcodes.I2D, Opcodes.F2L, Opcodes.F2D -> 1;
            case Opcodes.L2I, Opcodes.L2F, Opcodes.D2I, Opcodes.D2F, Opcodes.FCMPL, Opcodes.FCMPG -> -1;
            case Opcodes.POP, Opcodes.MONITORENTER, Opcodes.MONITOREXIT -> -1;
            case Opcodes.IFNULL, Opcodes.IFNONNULL, Opcodes.LOOKUPSWITCH -> -1;
            case Opcodes.POP2 -> -2;
            case Opcodes.LCMP, Opcodes.DCMPL, Opcodes.DCMPG -> -3;
            default -> opcode >= Opcodes.ACONST_NULL && opcode <= Opcodes.SIPUSH ? 1 : 0;
        };
    }

    /** The opcodes of one operation are in the order int, long, float, double, and then the other types. */
    private static int sizeOf(int type) {
        return type == 1 || type == 3 ? 2 : 1;
    }
}
