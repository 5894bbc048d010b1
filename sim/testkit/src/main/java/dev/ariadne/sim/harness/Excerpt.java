package dev.ariadne.sim.harness;

import dev.ariadne.sim.world.Trace;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jetbrains.annotations.ApiStatus.Internal;

/** A range of a run's trace, with the stack that recorded each line. */
@Internal
public record Excerpt(Fingerprint whole, List<Line> lines) {
    /** Packages whose frames can differ between two identical runs. */
    private static final List<String> SCHEDULER = List.of("dev.ariadne.sim.thread.", "dev.ariadne.sim.hook.");

    /** Limits memory use, since an excerpt can have a hundred thousand lines. */
    private static final int CALLS_MAX = 32;

    /**
     * A line of the trace.
     *
     * @param record the record's number; for a detail, the number of the previous record
     * @param hash the hash of the trace after this line
     * @param stack the calls that recorded the line, innermost first
     */
    public record Line(long record, long hash, String text, List<String> stack) {}

    /**
     * A range of records.
     *
     * @param from the number of the first record
     * @param to the number after the last record
     * @param isDetailed whether details are included; see {@link Trace#tellsDetails}
     */
    public record Stretch(long from, long to, boolean isDetailed) {}

    /** Performs a run and keeps the given range of its trace. */
    public static Excerpt of(Stretch stretch, Function<Trace, Fingerprint> run) {
        List<Line> lines = new ArrayList<>();
        Map<List<String>, List<String>> stacks = new LinkedHashMap<>(); // shares equal stacks
        Trace[] trace = new Trace[1];
        trace[0] = Trace.excerpt(Fingerprint.EVERY, Math.max(1, stretch.from), stretch.to, stretch.isDetailed, text -> {
            List<String> stack = stack(stretch.isDetailed);
            List<String> known = stacks.putIfAbsent(stack, stack);
            lines.add(new Line(trace[0].records(), trace[0].hash(), text, known == null ? stack : known));
        });
        return new Excerpt(run.apply(trace[0]), lines);
    }

    /** Returns the current stack, from the trace's caller to the world's event loop or the start of the thread. */
    private static List<String> stack(boolean isDetailed) {
        return StackWalker.getInstance()
                .walk(frames -> frames.map(StackWalker.StackFrame::toStackTraceElement)
                        .dropWhile(frame -> !frame.getClassName().equals(Trace.class.getName()))
                        .dropWhile(frame -> frame.getClassName().equals(Trace.class.getName()))
                        .takeWhile(frame -> !frame.getMethodName().equals("runUntil")
                                && !frame.getClassName().equals(World.class.getName())
                                && !frame.getClassName().equals(Excerpt.class.getName()))
                        .filter(frame -> !isDetailed || SCHEDULER.stream().noneMatch(frame.getClassName()::startsWith))
                        .limit(CALLS_MAX)
                        .map(StackTraceElement::toString)
                        .toList());
    }

    /** Returns the length of the common prefix of two excerpts. */
    int common(Excerpt other, boolean isDetailed) {
        int at = 0;
        while (at < Math.min(lines.size(), other.lines.size())
                && isSame(lines.get(at), other.lines.get(at), isDetailed)) {
            at++;
        }
        return at;
    }

    /** Stacks are compared only for details, because a different JDK can produce the same record through different calls. */
    private static boolean isSame(Line left, Line right, boolean isDetailed) {
        return left.record == right.record
                && left.hash == right.hash
                && left.text.equals(right.text)
                && (!isDetailed || left.stack.equals(right.stack));
    }
}
