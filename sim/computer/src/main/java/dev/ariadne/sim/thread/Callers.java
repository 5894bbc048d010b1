package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.schedule.LineTable;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.world.Mixer;
import java.lang.StackWalker.StackFrame;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Inspects the chain of calls by which a thread of one process has reached its current operation. All methods run on that thread. */
final class Callers {
    /** Enough frames to get from a socket, through a driver and a framework, to the application's code. */
    private static final int FRAMES_HASHED = 96;

    private static final int LINES_MAX = 12;

    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final ThreadOwner owner;
    private final Predicate<String> isUserClass;
    private final LineTable table;
    private final Map<String, Optional<LineTable.UserClass>> classes = new HashMap<>();
    private final Map<String, Boolean> userClasses = new HashMap<>();
    private final Map<String, Long> checksums = new HashMap<>();

    /** The result of {@link #hash} for each {@linkplain Backtraces#fingerprint fingerprint}. */
    private final Map<Long, Integer> hashes = new HashMap<>();

    Callers(ThreadOwner owner, Predicate<String> isUserClass, LineTable table) {
        this.owner = owner;
        this.isUserClass = isUserClass;
        this.table = table;
    }

    /** Returns a source line as the run's plan names it. */
    StackTraceElement inPlan(StackTraceElement line) {
        return line.getLineNumber() < 0
                ? line
                : userClass(line.getClassName()).map(type -> type.inPlan(line)).orElse(line);
    }

    /** Omits the method of a library's frame, because it is costly to look up and no hash needs it. */
    private StackTraceElement lineInPlan(StackFrame frame) {
        String method = userClass(frame.getClassName()).isPresent() ? frame.getMethodName() : "";
        return inPlan(new StackTraceElement(frame.getClassName(), method, null, frame.getLineNumber()));
    }

    private Optional<LineTable.UserClass> userClass(String name) {
        return classes.computeIfAbsent(name, any -> owner.userClassFile(name).map(file -> table.classOf(name, file)));
    }

    /** Returns the frames of the program that have source lines. Other frames differ between traced and untraced runs. */
    private static Stream<StackFrame> ofProgram(Stream<StackFrame> frames) {
        return frames.takeWhile(frame -> frame.getDeclaringClass() != Thread.class)
                .filter(frame -> ProgramLoaders.isProgram(frame.getDeclaringClass()) && frame.getLineNumber() >= 0);
    }

    /** Hashes the innermost frames, including those of libraries. Plans contain the result. */
    int hash() {
        OptionalLong stack = Backtraces.fingerprint();
        return stack.isPresent() ? hashes.computeIfAbsent(stack.getAsLong(), any -> walkAndHash()) : walkAndHash();
    }

    private int walkAndHash() {
        return Long.hashCode(WALKER.walk(frames -> ofProgram(frames)
                .limit(FRAMES_HASHED)
                .map(this::lineInPlan)
                .mapToLong(frame -> 31L * frame.getClassName().hashCode() + frame.getLineNumber())
                .reduce(0, (hash, frame) -> 1_000_003 * hash + frame)));
    }

    /** Hashes a few frames for the site names that end with a tilde and a hash. Saved plans contain the result. */
    int shortHash() {
        return WALKER.walk(frames -> ofProgram(frames)
                .limit(6)
                .map(this::lineInPlan)
                .mapToInt(frame -> frame.getClassName().hashCode() + frame.getLineNumber())
                .reduce(0, (hash, frame) -> 31 * hash + frame));
    }

    /** Returns the innermost frames of the user's code. */
    List<StackTraceElement> userLines() {
        return userLines(LINES_MAX);
    }

    private List<StackTraceElement> userLines(int limit) {
        return WALKER.walk(frames -> ofProgram(frames)
                .filter(frame -> userClasses.computeIfAbsent(frame.getClassName(), isUserClass::test))
                .limit(limit)
                .map(frame -> new StackTraceElement(
                        frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber()))
                .toList());
    }

    /** Returns the step that the thread is about to pass. */
    Step newStep(String id, boolean isDisk) {
        List<StackTraceElement> lines = userLines(FRAMES_HASHED);
        long code = lines.stream()
                .mapToLong(line -> Mixer.fold(
                        checksums.computeIfAbsent(line.getClassName(), owner::checksumOf), line.getLineNumber()))
                .reduce(0, Mixer::fold);
        return new Step(id, lines.stream().limit(LINES_MAX).toList(), isDisk, code);
    }
}
