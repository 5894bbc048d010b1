package dev.ariadne.sim.machine;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.check.Tolerated;
import dev.ariadne.sim.thread.Stacks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Finds the programming errors and the failed writes that the user's code only logs or ignores.
 *
 * <p>An error is <em>pending</em> once it has left a method of the user's code, reached a general catch clause, or completed a future. It stops being
 * pending when a clause for its own type catches it, or when it ends an operation or a thread, because other checks see it then. A failed write is
 * pending while it is caught and not thrown again. This class reads stacks only after the run, so that it cannot affect the run.
 */
@Internal
public final class DroppedErrors {
    /** Bounds the memory for a program that drops an error in every request. */
    private static final int SIMILAR_MAX = 16;

    private static final Pattern WRITES = Pattern.compile("(?i).*(write|flush|force|sync$).*");

    private final List<Pending> pending = new ArrayList<>();

    /** The ways in which an exception passes the user's code. */
    enum Passage {
        CAUGHT,
        ESCAPED,
        STORED_IN_FUTURE,
    }

    /** Decides whether a fault may have damaged the files of a machine before a simulated time. */
    public interface FileDamage {
        boolean isPossible(int machine, long time);
    }

    /**
     * The latest place at which an error was seen.
     *
     * @param line null for a future
     */
    record Sighting(
            Passage passage, @Nullable SourceLine line, MachineProcess process, long time, boolean isInOperation) {
        String describe() {
            return switch (passage) {
                case CAUGHT -> "The handler at " + line + " caught it, and no operation failed with it.";
                case ESCAPED ->
                    "It escaped from the method at " + line + " to a library, and no operation failed with it.";
                case STORED_IN_FUTURE -> "It ended a task whose result was never retrieved.";
            };
        }
    }

    private record Pending(Throwable error, Sighting last) {}

    void add(Throwable thrown, Sighting sighting) {
        seen(thrown);
        boolean isCaught = sighting.passage == Passage.CAUGHT;
        boolean isHandled = isCaught && !Objects.requireNonNull(sighting.line).catchesEverything();

        ProgrammingErrors.chain(thrown).stream()
                .filter(cause ->
                        cause instanceof IOException ? isCaught : !isHandled && ProgrammingErrors.hasSuspectType(cause))
                .reduce((outer, inner) -> inner)
                .filter(error -> countSimilar(error, sighting) < SIMILAR_MAX)
                .ifPresent(error -> pending.add(new Pending(error, sighting)));
    }

    private long countSimilar(Throwable error, Sighting sighting) {
        return pending.stream()
                .filter(each ->
                        each.error.getClass() == error.getClass() && Objects.equals(each.last.line, sighting.line))
                .count();
    }

    /** Must be called when an exception has reached a place at which it is no longer dropped. */
    void seen(Throwable thrown) {
        for (Throwable cause : pending.isEmpty() ? List.<Throwable>of() : ProgrammingErrors.chain(thrown)) {
            pending.removeIf(each -> each.error == cause);
        }
    }

    /** Must be called when the test has ended. */
    void report(Alarms alarms, FileDamage damage, Consumer<Tolerated> tolerated) {
        for (Pending each : pending) {
            Throwable error = each.error;
            MachineProcess process = each.last.process;
            // Code that recovers a torn file may use the exceptions of its parser to find the end of the valid data.
            boolean isExplained =
                    damage.isPossible(process.host.id(), each.last.time) && ProgrammingErrors.canComeFromBadData(error);
            if (error instanceof IOException && isFailedWrite(each)) {
                tolerated.accept(new Tolerated(
                        Tolerated.Kind.SWALLOWED_WRITE_ERROR,
                        String.valueOf(each.last.line),
                        each.last.line + " caught a failed write and continued: " + ProgrammingErrors.describe(error)));
            } else if (!isExplained && isBug(error, process)) {
                String detail = String.format(
                        Locale.ROOT,
                        "%s was thrown on %s at %.3f s.\n%s",
                        ProgrammingErrors.describe(error),
                        process.name(),
                        each.last.time / 1e9,
                        each.last.describe());
                StackTraceElement[] fromUser = Arrays.stream(Stacks.of(error))
                        .dropWhile(frame -> !process.isUserClass(frame.getClassName()))
                        .toArray(StackTraceElement[]::new);
                alarms.report(Observation.doubtful(GenericCheck.PROGRAMMING_ERROR, detail, fromUser, error));
            }
        }
    }

    void forgetAfter(long time) {
        pending.removeIf(each -> each.last.time > time);
    }

    /** Releases the exceptions, which would keep the program's objects alive. */
    void clear() {
        pending.clear();
    }

    /** A server can do nothing about a client that has gone, so a failed send counts only inside an operation. */
    private static boolean isFailedWrite(Pending caught) {
        List<StackTraceElement> ofJdk = Arrays.stream(caught.error.getStackTrace())
                .takeWhile(frame -> !Stacks.isOfProgram(frame))
                .toList();
        return ofJdk.stream()
                        .anyMatch(frame -> WRITES.matcher(frame.getMethodName()).matches())
                && (caught.last.isInOperation
                        || ofJdk.stream()
                                .anyMatch(frame -> frame.getClassName().contains("File")
                                        && !frame.getClassName().contains("Dispatcher")));
    }

    /** Initializers probe their platform, {@code assertThrows} provokes errors, and {@link SwallowedAssertions} follows the test's own assertions. */
    private static boolean isBug(Throwable error, MachineProcess process) {
        List<StackTraceElement> stack = List.of(Stacks.of(error));
        return ProgrammingErrors.isUnintended(error, process::isUserClass)
                && !process.alarms.isTestAssertion(error)
                && stack.stream().anyMatch(frame -> process.isUserClass(frame.getClassName()))
                && Arrays.stream(error.getStackTrace())
                        .noneMatch(frame -> frame.getMethodName().matches("<clinit>|\\$ariadne\\$initialize")
                                || SwallowedAssertions.isOfTestLibrary(frame));
    }
}
