package dev.ariadne.sim.world;

import org.jetbrains.annotations.ApiStatus.Internal;

/** The stack of the thread that has created this object. Capturing it is cheap, because the JVM creates the frames only at the first request. */
@Internal
public final class CallStack {
    private final Throwable captured = new Throwable();

    /** Returns all frames, the innermost first. */
    public StackTraceElement[] frames() {
        return captured.getStackTrace();
    }
}
