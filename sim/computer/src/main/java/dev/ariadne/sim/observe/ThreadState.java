package dev.ariadne.sim.observe;

import dev.ariadne.sim.world.Origin;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of a thread when its process was paused, deadlocked or ended. Times are nanoseconds of simulated time.
 *
 * @param stack the frames without those of the simulator
 * @param waitedNanos the duration of the current wait, or 0 if the thread is not waiting without a timeout
 * @param lock the lock that the thread waits for, or null if it waits for none
 */
public record ThreadState(
        int machine,
        long time,
        Origin origin,
        List<StackTraceElement> stack,
        long waitedNanos,
        @Nullable HeldLock lock) {
    /** @param taken the thread that holds the lock, and the place where it took it */
    public record HeldLock(String name, Origin taken, boolean hasHolderEnded) {}

    public String name() {
        return origin.thread();
    }

    public long waitStart() {
        return time - waitedNanos;
    }
}
