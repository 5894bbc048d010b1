package dev.ariadne.sim.agent.bytecode;

import dev.ariadne.sim.agent.bytecode.MethodCode.Instruction;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;

/** Finds what the methods that a loop calls read and write. It does not see overriding methods. A variable is named as in {@link FlagLoops}. */
public final class Callees {
    /** Reads no other class. */
    public static final Callees UNKNOWN = new Callees(call -> null);

    /** The search from one call ends after this many methods. A higher value parses more classes for each endless loop of a server. */
    private static final int METHODS_MAX = 30;

    /** The methods of these classes depend only on their arguments. */
    private static final Set<String> VALUE_TYPES =
            Set.of("java/lang/Boolean", "java/lang/Integer", "java/lang/Long", "java/lang/String", "java/util/Objects");

    private static final List<String> CALLBACK_TYPES =
            List.of("java/lang/Runnable", "java/util/concurrent/Callable", "java/util/function/");

    private static final Call UNSEEN = new Call("java/lang/Object", "");

    /** @param method the name and descriptor */
    public record Call(String owner, String method) {}

    private final Function<Call, @Nullable MethodCode> methods;

    private final List<Call> ofCondition;
    private final List<Call> ofLoop;

    /** @param methods returns the code of a method of the program, or null */
    public Callees(Function<Call, @Nullable MethodCode> methods) {
        this(methods, List.of(), List.of());
    }

    private Callees(Function<Call, @Nullable MethodCode> methods, List<Call> ofCondition, List<Call> ofLoop) {
        this.methods = methods;
        this.ofCondition = ofCondition;
        this.ofLoop = ofLoop;
    }

    /**
     * Returns a reader for which each callback stands for the methods that a running loop has called.
     *
     * @param ofCondition the methods that the loop's condition has called. If the list is empty, the analysis assumes that a callback in the
     *     condition can end the loop.
     */
    public Callees withCallbacks(List<Call> ofCondition, List<Call> ofLoop) {
        return new Callees(methods, ofCondition.isEmpty() ? List.of(UNSEEN) : ofCondition, ofLoop);
    }

    /** Returns the variable that an instruction reads or writes if it accesses an array, and otherwise null. */
    static @Nullable String elementOf(int opcode) {
        if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
            return "[" + (opcode - Opcodes.IALOAD);
        }
        boolean stores = opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE;
        return stores ? "[" + (opcode - Opcodes.IASTORE) : null;
    }

    static boolean isStore(int opcode) {
        return opcode == Opcodes.PUTFIELD
                || opcode == Opcodes.PUTSTATIC
                || (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE);
    }

    private static @Nullable String variableOf(Instruction each) {
        return each.field == null ? elementOf(each.opcode) : each.field.name();
    }

    /** The variables of a method and of those that it calls. A getter writes nothing, makes at most one decision, and calls only known code. */
    static final class Effects {
        final Set<String> read = new HashSet<>();
        final Set<String> written = new HashSet<>();

        /** Whether a call reaches a lambda or an abstract method, whose code is known only when the program runs. */
        boolean callsBack;

        private int decisions;
        private boolean isOpaque;

        boolean isGetter() {
            return !isOpaque && decisions <= 1 && written.isEmpty();
        }
    }

    Effects inCondition(Call call) {
        return of(call, ofCondition);
    }

    Effects inBody(Call call) {
        return of(call, ofLoop);
    }

    private Effects of(Call first, List<Call> callbacks) {
        Effects effects = new Effects();
        Set<Call> seen = new HashSet<>(List.of(first));
        ArrayDeque<Call> left = new ArrayDeque<>(seen);
        for (int count = 0; !left.isEmpty(); count++) {
            Call call = left.remove();
            MethodCode code = count < METHODS_MAX + callbacks.size() ? methods.apply(call) : null;
            if (code == null || code.instructions.isEmpty()) {
                if (code != null || CALLBACK_TYPES.stream().anyMatch(call.owner::startsWith)) {
                    effects.callsBack = true;
                    callbacks.stream().filter(seen::add).forEach(left::add);
                } else {
                    effects.isOpaque |= !VALUE_TYPES.contains(call.owner);
                }
                continue;
            }
            for (Instruction each : code.instructions) {
                String variable = variableOf(each);
                Call next = new Call(each.owner, each.name + each.descriptor);
                if (variable != null) {
                    (isStore(each.opcode) ? effects.written : effects.read).add(variable);
                } else if (!each.owner.isEmpty() && seen.add(next)) {
                    left.add(next);
                }
                effects.decisions += each.target != null && each.opcode != Opcodes.GOTO ? 1 : 0;
                effects.isOpaque |= each.opcode == Opcodes.TABLESWITCH || each.opcode == Opcodes.LOOKUPSWITCH;
            }
        }
        return effects;
    }
}
