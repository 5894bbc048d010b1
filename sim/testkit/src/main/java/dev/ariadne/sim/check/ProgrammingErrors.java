package dev.ariadne.sim.check;

import dev.ariadne.sim.hook.TraceHooks;
import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Recognizes the exceptions that no API uses to report an outage. The methods run no code of the program, so they do not affect a run. */
final class ProgrammingErrors {
    /** Bounds the search through an exception's causes, which can form a cycle. */
    private static final int CAUSES_MAX = 20;

    /** Matches the utilities that throw on behalf of their caller. */
    private static final Pattern CHECKS =
            Pattern.compile(".*\\.((Preconditions|Validate|Asserts?|Args)\\.\\w+|orElseThrow)");

    private ProgrammingErrors() {}

    /** Returns an exception followed by its causes. */
    static List<Throwable> chain(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable next = thrown; next != null && chain.size() < CAUSES_MAX; next = TraceHooks.causeOf(next)) {
            chain.add(next);
        }
        return chain;
    }

    /** Returns the innermost programming error among an exception and its causes. */
    static Optional<Throwable> find(Throwable thrown) {
        return chain(thrown).stream().filter(ProgrammingErrors::isError).reduce((outer, inner) -> inner);
    }

    /** Like {@link #find}, but ignores an argument check of the user's code, such as Kotlin's {@code require} on the status of a response. */
    static Optional<Throwable> findInOperation(Throwable thrown, Predicate<String> isUserClass) {
        return chain(thrown).stream()
                .filter(ProgrammingErrors::isError)
                .filter(error -> error.getClass() != IllegalArgumentException.class || !isThrownBy(error, isUserClass))
                .reduce((outer, inner) -> inner);
    }

    /** Returns whether an exception has a programming error that the user's code has not thrown to reject an argument or a state. */
    static boolean isUnintended(Throwable thrown, Predicate<String> isUserClass) {
        return chain(thrown).stream()
                .filter(ProgrammingErrors::isError)
                .anyMatch(error -> ErrorTypes.include(error) || !isThrownBy(error, isUserClass));
    }

    private static boolean isError(Throwable thrown) {
        Class<?> type = thrown.getClass();
        if (type == IllegalStateException.class || type == NoSuchElementException.class) {
            return TraceHooks.causeOf(thrown) == null && Misuse.isReportedBy(thrown);
        } else if (type == IllegalArgumentException.class) {
            // A typical case is a remaining time that has become negative.
            return TraceHooks.causeOf(thrown) == null;
        }
        return ErrorTypes.include(thrown);
    }

    /** The user's code rejects bad arguments on purpose. If a library or the JDK rejects a call of the user's code, that code has broken a contract. */
    private static boolean isThrownBy(Throwable thrown, Predicate<String> isUserClass) {
        return Arrays.stream(Stacks.of(thrown))
                .dropWhile(frame -> CHECKS.matcher(frame.getClassName() + "." + frame.getMethodName())
                        .matches())
                .limit(1)
                .allMatch(frame -> isUserClass.test(frame.getClassName()));
    }

    /** Returns the type and the message of an exception. */
    static String describe(Throwable thrown) {
        String message = TraceHooks.messageOf(thrown);
        return thrown.getClass().getSimpleName() + (message == null ? "" : ": " + message);
    }
}
