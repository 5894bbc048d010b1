package dev.ariadne.sim.observe;

import dev.ariadne.sim.agent.SourceLine;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An exception in the user's code, together with the exceptions that wrap it. */
public final class Thrown {
    /** The last thing that happened to an exception. */
    public enum Fate {
        /** The user's code caught it, and did not throw it again. */
        CAUGHT,
        /** It left the user's code, and a library or the test harness caught it. */
        ESCAPED,
        /** It ended its thread. */
        UNCAUGHT,
    }

    /** The number of the activity that records the exception, or 0 if there is none. */
    public final int activity;

    public final long time;

    /** The simple name of the exception's class. */
    public final String type;

    /** The simple name of the exception's class, followed by its message. */
    public final String description;

    /** The line at which the exception interrupted each of the user's methods, the innermost first. */
    public final List<SourceLine> lines = new ArrayList<>();

    public Fate fate = Fate.ESCAPED;

    /** Whether the exception completed a future whose result the program never requested. */
    public boolean isInFuture;

    /** The last catch clause of the user's code that caught the exception. */
    public @Nullable SourceLine handler;

    public Thrown(int activity, long time, String type, String description) {
        this.activity = activity;
        this.time = time;
        this.type = type;
        this.description = description;
    }
}
