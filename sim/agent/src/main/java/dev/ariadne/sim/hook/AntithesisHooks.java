package dev.ariadne.sim.hook;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Translates the calls of the Antithesis SDK into checks, log lines and random numbers of the simulation. */
public final class AntithesisHooks {
    /** The key of a process's {@link Listener} in {@link Guest#statics}. */
    public static final String LISTENER = "antithesis";

    /** Receives the assertions and events of one process, on the calling thread. */
    public interface Listener {
        /** Reports an assertion that must always hold, and that held in this call. */
        void passed(String name);

        /**
         * Reports an assertion that must always hold, but that failed in this call.
         *
         * @param details the program's JSON object, if it passed one
         */
        void failed(String name, String reason, @Nullable Object details);

        /** Reports a condition that should be true at some call in some run. */
        void sometimes(String name, boolean condition);

        void event(String name, @Nullable Object details);
    }

    private AntithesisHooks() {}

    /** Replaces {@code Random.getRandom}. */
    public static long random() {
        Guest guest = Guest.of(Thread.currentThread());
        if (guest == null) {
            throw new IllegalStateException("The Antithesis SDK's Random follows the seed only on a machine. Call it"
                    + " from a server or client, or use sim.draws in the test method.");
        }
        return guest.draw();
    }

    /** Replaces a method of {@code Assert} or {@code Lifecycle}. The arguments are in the order of its parameters. */
    public static void call(String method, Object[] arguments) {
        Guest guest = Guest.of(Thread.currentThread());
        if (guest == null) {
            dispatch(method, arguments, new OutsideMachines());
        } else if (!guest.isKilled() && guest.statics().get(LISTENER) instanceof Listener listener) {
            // The threads of a crashed process still run their finally blocks, which a real crash would skip.
            if (!dispatch(method, arguments, listener)) {
                guest.notChecked(
                        "the method " + method + " of the Antithesis SDK is not supported, so it has no effect");
            }
        }
    }

    /** Returns whether the method is known. */
    private static boolean dispatch(String method, Object[] arguments, Listener to) {
        switch (method) {
            case "always", "alwaysOrUnreachable" -> {
                if ((Boolean) arguments[0]) {
                    to.passed(String.valueOf(arguments[1]));
                } else {
                    to.failed(String.valueOf(arguments[1]), "the condition is false", arguments[2]);
                }
            }
            case "sometimes" -> to.sometimes(String.valueOf(arguments[1]), (Boolean) arguments[0]);
            case "reachable" -> to.sometimes(String.valueOf(arguments[0]), true);
            case "unreachable" -> to.failed(String.valueOf(arguments[0]), "unreachable code was reached", arguments[1]);
            case "alwaysSome" -> {
                if (((Map<?, ?>) arguments[0]).containsValue(true)) {
                    to.passed(String.valueOf(arguments[1]));
                } else {
                    to.failed(String.valueOf(arguments[1]), "no condition is true in " + arguments[0], arguments[2]);
                }
            }
            case "sometimesAll" ->
                to.sometimes(String.valueOf(arguments[1]), !((Map<?, ?>) arguments[0]).containsValue(false));
            case "rawAssert" -> raw(arguments, to);
            case "rawGuidance" -> {} // This call only guides the search on the Antithesis platform.
            case "setupComplete" -> to.event("antithesis_setup", arguments[0]);
            case "sendEvent" -> to.event(String.valueOf(arguments[0]), arguments[1]);
            default -> {
                return compare(method, arguments, to);
            }
        }
        return true;
    }

    /** Handles methods such as {@code alwaysLessThan(left, right, message, details)}. Returns whether the method is one of them. */
    private static boolean compare(String method, Object[] arguments, Listener to) {
        String operator = switch (method) {
            case "alwaysGreaterThan", "sometimesGreaterThan" -> ">";
            case "alwaysGreaterThanOrEqualTo", "sometimesGreaterThanOrEqualTo" -> ">=";
            case "alwaysLessThan", "sometimesLessThan" -> "<";
            case "alwaysLessThanOrEqualTo", "sometimesLessThanOrEqualTo" -> "<=";
            default -> null;
        };
        if (operator == null) {
            return false;
        }
        // The SDK also compares the values as doubles, so the results are the same for large longs and for NaN.
        double left = ((Number) arguments[0]).doubleValue();
        double right = ((Number) arguments[1]).doubleValue();
        boolean holds =
                (operator.startsWith(">") ? left > right : left < right) || (operator.endsWith("=") && left == right);
        String name = String.valueOf(arguments[2]);
        if (method.startsWith("sometimes")) {
            to.sometimes(name, holds);
        } else if (holds) {
            to.passed(name);
        } else {
            to.failed(name, arguments[0] + " " + operator + " " + arguments[1] + " is false", arguments[3]);
        }
        return true;
    }

    /** Handles {@code rawAssert}, which frameworks call with an explicit type and source location. */
    private static void raw(Object[] arguments, Listener to) {
        String type = ((Enum<?>) arguments[0]).name();
        String location = arguments[4] + ":" + arguments[5];
        boolean condition = (Boolean) arguments[8];
        String name = String.valueOf(arguments[9]);
        Object details = arguments[10];
        boolean isHit = (Boolean) arguments[11];
        boolean mustBeHit = (Boolean) arguments[12];
        if (!isHit) { // a catalog entry, which only declares the assertion
            if (mustBeHit) {
                to.sometimes(name, false);
            }
        } else if (type.equals("Sometimes")) {
            to.sometimes(name, condition);
        } else if (type.equals("Reachability") && mustBeHit) {
            to.sometimes(name, true);
        } else if (type.equals("Reachability")) {
            to.failed(name, "unreachable code at " + location + " was reached", details);
        } else if (condition) {
            to.passed(name);
        } else {
            to.failed(name, "the condition at " + location + " is false", details);
        }
    }

    /** Handles calls from the test method. That method belongs to no simulated process, so a failed assertion throws an error directly. */
    private static final class OutsideMachines implements Listener {
        @Override
        public void passed(String name) {}

        @Override
        public void failed(String name, String reason, @Nullable Object details) {
            throw new AssertionError(name + ": " + reason + (details == null ? "" : "; details: " + details));
        }

        @Override
        public void sometimes(String name, boolean condition) {}

        @Override
        public void event(String name, @Nullable Object details) {}
    }
}
