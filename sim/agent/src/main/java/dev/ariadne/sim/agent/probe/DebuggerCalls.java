package dev.ariadne.sim.agent.probe;

import dev.ariadne.sim.agent.bytecode.MethodCode;
import dev.ariadne.sim.agent.bytecode.MethodCode.Instruction;
import dev.ariadne.sim.hook.Inspection;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import java.io.IOException;
import java.io.InputStream;
import java.lang.StackWalker.Option;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/**
 * Finds a debugger's method invocation on the current thread's stack. The JVM puts the invoked method directly on top of the stopped frame, so the
 * stack has a frame that its caller's current instruction does not call.
 *
 * <p>A wrong match would take the program out of the simulation, so every doubtful frame counts as an ordinary call.
 */
public final class DebuggerCalls {
    private static final StackWalker WALKER =
            StackWalker.getInstance(EnumSet.of(Option.RETAIN_CLASS_REFERENCE, Option.SHOW_HIDDEN_FRAMES));

    /** Newer JDKs create the frames of a walk through a method handle, which loads further classes at its 128th call. */
    private static final int WARM_UP_WALKS = 128;

    /** The JVM itself calls classes with these prefixes, in order to load and link code. */
    private static final List<String> CALLED_BY_JVM =
            List.of("java.lang.invoke.", "java.lang.ref.", "java.security.", "jdk.internal.", "sun.");

    private static final ClassValue<Code> CODE = new ClassValue<>() {
        @Override
        protected Code computeValue(Class<?> type) {
            ClassLoader loader = type.getClassLoader();
            if (loader == null) {
                return new Code(fileOfJdk(type), false);
            }
            return ProgramLoaders.attachments(loader).get(keyOf(type.getName())) instanceof Code known
                    ? known
                    : new Code(null, false);
        }
    };

    /** The code of one class. It is parsed when the class is first found on a stack. */
    private static final class Code {
        private byte @Nullable [] file;
        private final Map<String, List<MethodCode>> methods = new HashMap<>();

        /** Whether the JVM runs exactly this code. Redefining a class can move its instructions, and another agent may add calls. */
        volatile boolean isExact;

        Code(byte @Nullable [] file, boolean isExact) {
            this.file = file;
            this.isExact = isExact;
        }

        synchronized List<MethodCode> overloads(String name) {
            byte[] unparsed = file;
            file = null;
            if (unparsed != null) {
                try {
                    for (MethodCode method : MethodCode.of(unparsed).values()) {
                        methods.computeIfAbsent(method.name, any -> new ArrayList<>())
                                .add(method);
                    }
                } catch (RuntimeException unreadable) {
                    // All calls of the class count as ordinary ones.
                }
            }
            return methods.getOrDefault(name, List.of());
        }
    }

    private DebuggerCalls() {}

    public static void install() {
        // The first examinations load classes, which is not safe inside every hook.
        for (int i = 0; i < WARM_UP_WALKS; i++) {
            var unused = isOnStack() || neverCalls(CODE.get(Thread.class).overloads("run"), "toString");
        }
        Inspection.watchFor(DebuggerCalls::isOnStack);
    }

    /** Records the final form of a program's class, which the JVM is about to define or redefine. */
    public static void remember(ClassLoader loader, String type, byte[] file, boolean isRedefined) {
        Map<Object, Object> attachments = ProgramLoaders.attachments(loader);
        if (attachments.putIfAbsent(keyOf(type.replace('/', '.')), new Code(file, !isRedefined))
                instanceof Code earlier) {
            earlier.isExact = false;
        }
    }

    private static String keyOf(String className) {
        return "dev.ariadne.sim.code " + className;
    }

    private static byte @Nullable [] fileOfJdk(Class<?> type) {
        try (InputStream in = type.getModule().isNamed()
                ? type.getModule().getResourceAsStream(type.getName().replace('.', '/') + ".class")
                : null) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            return null;
        }
    }

    private static boolean isOnStack() {
        return WALKER.walk(DebuggerCalls::contains);
    }

    private static boolean contains(Stream<StackFrame> stack) {
        Iterator<StackFrame> frames = stack.iterator();
        for (StackFrame callee = frames.next(); frames.hasNext(); ) {
            StackFrame caller = frames.next();
            if (isInvoked(callee, caller)) {
                return true;
            }
            callee = caller;
        }
        return false;
    }

    private static boolean isInvoked(StackFrame callee, StackFrame caller) {
        String name = callee.getMethodName();
        boolean rendersValue = name.equals("toString");
        if (caller.isNativeMethod()
                || (!rendersValue && (caller.getDeclaringClass().getClassLoader() == null || mayJvmCall(callee)))) {
            return false;
        }
        Code code = CODE.get(caller.getDeclaringClass());
        List<MethodCode> overloads = code.overloads(caller.getMethodName());
        return code.isExact ? isElsewhere(overloads, caller, name) : rendersValue && neverCalls(overloads, name);
    }

    private static boolean mayJvmCall(StackFrame callee) {
        Class<?> type = callee.getDeclaringClass();
        if (callee.getMethodName().equals("<clinit>")
                || ClassLoader.class.isAssignableFrom(type)
                || Throwable.class.isAssignableFrom(type)) {
            return true;
        }
        for (String prefix : CALLED_BY_JVM) {
            if (type.getName().startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a frame is at a known instruction that does not call the named method. A frame's descriptor is avoided, because it loads classes. */
    private static boolean isElsewhere(List<MethodCode> overloads, StackFrame frame, String callee) {
        boolean isFound = false;
        for (MethodCode method : overloads) {
            for (Instruction instruction : method.instructions) {
                if (instruction.offset == frame.getByteCodeIndex()) {
                    if (instruction.name.equals(callee) || isIndirect(instruction)) {
                        return false;
                    }
                    isFound |= instruction.line == Math.max(-1, frame.getLineNumber());
                }
            }
        }
        return isFound;
    }

    private static boolean isIndirect(Instruction instruction) {
        return instruction.opcode == Opcodes.INVOKEDYNAMIC || instruction.owner.startsWith("java/lang/invoke/");
    }

    private static boolean neverCalls(List<MethodCode> overloads, String callee) {
        for (MethodCode method : overloads) {
            for (Instruction instruction : method.instructions) {
                if (instruction.name.equals(callee) || isIndirect(instruction)) {
                    return false;
                }
            }
        }
        return !overloads.isEmpty();
    }
}
