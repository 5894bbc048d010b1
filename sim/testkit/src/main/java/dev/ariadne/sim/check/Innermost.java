package dev.ariadne.sim.check;

import com.google.common.base.Throwables;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Adds the root cause of an exception to a message. */
@Internal
public final class Innermost {
    private Innermost() {}

    /** Returns the text followed by the exception's root cause, unless there is no cause or the text already contains it. */
    public static String behind(String text, Throwable thrown) {
        Throwable innermost = Throwables.getRootCause(thrown);
        return innermost == thrown || text.contains(innermost.toString()) ? text : text + ", caused by " + innermost;
    }
}
