package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Attachments;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ProgramLoader;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the numbers that AssertJ has compared. For an assertion such as {@code hasSize}, AssertJ passes them to a message factory, and then throws a
 * plain {@link AssertionError} that has only the formatted message.
 */
public final class AssertionHooks {
    private AssertionHooks() {}

    /** The number that a failed assertion has found, and the expected number or the lower limit of the expected range. */
    public static final class Numbers {
        public final double actual;
        public final double expected;

        Numbers(double actual, double expected) {
            this.actual = actual;
            this.expected = expected;
        }
    }

    /** Receives a new message factory with its arguments, whose first two numbers are the actual and the expected one. */
    public static void factoryCreated(Object factory, @Nullable Object[] arguments) {
        Guest.beginOutside();
        try {
            Number actual = null;
            for (Object argument : arguments) {
                // The methods of other numbers belong to the program, so a call could change the run.
                if (argument instanceof Number number && number.getClass().getClassLoader() == null) {
                    if (actual != null) {
                        Attachments.put(factory, new Numbers(actual.doubleValue(), number.doubleValue()));
                        return;
                    }
                    actual = number;
                }
            }
        } finally {
            Guest.endOutside();
        }
    }

    /**
     * Receives the error that AssertJ has created with a message factory. A test without machines is ignored, because it has the agent only if another
     * test of its JVM has installed it, and a finding's ID must not depend on that.
     */
    public static void errorCreated(Object error, Object factory) {
        Thread current = Thread.currentThread();
        if (Guest.of(current) != null || current.getContextClassLoader() instanceof ProgramLoader) {
            Object numbers = Attachments.get(factory);
            if (numbers != null) {
                Attachments.put(error, numbers);
            }
        }
    }
}
