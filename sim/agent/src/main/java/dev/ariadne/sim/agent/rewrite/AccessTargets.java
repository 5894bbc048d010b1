package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.hook.thread.SiteHooks;
import dev.ariadne.sim.library.TestLibraries;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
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

    /** Matches the types whose methods access a field or an element of their first argument. */
    private static final Pattern HANDLES =
            Pattern.compile(VAR_HANDLE + "|java/util/concurrent/atomic/.*FieldUpdater|(sun|jdk/internal)/misc/Unsafe");

    private static final Pattern ATOMIC_ARRAYS = Pattern.compile("java/util/concurrent/atomic/Atomic\\w+Array");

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
     * A call of a method of the JDK accesses the whole receiver or one element of an atomic array, even if a class of the program has inherited that method. The methods of a program
     * report their own accesses, but those of a mock do not. Calls of one such method therefore count as accesses to one part of the receiver.
     */
    void call(String type, String name, String descriptor) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        boolean isHandle = HANDLES.matcher(type).matches();
        String jdkClass = jdkClassOf(type, name + descriptor);
        boolean isOfArray = jdkClass != null && ATOMIC_ARRAYS.matcher(jdkClass).matches();
        int values = name.contains("ompareAnd") ? 2 : name.contains("And") || !name.startsWith("get") ? 1 : 0;
        below(arguments, () -> {
            if (isOfArray && descriptor.startsWith("(I")) {
                out.visitInsn(Opcodes.DUP);
                out.visitVarInsn(Opcodes.ILOAD, operands.slotOf(arguments, 0));
                report();
                return;
            } else if (isOfArray && !name.equals("length")) {
                out.visitInsn(Opcodes.DUP);
            } else if (!isHandle) {
                reportTop(jdkClass == null || isOfArray ? name + "()" : "");
                return;
            } else if (arguments.length > values && Operands.isReference(arguments[0])) {
                out.visitVarInsn(Opcodes.ALOAD, operands.slotOf(arguments, 0));
            } else {
                out.visitInsn(Opcodes.ACONST_NULL);
            }
            reportAnyPart();
        });
    }

    /** Returns the JDK's type that has a method, or null if the program declares the method. */
    @Nullable
    String jdkClassOf(String type, String method) {
        String declaring = type.startsWith("[") ? null : hierarchy.inherits(type, method);
        return "java/lang/Object".equals(declaring) && !type.equals(declaring) ? null : declaring;
    }

    /** Reports the argument with the given index, which is an array that the JDK reads or writes. */
    void array(String descriptor, int index) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        below(arguments, () -> {
            out.visitVarInsn(Opcodes.ALOAD, operands.slotOf(arguments, index));
            reportAnyPart();
        });
    }

    /** Emits code that consumes a copy of the receiver of the next call, if requested, and a copy of each selected argument. */
    void withOperands(String descriptor, boolean withReceiver, Predicate<Type> isSelected, Runnable emit) {
        Type[] arguments = Type.getArgumentTypes(descriptor);
        below(arguments, () -> {
            for (int i = 0; i < arguments.length; i++) {
                if (isSelected.test(arguments[i])) {
                    out.visitVarInsn(Opcodes.ALOAD, operands.slotOf(arguments, i));
                    emit.run();
                }
            }
            if (withReceiver) {
                out.visitInsn(Opcodes.DUP);
                emit.run();
            }
        });
    }

    private void reportAnyPart() {
        out.visitInsn(Opcodes.ICONST_M1); // SiteHooks.ANY_PART
        report();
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

    /** A cached class must agree with those of later JVMs, so the number is a hash. The number 0 stands for the whole object. */
    private static int numberOf(String part) {
        return part.isEmpty() ? 0 : (part.hashCode() & Integer.MAX_VALUE) | SiteHooks.NAMED_PARTS;
    }
}
