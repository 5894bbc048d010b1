package dev.ariadne.raft.host;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An adaptive wait strategy for one thread. As long as its waits are short, the thread polls briefly before it sleeps.
 * Waking a thread and its idle processor takes tens of microseconds, and one replicated write needs several such
 * wake-ups.
 *
 * <p>The thread yields between polls. If most waits are long, or other threads need the processor, it sleeps
 * immediately, so an idle or saturated node spends no time on polling. Not thread-safe.
 */
@Internal
public final class Polling {
    /** Blocks until work may be available. */
    @FunctionalInterface
    public interface Sleep<E extends Exception> {
        void run() throws E;
    }

    /**
     * The penalty for a long wait. A long wait subtracts this amount from {@link #credit} and a short wait adds one, so
     * polling continues as long as four out of five waits are short.
     */
    private static final int LONG_WAIT = 4;

    private static final int CREDIT_MAX = 16;

    /**
     * The number of consecutive short waits that are needed before polling resumes after an idle or contended period.
     */
    static final int PROBATION = 64;

    private final long nanosMax;
    private final LongSupplier clock;

    /** The thread polls while this is not negative. Invariant: between {@code -PROBATION} and {@code CREDIT_MAX}. */
    private int credit = -PROBATION;

    /**
     * @param nanosMax the maximum polling time, which is also the longest wait that counts as short; zero disables
     *     polling
     */
    public Polling(long nanosMax) {
        this(nanosMax, System::nanoTime);
    }

    Polling(long nanosMax, LongSupplier clock) {
        checkArgument(nanosMax >= 0, "the polling time must not be negative, but is %s ns", nanosMax);
        this.nanosMax = nanosMax;
        this.clock = clock;
    }

    /** Returns when the non-blocking check {@code look} has found work, or when {@code sleep} has returned. */
    public <E extends Exception> void await(BooleanSupplier look, Sleep<E> sleep) throws E {
        if (nanosMax == 0) {
            sleep.run();
            return;
        }
        long start = clock.getAsLong();
        boolean isFound = credit >= 0 && poll(look, start);
        // A thread that yields to a busy thread waits for that thread's time slice, whereas a sleeping thread is woken
        // immediately.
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

    @SuppressWarnings("ThreadPriorityCheck") // the scheduler affects only performance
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
