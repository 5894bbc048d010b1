package dev.ariadne.sim.world;

import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** A scheduled event that can be cancelled. */
public final class Timer implements MovableEvent, dev.ariadne.host.Timer {
    private @Nullable Runnable action;

    private final @Nullable Runnable callerCheck;

    public Timer(Runnable action) {
        this(action, null);
    }

    /** @param callerCheck throws if the running code must not cancel this timer */
    @Internal
    public Timer(Runnable action, @Nullable Runnable callerCheck) {
        this.action = action;
        this.callerCheck = callerCheck;
    }

    /** Cancels the event. Has no effect if the event has already run. */
    @Override
    public void cancel() {
        if (callerCheck != null) {
            callerCheck.run();
        }
        action = null;
    }

    /** Returns true until the event has run or has been cancelled. */
    @Override
    public boolean isPending() {
        return action != null;
    }

    @Override
    public boolean canMove() {
        return action instanceof MovableEvent event && event.canMove();
    }

    @Override
    public void run() {
        Runnable run = action;
        action = null;
        if (run != null) {
            run.run();
        }
    }
}
