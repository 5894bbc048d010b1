package dev.ariadne.raft.host;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * How one thread waits for work: while its waits are short, it polls for a moment before it sleeps. To wake a thread, and the idle
 * processor under it, takes tens of microseconds, and a write has several such steps.
 *
 * <p>It yields between two looks. Where most waits are long, or others need the processor, it sleeps at once, so that an idle or a
 * saturated node spends nothing on this. Not thread-safe.
 */
public final class Polling {
    /** Blocks until there is work, or may be. */
    @FunctionalInterface
    public interface Sleep<E extends Exception> {
        void run() throws E;
    }

    /** What a long wait takes from {@link #credit}, to which a short one adds one: it polls while four of five are short. */
    private static final int LONG_WAIT = 4;

    private static final int CREDIT_MAX = 16;

    /** Short waits in a row before it polls again, after a quiet time or a crowded one. */
    static final int PROBATION = 64;

    private final long nanosMax;
    private final LongSupplier clock;

    /** It polls while this is not negative. Invariant: within {@code -PROBATION} and {@code CREDIT_MAX}. */
    private int credit = -PROBATION;

    /** @param nanosMax how long it polls at most, and a short wait is; zero for never */
    public Polling(long nanosMax) {
        this(nanosMax, System::nanoTime);
    }

    Polling(long nanosMax, LongSupplier clock) {
        checkArgument(nanosMax >= 0, "the time to poll, %s ns, is negative", nanosMax);
        this.nanosMax = nanosMax;
        this.clock = clock;
    }

    /** Returns when {@code look}, which does not block, has found work, or after {@code sleep}. */
    public <E extends Exception> void await(BooleanSupplier look, Sleep<E> sleep) throws E {
        if (nanosMax == 0) {
            sleep.run();
            return;
        }
        long start = clock.getAsLong();
        boolean isFound = credit >= 0 && poll(look, start);
        // Who yields to a busy thread comes back after that one's time slice; who sleeps is woken at once.
        boolean isCrowded = clock.getAsLong() - start > 2 * nanosMax;
        if (!isFound) {
            sleep.run();
        }
        if (isCrowded) {
            credit = -PROBATION;
        } else if (clock.getAsLong() - start < nanosMax) {
            credit = Math.min(credit + 1, CREDIT_MAX);
        } else {
            credit = Math.max(credit - LONG_WAIT, -PROBATION);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck") // only speed depends on what the scheduler makes of it
    private boolean poll(BooleanSupplier look, long start) {
        while (!look.getAsBoolean()) {
            if (clock.getAsLong() - start >= nanosMax) {
                return false;
            }
            Thread.yield();
        }
        return true;
    }
}
