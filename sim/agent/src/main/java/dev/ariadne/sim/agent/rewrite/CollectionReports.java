package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.rules.Rules;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Reports each collection that a method stores in a field, and the limit in a comparison such as {@code errors.size() > limit}. The size must be the
 * left operand, which excludes the conditions of most loops.
 */
final class CollectionReports {
    private static final String[] COLLECTION_ENDINGS = {
        "List;", "Set;", "Map;", "Queue;", "Deque;", "Collection;", "Vector;", "Hashtable;"
    };

    /** The field that the method has just read, and the field whose size it has just read. */
    private @Nullable String read;

    private @Nullable String measured;

    /** The number of values above that size on the operand stack. */
    private int depth;

    /** Must be called before each instruction of a method, and before the other methods of this class. */
    void before(int opcode, MethodVisitor out, SourceLine line) {
        if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ICMPLE && measured != null && depth == 1) {
            out.visitInsn(Opcodes.DUP);
            out.visitLdcInsn(measured);
            SwitchPoints.push(out, line.index());
            Rules.hook("CollectionFields.comparesSize").emitCall(out, "(ILjava/lang/String;I)V");
        }
        boolean isCall = opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEINTERFACE;
        if ((opcode >= Opcodes.ICONST_0 && opcode <= Opcodes.ALOAD)
                || opcode == Opcodes.GETSTATIC
                || opcode == Opcodes.INVOKESTATIC) {
            depth++;
        } else if ((opcode == Opcodes.IADD || opcode == Opcodes.ISUB) && depth > 0) {
            depth--;
        } else if (!isCall && opcode != Opcodes.GETFIELD) {
            measured = null;
        }
        read = isCall ? read : null;
    }

    void accessesField(int opcode, String type, String field, String descriptor, MethodVisitor out, SourceLine line) {
        if (!isCollection(descriptor)) {
            return;
        }
        String name = type.replace('/', '.') + "." + field;
        if (opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC) {
            read = name;
            measured = null; // the size of another collection is not a limit
        } else {
            out.visitInsn(Opcodes.DUP);
            out.visitLdcInsn(name);
            SwitchPoints.push(out, line.index());
            Rules.hook("CollectionFields.stores").emitCall(out, "(Ljava/lang/Object;Ljava/lang/String;I)V");
        }
    }

    void calls(String method, String descriptor) {
        if (method.equals("size") && descriptor.equals("()I")) {
            measured = read;
            depth = 0;
        } else if (!descriptor.startsWith("()")) {
            measured = null; // the call may have consumed the size, whereas a getter can supply the limit
        }
        read = null;
    }

    private static boolean isCollection(String descriptor) {
        for (String ending : COLLECTION_ENDINGS) {
            if (descriptor.endsWith(ending)) {
                return descriptor.startsWith("Ljava/util/");
            }
        }
        return false;
    }
}
