package dev.ariadne.sim.engine.run;

import com.google.common.collect.Streams;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.Checks;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Wording;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.machine.DeadlockError;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Origin;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Says which check has failed. A named check is identified by its name, and an assertion or exception by its source
 * line. A {@link FindingId} also separates the bugs that fail one check.
 *
 * @param title what failed, such as "Assertion failed"
 * @param place the frame of the user's code, or the opening words of an oracle's message; an empty string if the title alone identifies the kind
 */
public record FailureKind(String title, String place) {
    private static final Predicate<String> IS_PLAIN_WORD =
            Pattern.compile("[A-Za-z']+[,:;]?").asMatchPredicate();

    private static final Pattern EXCEPTION = Pattern.compile("\\.\\w+(Exception|Error)\\b");
    private static final String ASSERTION = "Assertion failed";

    /** Bounds the search through an exception's causes, which can form a cycle. */
    private static final int CAUSES_MAX = 20;

    /** Stands in for the stack of a failure that belongs to no source line, such as the violation of an oracle. */
    public static final class NoStack extends AssertionError {
        private static final long serialVersionUID = 1;

        public NoStack(String message, @Nullable Throwable cause) {
            super(message, cause);
            setStackTrace(new StackTraceElement[0]);
        }
    }

    public static FailureKind of(SeedFailure failure) {
        if (failure.where() instanceof NoStack message) {
            // The values in a message differ from seed to seed, so only the words before them identify the oracle's
            // statement.
            String opening = Stream.of(String.valueOf(message.getMessage()).split("\\s+"))
                    .dropWhile(IS_PLAIN_WORD.negate())
                    .takeWhile(IS_PLAIN_WORD)
                    .collect(Collectors.joining(" "));
            return new FailureKind(failure.violation().check(), opening);
        }
        String place = isNamed(failure) || hasArbitraryStack(failure)
                ? ""
                : frame(failure.where())
                        .map(frame -> frame.getClassName() + ":" + frame.getLineNumber())
                        .orElse("");
        return new FailureKind(title(failure), place);
    }

    /** Returns the title followed by the source line, such as "Assertion failed at StoreTest.java:31". */
    public static String headline(SeedFailure failure) {
        if (isOfSimulator(failure)) {
            return title(failure); // its stack shows only where the test was waiting
        }
        return title(failure)
                + frame(failure.where())
                        .map(frame -> " at " + Origin.line(frame))
                        .orElse("");
    }

    private static String title(SeedFailure failure) {
        String check = failure.violation().check();
        Throwable origin = origin(failure.where());
        String ofThrown =
                origin instanceof AssertionError ? ASSERTION : origin.getClass().getSimpleName();
        return switch (FailureType.of(failure.violation())) {
            case UNCAUGHT -> origin instanceof AssertionError ? ASSERTION : "Uncaught " + ofThrown;
            case ESCAPE -> "Simulation escape (WayOut)";
            case BUDGET -> "Budget exceeded";
            case EXPLICIT_FAILURE -> ASSERTION;
            case DEADLOCK, HANG -> check;
            default -> {
                if (isThrown(failure)) {
                    yield failure.where() instanceof DeadlockError ? FailureType.DEADLOCK.label : ofThrown;
                }
                yield isOfSimulator(failure) || failure.where() instanceof Alarm
                        ? check
                        : "Check \"" + check + "\" failed";
            }
        };
    }

    /** Returns the {@link Wording} of a failure. The IDs of findings depend on this result. */
    static String wording(SeedFailure failure) {
        Throwable where = failure.where();
        String detail = failure.violation().detail();
        if (isDeadlock(failure)) {
            return Stream.concat(Stream.of(where), Stream.of(where.getSuppressed()))
                    .map(Wording::methodOf)
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(" "));
        } else if (where instanceof NoStack || hasArbitraryStack(failure)) {
            return "";
        } else if (isOfSimulator(failure) && where.getSuppressed().length > 0) {
            return "";
        } else if (FailureType.of(failure.violation()) == FailureType.SERVER_EXITED) {
            // The detail ends with the server's log, whose last exception is usually the root cause.
            return Wording.ofFirstSentence(detail)
                    + Streams.findLast(EXCEPTION.matcher(detail).results())
                            .map(MatchResult::group)
                            .orElse("");
        } else if (isNamed(failure)) {
            return isOfSimulator(failure) ? Wording.ofFirstSentence(detail) : Wording.ofMessage(detail);
        }
        return Wording.of(firstOfGroup(where));
    }

    /** Returns the frames that locate a failure, the innermost first. An assertion also has its caller. */
    static List<StackTraceElement> location(SeedFailure failure) {
        Throwable where = failure.where();
        if (isOfSimulator(failure)) { // a client that did not finish has supplied its stack
            return Stream.of(where.getSuppressed())
                    .flatMap(stuck -> Streams.findLast(Stream.of(stuck.getStackTrace())
                                    .filter(frame -> Frames.isOfUser(frame)
                                            && !frame.getClassName().endsWith("$$Lambda")))
                            .stream())
                    .toList();
        } else if (where instanceof NoStack || of(failure).place.isEmpty()) {
            return List.of();
        }
        return Stream.of(origin(where).getStackTrace())
                .dropWhile(frame -> !Frames.isOfUser(frame))
                .takeWhile(Frames::isOfUser)
                .limit(
                        isAssertion(failure)
                                        && !frame(where)
                                                .orElseThrow()
                                                .getMethodName()
                                                .contains("lambda$")
                                ? 2
                                : 1)
                .toList();
    }

    /** Returns whether an assertion or a named check of the test has failed. */
    public static boolean isAssertion(SeedFailure failure) {
        return title(failure).equals(ASSERTION) || (isNamed(failure) && !isOfSimulator(failure));
    }

    /** Returns whether a method of Ariadne rejected the user's call. The exception then describes the mistake. */
    public static boolean isMisuse(SeedFailure failure) {
        Throwable origin = origin(failure.where());
        return (origin instanceof IllegalArgumentException || origin instanceof IllegalStateException)
                && Frames.isThrownByApi(origin);
    }

    /** Returns whether the test method itself threw the exception. */
    private static boolean isThrown(SeedFailure failure) {
        return failure.violation().check().equals(failure.where().getClass().getSimpleName());
    }

    /** Returns whether the innermost frame differs between seeds that have the same bug. */
    private static boolean hasArbitraryStack(SeedFailure failure) {
        return isDeadlock(failure)
                || FailureType.of(failure.violation()) == FailureType.HANG
                || failure.where() instanceof StackOverflowError;
    }

    public static boolean isDeadlock(SeedFailure failure) {
        return FailureType.of(failure.violation()) == FailureType.DEADLOCK || failure.where() instanceof DeadlockError;
    }

    /** Returns whether a named check failed, so that Ariadne created the exception only to record a stack. */
    private static boolean isNamed(SeedFailure failure) {
        StackTraceElement[] stack = failure.where().getStackTrace();
        return failure.where().getClass() == AssertionError.class
                && !isThrown(failure)
                && !List.of(FailureType.EXPLICIT_FAILURE, FailureType.HANG, FailureType.UNCAUGHT)
                        .contains(FailureType.of(failure.violation()))
                && stack.length > 0
                && Frames.isOfAriadne(stack[0]);
    }

    /** Returns whether the failed check is one of Ariadne's own, as opposed to one that the test declares with {@code always}. */
    private static boolean isOfSimulator(SeedFailure failure) {
        return isNamed(failure)
                && !failure.where().getStackTrace()[0].getClassName().equals(Checks.class.getName());
    }

    /** Returns the frame of the user's code that the headline of a failure names. */
    public static Optional<StackTraceElement> frame(Throwable thrown) {
        return Frames.firstOfUser(origin(thrown));
    }

    /** Returns the innermost cause whose stack trace contains the user's code. For grouped assertions, this is the first assertion that failed. */
    private static Throwable origin(Throwable thrown) {
        Throwable origin = thrown;
        Throwable next = thrown;
        for (int depth = 0; next != null && depth < CAUSES_MAX; depth++) {
            boolean wrapsException = origin instanceof AssertionError && !(next instanceof AssertionError);
            origin = !wrapsException && Frames.firstOfUser(next).isPresent() ? next : origin;
            List<?> grouped = groupedFailures(next);
            next = grouped.isEmpty() ? next.getCause() : (Throwable) grouped.get(0);
        }
        return origin;
    }

    /** Returns the first of several grouped failures, or else the exception itself. */
    public static Throwable firstOfGroup(Throwable thrown) {
        List<?> grouped = groupedFailures(thrown);
        return grouped.isEmpty() ? thrown : (Throwable) grouped.get(0);
    }

    /** Returns the failures within a {@code MultipleFailuresError}. This uses reflection, because only tests have that class. */
    public static List<?> groupedFailures(Throwable thrown) {
        try {
            return Frames.isA(thrown, "org.opentest4j.MultipleFailuresError")
                    ? (List<?>) thrown.getClass().getMethod("getFailures").invoke(thrown)
                    : List.of();
        } catch (ReflectiveOperationException inaccessible) {
            return List.of();
        }
    }
}
