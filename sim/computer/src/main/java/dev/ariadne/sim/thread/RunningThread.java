package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.world.Trace;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the current simulated thread, for code that observes a run.
 *
 * @param trace identifies the run
 * @param time nanoseconds of simulated time
 */
public record RunningThread(Trace trace, int machine, String name, long time) {
    /** Returns the current thread, or null if it is not simulated or its process has ended. */
    public static @Nullable RunningThread current() {
        if (!(Guest.of(Thread.currentThread()) instanceof SimThread thread) || thread.isKilled()) {
            return null;
        }
        return SimThread.simulate(() -> new RunningThread(
                thread.threads.host.trace(), thread.threads.host.id(), thread.name(), thread.threads.host.worldNow()));
    }
}
