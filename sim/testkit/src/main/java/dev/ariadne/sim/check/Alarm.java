package dev.ariadne.sim.check;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The failure of a {@link GenericCheck}, or a client that hangs in a task. Its stack is that of the program's exception, or of the thread that is stuck. */
@Internal
public final class Alarm extends AssertionError {
    private static final long serialVersionUID = 1;

    /** Replaces the {@link Wording} of this alarm, or is empty. */
    String identity = "";

    private transient @Nullable List<List<StackTraceElement>> origins;

    /** Creates an alarm that belongs to no line of code. */
    public Alarm(String detail) {
        this(detail, new StackTraceElement[0], null);
    }

    public Alarm(String detail, StackTraceElement[] stack, @Nullable Throwable cause) {
        super(detail, cause);
        setStackTrace(stack);
    }

    /** Returns whether the wording of this alarm is known to contain no value. */
    public boolean isIdentified() {
        return !identity.isEmpty();
    }

    /**
     * Adds the code that has opened the leaked resources to the evidence, so that an accepted leak does not cover a leak of other code.
     *
     * @param found the innermost lines of each stack; a stack without lines is omitted
     */
    public Alarm openedAt(List<List<StackTraceElement>> found) {
        origins = found.stream().filter(lines -> !lines.isEmpty()).toList();
        return this;
    }

    public List<List<StackTraceElement>> origins() {
        return origins == null ? List.of() : origins;
    }

    public Alarm identifiedBy(String text) {
        identity = text;
        return this;
    }
}
