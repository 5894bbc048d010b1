package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.agent.rules.Rules;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Reports each collection that a method stores in a field, and the limit in a comparison such as {@code errors.size() > limit}. The size must be the
 * left operand, which excludes the conditions of most loops. If the comparison evidently guards only a log message, a second report withdraws its limit.
 */
final class CollectionReports {
    private static final String[] COLLECTION_ENDINGS = {
        "List;", "Set;", "Map;", "Queue;", "Deque;", "Collection;", "Vector;", "Hashtable;"
    };

    /** The patterns of calls match the name of the class, a dot and the name of the method. */
    private static final Pattern LOGGING = Pattern.compile(
            ".*(Logger|/Log)\\.(log|trace|debug|fine|info|warn|warning|error|severe)|java/io/PrintStream\\.print.*");

    private static final Pattern FORMATTING = Pattern.compile(
            "java/lang/(String(Builder)?\\..*|\\w+\\.valueOf)|java/util/.*\\.size|.*\\.get(Logger|Global)");

    /** The field that the method has just read, and the field whose size it has just read. */
    private @Nullable String read;

    private @Nullable String measured;

    /** The number of values above that size on the operand stack. */
    private int depth;

    /** The branch after the latest comparison, as long as it can have no other effect than a log message. */
    private @Nullable Branch branch;

    private static final class Branch {
        final String field;
        final SourceLine comparison;

        @Nullable
        Label end;

        boolean logs;
        boolean hasEnded;

        Branch(String field, SourceLine comparison) {
            this.field = field;
            this.comparison = comparison;
        }
    }

    /** Must be called before each instruction of a method, and before the other methods of this class. */
    void before(int opcode, MethodVisitor out, SourceLine line) {
        if (branch != null && branch.hasEnded && branch.logs) {
            out.visitLdcInsn(branch.field);
            SwitchPoints.push(out, branch.comparison.index());
            Rules.hook("CollectionFields.onlyLogs").emitCall(out, "(Ljava/lang/String;I)V");
        }
        if (branch != null && (branch.hasEnded || mayEnforceLimit(opcode))) {
            branch = null;
        }
        if (opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ICMPLE && measured != null && depth == 1) {
            out.visitInsn(Opcodes.DUP);
            out.visitLdcInsn(measured);
            SwitchPoints.push(out, line.index());
            Rules.hook("CollectionFields.comparesSize").emitCall(out, "(ILjava/lang/String;I)V");
            branch = new Branch(measured, line);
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

    /** Returns whether an instruction leaves the branch or assigns a variable. A call with variable arguments uses {@code AASTORE}. */
    private static boolean mayEnforceLimit(int opcode) {
        return (opcode >= Opcodes.ISTORE && opcode <= Opcodes.SASTORE && opcode != Opcodes.AASTORE)
                || (opcode >= Opcodes.IFEQ && opcode <= Opcodes.RETURN)
                || switch (opcode) {
                    case Opcodes.IINC, Opcodes.PUTFIELD, Opcodes.PUTSTATIC, Opcodes.ATHROW -> true;
                    default -> false;
                };
    }

    void jumpsTo(Label label) {
        if (branch != null && branch.end == null) {
            branch.end = label;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    void reaches(Label label) {
        if (branch != null && branch.end == label) {
            branch.hasEnded = true;
        }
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

    void calls(String type, String method, String descriptor) {
        if (branch != null
                && descriptor.contains("Ljava/lang/")
                && LOGGING.matcher(type + "." + method).matches()) {
            branch.logs = true;
        } else if (branch != null && !FORMATTING.matcher(type + "." + method).matches()) {
            branch = null;
        }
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
