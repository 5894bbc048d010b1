package dev.ariadne.sim.check;

import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The failure of a {@link GenericCheck}, or a client that hangs in a task. Its stack is that of the program's exception, or of the thread that is stuck. */
@Internal
public final class Alarm extends AssertionError {
    private static final long serialVersionUID = 1;

    /** Replaces the {@link Wording} of this alarm, or is empty. */
    String identity = "";

    /** The names and the alarms under which version 0.7.0 may have reported this failure, if they gave it another ID. */
    private transient @Nullable List<Former> formers;

    public record Former(String title, Alarm alarm) {}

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

    public Alarm identifiedBy(String text) {
        identity = text;
        return this;
    }

    /** Lets the entries that users have stored for another title and alarm accept this alarm, until {@code -Dsim.accept} replaces them. */
    public Alarm formerly(String title, Alarm alarm) {
        formers = Stream.concat(formers().stream(), Stream.of(new Former(title, alarm)))
                .toList();
        return this;
    }

    /** Like {@link #formerly}, for a failure that version 0.7.0 reported as a warning with the given text. */
    public Alarm formerlyWarning(String text) {
        return formerly("Warning in a strict test", new Alarm(text));
    }

    public List<Former> formers() {
        return formers == null ? List.of() : formers;
    }
}
