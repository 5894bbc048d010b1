package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.agent.rules.Rules;
import dev.ariadne.sim.library.TestLibraries;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Emits the calls of {@code SiteHooks.uses}, which report the object that the next instruction accesses. Each call also passes a number for the
 * accessed part of the object, such as a field or an array element. The emitted code leaves the operand stack unchanged.
 */
final class AccessTargets {
    private static final Type OBJECT = Type.getObjectType("java/lang/Object");

    /** The types of array elements on the operand stack, in the order of the opcodes that store them. */
    private static final Type[] ELEMENTS = {
        Type.INT_TYPE,
        Type.LONG_TYPE,
        Type.FLOAT_TYPE,
        Type.DOUBLE_TYPE,
        OBJECT,
        Type.INT_TYPE,
        Type.INT_TYPE,
        Type.INT_TYPE
    };

    private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";
    private static final Set<String> MUTABLE_IN_JAVA_LANG =
            Set.of("java/lang/Thread", "java/lang/StringBuffer", VAR_HANDLE);

    /** The numbers of the named parts. The number 0 stands for the whole object. */
    private static final Map<String, Integer> PARTS = new HashMap<>(Map.of("", 0));

    private final MethodVisitor out;
    private final Hierarchy hierarchy;
    private final int firstFreeLocal;

    /** @param locals the number of the method's own locals */
    AccessTargets(MethodVisitor out, Hierarchy hierarchy, int locals) {
        this.out = out;
        this.hierarchy = hierarchy;
        firstFreeLocal = locals + LoopCounters.COUNTERS_MAX;
    }

    /** Returns the number of locals of each method that has code, by the method's name and descriptor. */
    static Map<String, Integer> localsOf(ClassReader reader) {
        Map<String, Integer> found = new HashMap<>();
        reader.accept(
                new ClassVisitor(Opcodes.ASM9) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access,
                            String method,
                            String descriptor,
                            @Nullable String signature,
                            String @Nullable [] thrown) {
                        return new MethodVisitor(Opcodes.ASM9) {
                            @Override
                            public void visitMaxs(int stack, int locals) {
                                found.put(method + descriptor, locals);
                            }
                        };
                    }
                },
                ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return found;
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
        Type[] value = opcode >= Opcodes.IASTORE ? new Type[] {ELEMENTS[opcode - Opcodes.IASTORE]} : new Type[0];
        below(value, () -> {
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
            if (isHandle && arguments.length > 0 && isReference(arguments[0])) {
                out.visitVarInsn(Opcodes.ALOAD, firstFreeLocal);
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
    private void below(Type[] operands, Runnable emit) {
        int slot = firstFreeLocal;
        for (Type operand : operands) {
            slot += operand.getSize();
        }
        for (int i = operands.length - 1; i >= 0; i--) {
            slot -= operands[i].getSize();
            out.visitVarInsn(operands[i].getOpcode(Opcodes.ISTORE), slot);
        }
        emit.run();
        for (Type operand : operands) {
            out.visitVarInsn(operand.getOpcode(Opcodes.ILOAD), slot);
            if (isReference(operand)) { // the local must not keep the object from being collected
                out.visitInsn(Opcodes.ACONST_NULL);
                out.visitVarInsn(Opcodes.ASTORE, slot);
            }
            slot += operand.getSize();
        }
    }

    private static boolean isReference(Type type) {
        return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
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
