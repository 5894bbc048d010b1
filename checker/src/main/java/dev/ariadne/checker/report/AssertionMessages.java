package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Recorder;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Message parts that the assertions on histories share. This class is public only for the assertion on transactions. */
@Internal
public final class AssertionMessages {
    private AssertionMessages() {}

    /** Returns the failure for a history that would pass vacuously. Its cause is the first exception that a client saw. */
    public static AssertionError nothingToCheck(String property, String reason, Recorder recorder) {
        Exception first = recorder.firstException();
        String detail = first == null ? "" : "\nThe first exception was " + Labels.reason(first.toString());
        return new AssertionError("Cannot check " + property + ": " + reason + ".\n" + recorder + detail, first);
    }

    /** Returns " at 3.865 s", or an empty string if the completion has no time. */
    static String completionTime(Operation operation) {
        Moment completed = operation.completed();
        return completed == null || completed.nanos() == Moment.NO_TIME
                ? ""
                : String.format(Locale.ROOT, " at %.3f s", completed.nanos() / 1e9);
    }
}
