package dev.ariadne.sim.suite.advice;

import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.check.ErrorTypes;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.schedule.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares a run with a fault to the same run without it. An existing test does not expect the fault, so its failure alone means nothing. Only
 * these outcomes raise an alarm:
 *
 * <ul>
 *   <li>The test's own call meets the fault and returns, and the test then rejects a result.
 *   <li>The main code throws an exception that does not have the injected error among its causes.
 *   <li>The log has a new uncaught exception, or a new exception that indicates a programming error.
 *   <li>The test waits in the main code forever.
 * </ul>
 */
public final class Oracles {
    /** Matches the messages of the injected errors. Libraries often copy the message instead of keeping the exception. */
    private static final Pattern INJECTED = Pattern.compile("(?i)\\(injected\\)|Connection reset|Broken pipe");

    private static final Pattern TIMEOUT = Pattern.compile(".*(Timeout|TimedOut).*");

    /** Bounds the search through an exception's causes, which can form a cycle. */
    private static final int RELATED_MAX = 100;

    private final ProjectCode code;
    private final Set<StackTraceElement> usualHandlers;
    private final Set<String> usualGroups;

    /**
     * A suspicious outcome.
     *
     * @param group is equal for the alarms that probably have one cause. It does not depend on the test, the fault or line numbers.
     *     It is part of the IDs of findings, so it must not change.
     * @param cause a sentence that names a line of the main code
     */
    public record Alarm(String group, String cause, String message) {}

    /** @param calm the run without faults */
    public Oracles(ProjectCode code, FaultedRun calm) {
        this.code = code;
        usualHandlers = Set.copyOf(calm.handlers());
        usualGroups = ofLog(calm).map(Alarm::group).collect(Collectors.toSet());
    }

    /**
     * Returns the alarms of a run, each with a different cause.
     *
     * @param failure the test's exception or the violation that ended the run; null if the test passed
     */
    public List<Alarm> check(FaultedRun run, @Nullable SeedFailure failure) {
        Map<String, Alarm> alarms = new LinkedHashMap<>();
        Stream.concat(
                        Stream.ofNullable(failure).flatMap(each -> ofFailure(run, each).stream()),
                        ofLog(run).filter(alarm -> !usualGroups.contains(alarm.group)))
                .forEach(alarm -> alarms.putIfAbsent(alarm.group, alarm));
        return List.copyOf(alarms.values());
    }

    private Optional<Alarm> ofFailure(FaultedRun run, SeedFailure failure) {
        return switch (FailureType.of(failure.violation())) {
            case DEADLOCK -> ofHang(List.of(failure.where().getStackTrace()), failure);
            case BUDGET -> ofHang(run.finalStack(), failure);
            case UNCAUGHT -> ofException(run, failure.where());
            default -> Optional.empty();
        };
    }

    /** A test that waits in its own code for the result of a failed operation shows no bug. */
    private Optional<Alarm> ofHang(List<StackTraceElement> stack, SeedFailure failure) {
        return placeOf(stack)
                .map(place -> new Alarm(
                        "hang " + FindingId.statementAt(place),
                        "The test never returns from " + describe(place) + ".",
                        failure.violation().detail()));
    }

    private Optional<Alarm> ofException(FaultedRun run, Throwable thrown) {
        List<Throwable> related = relatedTo(thrown);
        if (related.stream().anyMatch(each -> INJECTED.matcher(each.toString()).find())) {
            return Optional.empty();
        }
        // JUnit and its assertions may have wrapped the exception of the main code.
        Throwable origin =
                related.stream().filter(this::isOfMainCode).findFirst().orElse(null);
        if (origin == null) {
            return ofRejectedResult(run, thrown);
        } else if (related.stream()
                .anyMatch(each -> TIMEOUT.matcher(each.getClass().getName()).matches())) {
            return Optional.empty(); // a mock server often has no response for a retry
        }
        origin = Stream.iterate(origin, Objects::nonNull, Throwable::getCause)
                .limit(RELATED_MAX)
                .filter(this::isOfMainCode)
                .reduce(origin, (outer, inner) -> inner);
        return thrownAt(origin.getClass().getName(), origin.toString(), List.of(origin.getStackTrace()), false);
    }

    private boolean isOfMainCode(Throwable thrown) {
        return !code.mainFrames(List.of(thrown.getStackTrace())).isEmpty();
    }

    /** Returns an exception with its causes and its suppressed exceptions, the outermost first. */
    private static List<Throwable> relatedTo(Throwable thrown) {
        List<Throwable> all = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < all.size() && all.size() < RELATED_MAX; i++) {
            Stream.ofNullable(all.get(i).getCause()).forEach(all::add);
            all.addAll(List.of(all.get(i).getSuppressed()));
        }
        return all;
    }

    private Optional<Alarm> ofRejectedResult(FaultedRun run, Throwable thrown) {
        List<StackTraceElement> stack = run.faultStack();
        boolean isOwnCall = stack.stream().anyMatch(code::isTest)
                && stack.stream().anyMatch(frame -> frame.getClassName().matches("org\\.(junit|testng)\\..*"));
        List<StackTraceElement> handlers = run.handlers().stream()
                .filter(handler -> !usualHandlers.contains(handler) && depthOf(handler, stack) >= 0)
                .toList();
        if (!isOwnCall || handlers.stream().anyMatch(code::isTest)) {
            return Optional.empty();
        }
        // The outermost handler is the one that has not passed the error on.
        Optional<StackTraceElement> caught =
                handlers.stream().max(Comparator.comparingInt(handler -> depthOf(handler, stack)));
        return caught.or(() -> placeOf(stack))
                .map(place -> new Alarm(
                        "hidden error " + FindingId.statementAt(place),
                        "The main code returns normally after an error "
                                + (caught.isPresent() ? "that it catches in " : "in ") + describe(place)
                                + ", and the test then fails.",
                        thrown.toString()));
    }

    /** Returns the innermost position of a handler's method in a stack, or -1. */
    private static int depthOf(StackTraceElement handler, List<StackTraceElement> stack) {
        return stack.stream()
                .map(frame -> frame.getClassName() + "." + frame.getMethodName())
                .toList()
                .indexOf(handler.getClassName() + "." + handler.getMethodName());
    }

    private Stream<Alarm> ofLog(FaultedRun run) {
        return LoggedException.allIn(run.log()).stream().flatMap(logged -> {
            // A thread of the test may let any error escape.
            boolean endsThread = logged.isUncaught() && logged.stack().stream().noneMatch(code::isTest);
            return endsThread || ErrorTypes.includeName(logged.type())
                    ? thrownAt(logged.type(), logged.text(), logged.stack(), endsThread).stream()
                    : Stream.empty();
        });
    }

    private Optional<Alarm> thrownAt(String type, String text, List<StackTraceElement> stack, boolean endsThread) {
        List<StackTraceElement> frames = code.mainFrames(stack);
        if (frames.isEmpty()) {
            return Optional.empty();
        } else if (endsThread) {
            // Errors from many lines can escape through the same task.
            StackTraceElement task = frames.get(frames.size() - 1);
            return Optional.of(new Alarm(
                    "dead thread " + MethodLines.withoutNumbers(task.getClassName() + "." + task.getMethodName()),
                    "An uncaught exception ends the thread that runs " + methodOf(task) + ".",
                    text));
        }
        // A broken object throws the same exception from several methods.
        StackTraceElement place = frames.get(0);
        String group = text.equals(type)
                ? FindingId.statementAt(place) + " " + type
                : place.getClassName() + " " + text.replaceAll("\\S*\\d\\S*", "");
        return Optional.of(new Alarm(
                group, describe(place) + " throws " + withoutPackage(type) + " instead of the injected error.", text));
    }

    private Optional<StackTraceElement> placeOf(List<StackTraceElement> stack) {
        return code.mainFrames(stack).stream().findFirst();
    }

    private static String describe(StackTraceElement frame) {
        return methodOf(frame) + " (" + Step.line(frame) + ")";
    }

    private static String methodOf(StackTraceElement frame) {
        return withoutPackage(frame.getClassName()) + "." + frame.getMethodName();
    }

    private static String withoutPackage(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }
}
