package dev.ariadne.sim.engine.report;

import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.world.Frames;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A failed test. Its stack is that of the violation, without the frames of Ariadne and JUnit. */
public final class SimFailure extends AssertionError {
    private static final long serialVersionUID = 1;

    private static final int DEPTH_MAX = 5;
    private static final int SUPPRESSED_MAX = 4;

    /** @param where the exception of the violation, or null if the failure belongs to no source line */
    public SimFailure(List<String> lines, @Nullable Throwable where) {
        super(Secrets.mask(String.join("\n", lines)), cause(where));
        setStackTrace(where == null ? new StackTraceElement[0] : Frames.trim(where.getStackTrace()));
        if (where != null
                && isInMessage(where)
                && FailureKind.groupedFailures(where).isEmpty()) {
            copySuppressed(where, this, 1);
        }
    }

    /** Returns the same failure with another line in its report, at the given index. */
    public SimFailure withLine(int index, String line) {
        List<String> lines =
                new ArrayList<>(String.valueOf(getMessage()).lines().toList());
        lines.add(index, line);
        return new SimFailure(lines, this);
    }

    public SimFailure followedBy(List<String> lines) {
        return new SimFailure(
                Stream.concat(Stream.of(String.valueOf(getMessage())), lines.stream())
                        .toList(),
                this);
    }

    /** Returns whether this failure's message already contains all the information in the exception. */
    private static boolean isInMessage(Throwable where) {
        return where instanceof AssertionError || where.getClass().getName().startsWith("dev.ariadne.sim.");
    }

    private static @Nullable Throwable cause(@Nullable Throwable where) {
        return shortened(where != null && isInMessage(where) ? where.getCause() : where, 1);
    }

    /** Returns the exception with a trimmed stack, or a copy if its message or its causes need shortening too. */
    private static @Nullable Throwable shortened(@Nullable Throwable thrown, int depth) {
        if (thrown == null || depth > DEPTH_MAX) {
            return null;
        }
        Throwable cause = shortened(thrown.getCause(), depth + 1);
        String text = String.join("\n", Abbreviation.of(thrown.toString()));
        Throwable result = thrown;
        if (cause != thrown.getCause()
                || !text.equals(thrown.toString())
                || Secrets.isIn(String.valueOf(thrown.getMessage()))
                || thrown.getSuppressed().length > 0) {
            result = new Copy(text, cause);
            copySuppressed(thrown, result, depth + 1);
        }
        result.setStackTrace(Frames.trim(thrown.getStackTrace()));
        return result;
    }

    private static void copySuppressed(Throwable from, Throwable to, int depth) {
        Stream.of(from.getSuppressed())
                .limit(SUPPRESSED_MAX)
                .flatMap(other -> Stream.ofNullable(shortened(other, depth)))
                .forEach(to::addSuppressed);
    }

    /** A copy of an exception that prints in the same way as the original. */
    private static final class Copy extends Exception {
        private static final long serialVersionUID = 1;

        Copy(String text, @Nullable Throwable cause) {
            super(text, cause);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the text begins with the name of the original class
        public String toString() {
            return String.valueOf(getMessage());
        }
    }
}
