package dev.ariadne.sim.agent.rewrite;

import dev.ariadne.sim.hook.memory.MemoryAccess;
import dev.ariadne.sim.hook.memory.MemoryAccess.Mode;
import dev.ariadne.sim.hook.memory.MemoryAccess.Operation;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Knows the operations and the modes of the methods of {@code VarHandle}, {@code Unsafe} and the atomic classes. */
final class AtomicCalls {
    private static final String VAR_HANDLE = "java/lang/invoke/VarHandle";

    private static final Pattern ATOMICS = Pattern.compile(
            "java/util/concurrent/atomic/Atomic(Boolean|(Integer|Long|Reference)(Array|FieldUpdater)?)");

    private static final Pattern METHOD = Pattern.compile(
            "(?:(?<read>get)|(?<write>set|put|putOrdered|lazySet)"
                    + "|(?<swap>compareAnd(?:Set|Swap))|(?<weak>weakCompareAndSet)"
                    + "|compareAndExchange|getAnd(?:Set|Add|Increment|Decrement|Bitwise(?:Or|And|Xor))|(?:add|increment|decrement)AndGet)"
                    + "(?:Boolean|Byte|Char|Short|Int|Long|Float|Double|Object|Reference)?(?<mode>Plain|Opaque|Acquire|Release|Volatile)?");

    private AtomicCalls() {}

    static boolean isUnsafe(String type) {
        return type.equals("sun/misc/Unsafe") || type.equals("jdk/internal/misc/Unsafe");
    }

    /** Returns null unless a method accesses exactly one variable, and runs no code of the program. */
    static @Nullable MemoryAccess accessOf(String type, String name, String descriptor) {
        boolean isHandle = type.equals(VAR_HANDLE) || (isUnsafe(type) && descriptor.startsWith("(Ljava/lang/Object;J"));
        Matcher method = isHandle || ATOMICS.matcher(type).matches() ? METHOD.matcher(name) : null;
        if (method == null || !method.matches()) {
            return null;
        }
        Operation operation = operationOf(method, descriptor);
        // The deprecated weakCompareAndSet of an atomic counts as volatile, because its name misleads many programs.
        Mode usual =
                isHandle && (operation == Operation.READ || operation == Operation.WRITE) ? Mode.PLAIN : Mode.VOLATILE;
        return MemoryAccess.of(
                operation,
                switch (String.valueOf(method.group("mode"))) {
                    case "Plain" -> Mode.PLAIN;
                    case "Opaque" -> Mode.OPAQUE;
                    case "Acquire" -> Mode.ACQUIRE;
                    case "Release" -> Mode.RELEASE;
                    case "Volatile" -> Mode.VOLATILE;
                    default -> name.equals("lazySet") || name.startsWith("putOrdered") ? Mode.RELEASE : usual;
                });
    }

    private static Operation operationOf(Matcher method, String descriptor) {
        if (method.group("read") != null || method.group("write") != null) {
            return method.group("read") != null ? Operation.READ : Operation.WRITE;
        } else if (method.group("weak") != null && descriptor.endsWith(")Z")) {
            return Operation.WEAK_COMPARE_AND_SET;
        }
        return method.group("swap") != null && descriptor.endsWith(")Z") ? Operation.COMPARE_AND_SET : Operation.UPDATE;
    }

    /** Returns the mode of a fence, or null if a method is not a fence. */
    static @Nullable Mode fenceOf(String type, String name) {
        return switch (type.equals(VAR_HANDLE) || isUnsafe(type) ? name : "") {
            case "fullFence" -> Mode.VOLATILE;
            case "acquireFence", "loadLoadFence", "loadFence" -> Mode.ACQUIRE;
            case "releaseFence", "storeStoreFence", "storeFence" -> Mode.RELEASE;
            default -> null;
        };
    }

    /** Returns how many of the last arguments of a method are values of its variable. The earlier arguments select that variable. */
    static int valuesOf(String name) {
        if (name.contains("ompareAnd")) {
            return 2;
        }
        return name.contains("crement") || (name.startsWith("get") && !name.contains("And")) ? 0 : 1;
    }
}
