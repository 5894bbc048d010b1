package dev.ariadne.sim.stack;

import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.world.Timer;
import org.jspecify.annotations.Nullable;

/**
 * A timer that is postponed far more often than it fires. Postponing or clearing it does not touch the event queue. Instead, the timer checks
 * its current deadline when the scheduled wake-up occurs.
 */
final class LazyTimer {
    private static final long NEVER = Long.MAX_VALUE;

    private final Host host;
    private final Runnable action;

    /** The deadline, in the host's local time. */
    private long due = NEVER;

    /** The time of the scheduled wake-up. It is no later than {@link #due} while the timer is set. */
    private long wakes = NEVER;

    private @Nullable Timer timer;

    LazyTimer(Host host, Runnable action) {
        this.host = host;
        this.action = action;
    }

    /** Sets the timer to fire once after the delay, replacing any earlier deadline. */
    void set(long delayNanos) {
        due = host.now() + delayNanos;
        wake();
    }

    void clear() {
        due = NEVER;
    }

    boolean isSet() {
        return due != NEVER;
    }

    private void wake() {
        if (due >= wakes) {
            return;
        }
        if (timer != null) {
            timer.cancel();
        }
        wakes = due;
        timer = host.after(Math.max(0, due - host.now()), this::ring);
    }

    private void ring() {
        wakes = NEVER;
        if (due > host.now()) {
            if (isSet()) {
                wake();
            }
            return;
        }
        due = NEVER;
        action.run();
    }
}
