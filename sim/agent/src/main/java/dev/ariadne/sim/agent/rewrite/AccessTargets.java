package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.library.TestLibraries;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Emits the calls of {@code SiteHooks.uses}, which report the object that the next instruction accesses. Each call also passes a number for the
 * accessed part of the object, such as a field or an array element. The emitted code leaves the operand stack unchanged.
 */
final class AccessTargets {
    private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";
    private static final Set<String> MUTABLE_IN_JAVA_LANG =
            Set.of("java/lang/Thread", "java/lang/StringBuffer", VAR_HANDLE);

    /** The numbers of the named parts. The number 0 stands for the whole object. */
    private static final Map<String, Integer> PARTS = new HashMap<>(Map.of("", 0));

    private final MethodVisitor out;
    private final Hierarchy hierarchy;
    private final Operands operands;

    AccessTargets(MethodVisitor out, Hierarchy hierarchy, Operands operands) {
        this.out = out;
        this.hierarchy = hierarchy;
        this.operands = operands;
    }

    /** Returns whether calls on a type are accesses. Values such as strings and the objects of test libraries cannot explain a race. */
    static boolean isAccessedByCalls(String type) {
        return type.startsWith("java/lang/")
                ? MUTABLE_IN_JAVA_LANG.contains(type)
                : !type.startsWith("[") && !TestLibraries.isShared(type);
    }

    void field(int opcode, String type, String name, String descriptor) {
        if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
            out.visitInsn(Opcodes.ACONST_NULL);
            report(hierarchy.declaring(type, name).name + "." + name);
        } else {
            Type[] value = opcode == Opcodes.PUTFIELD ? new Type[] {Type.getType(descriptor)} : new Type[0];
            below(value, () -> reportTop(name));
        }
    }

    void element(int opcode) {
        // The index stays on the stack, because the message of a NullPointerException names the variable that it came
        // from.
        below(Operands.ofElement(opcode), () -> {
            out.visitInsn(Opcodes.DUP2);
            report();
        });
    }

    /** Reports the monitor of the object on top of the stack. */
    void monitor() {
        reportTop("<monitor>");
    }

    /**
     * A call on a class of the JDK accesses the whole receiver. The methods of a program's class report their own accesses, but those of a mock do
     * not. Calls of one such method therefore count as accesses to one part of the receiver.
     *
     * @param handle the name of the receiver, which identifies the field if the receiver is a handle for a field
     */
    void call(String type, String name, String descriptor, String handle) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        boolean isHandle = type.equals(VAR_HANDLE) || type.matches("java/util/concurrent/atomic/.*FieldUpdater");
        below(arguments, () -> {
            if (isHandle && arguments.length > 0 && Operands.isReference(arguments[0])) {
                out.visitVarInsn(Opcodes.ALOAD, operands.slotOf(arguments, 0));
                report(handle);
            } else {
                reportTop(hierarchy.isOfProgram(type) ? name + "()" : "");
            }
        });
    }

    /** Emits code that consumes a copy of the receiver of the next call. */
    void withReceiver(String descriptor, Runnable emit) {
        below(Type.getArgumentTypes(descriptor), () -> {
            out.visitInsn(Opcodes.DUP);
            emit.run();
        });
    }

    /** Moves the topmost operands into unused locals while the given code is emitted. */
    private void below(Type[] topmost, Runnable emit) {
        operands.save(topmost);
        emit.run();
        operands.restore(topmost);
    }

    private void reportTop(String part) {
        out.visitInsn(Opcodes.DUP);
        report(part);
    }

    private void report(String part) {
        SwitchPoints.push(out, numberOf(part));
        report();
    }

    private void report() {
        Rules.hook("SiteHooks.uses").emitCall(out, "(Ljava/lang/Object;I)V");
    }

    private static synchronized int numberOf(String part) {
        PARTS.putIfAbsent(part, PARTS.size());
        return PARTS.get(part);
    }
}
