package dev.ariadne.sim.agent.bytecode;

import dev.ariadne.sim.agent.bytecode.Callees.Call;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A sequence of instructions that begins and ends with an empty operand stack. Classes have their internal names. */
public final class Statement {
    private static final String THREAD = "java/lang/Thread";
    private static final String ATOMICS = "java/util/concurrent/atomic/";

    private static final Set<String> INCREMENTS =
            Set.of("incrementAndGet", "getAndIncrement", "addAndGet", "getAndAdd", "increment", "add");

    /** @param owner the class through which an instruction refers to the field */
    public record Field(String owner, String name, String descriptor, boolean isStatic) {
        boolean isPrimitive() {
            return descriptor.length() == 1;
        }
    }

    /**
     * A lambda or a method reference.
     *
     * @param type the functional interface
     * @param captured the number of values that the object stores
     */
    public record Lambda(String type, int captured, Call target) {}

    public final Set<Field> readFields = new LinkedHashSet<>();
    public final Set<Call> calls = new LinkedHashSet<>();
    public final List<Lambda> lambdas = new ArrayList<>();

    /** Whether the statement has a dynamic call site whose target the class file does not show. */
    public boolean hasUnknownCall;

    final Set<String> writtenFields = new LinkedHashSet<>();
    final BitSet readLocals = new BitSet();
    final BitSet writtenLocals = new BitSet();
    boolean readsPrimitiveLocal;

    /** Whether an array access, a division, a cast or a monitor makes the statement's operands matter. */
    boolean hasCheckedOperands;

    /** Whether the statement jumps, returns or throws. */
    boolean transfersControl;

    /** The positions of the statements that can follow this one, without an exception and with one. */
    final BitSet successors = new BitSet();

    final BitSet handlers = new BitSet();

    Statement() {}

    /**
     * If the statement only increments a counter, returns the name of the field, or else the class of the atomic variable. Otherwise returns an empty
     * string. Such a statement cannot affect a loop unless another statement reads the counter.
     */
    public String counter() {
        if (transfersControl
                || hasCheckedOperands
                || hasUnknownCall
                || readsPrimitiveLocal
                || !writtenLocals.isEmpty()) {
            return "";
        }
        List<String> numbers =
                readFields.stream().filter(Field::isPrimitive).map(Field::name).toList();
        if (calls.isEmpty()) {
            return numbers.size() == 1 && writtenFields.equals(Set.of(numbers.get(0))) ? numbers.get(0) : "";
        }
        Call call = calls.iterator().next();
        boolean increments = calls.size() == 1 && call.owner().startsWith(ATOMICS) && INCREMENTS.contains(nameOf(call));
        return increments && numbers.isEmpty() && writtenFields.isEmpty() ? call.owner() : "";
    }

    /** Returns whether the statement can change more than the locals of its method. A call that only lets time pass has no such effect. */
    boolean hasEffects() {
        return hasCheckedOperands
                || hasUnknownCall
                || !writtenFields.isEmpty()
                || !calls.stream().allMatch(Statement::onlyPauses);
    }

    private static boolean onlyPauses(Call call) {
        String name = nameOf(call);
        return call.owner().equals(THREAD)
                ? name.equals("yield") || name.equals("onSpinWait")
                : call.owner().equals("java/util/concurrent/locks/LockSupport") && name.equals("parkNanos");
    }

    public static String nameOf(Call call) {
        return call.method().substring(0, call.method().indexOf('('));
    }
}
