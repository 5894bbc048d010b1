package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.hook.Gone;
import dev.ariadne.sim.hook.TraceHooks;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.observe.Thrown;
import dev.ariadne.sim.observe.Thrown.Fate;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Records the {@link CodePath} of a process in a traced run. */
final class PathRecorder {
    /** The size of the table of recent steps. A collision only costs an additional step. */
    private static final int SLOTS = 1_024;

    private static final int EXCEPTIONS_MAX = 5_000;
    private static final int EXCEPTIONS_TRACKED = 32;
    private static final int ACTIVITIES_PER_LINE = 50;

    private record Tracked(Throwable thrown, Thrown record) {}

    private final ThreadedHost host;
    private final Predicate<String> isLibrary;
    private final CodePath path;
    private boolean keepsSteps;
    private final CodePath.@Nullable Step[] recent = new CodePath.Step[SLOTS];

    /** The latest exceptions. A map would assign identity hashes to them, which the program could observe. */
    private final ArrayDeque<Tracked> tracked = new ArrayDeque<>();

    private final Map<Integer, Integer> activitiesByLine = new HashMap<>();
    private final Set<Long> branches = new HashSet<>();

    /** The current line of each method that one thread is executing. */
    static final class Position {
        private static final int PAGE = 256;

        /** Each method has its own slot, because collisions would depend on the order in which the JVM has rewritten classes. */
        private SourceLine[][] pages = new SourceLine[0][];

        /** Whether the thread has executed a line of the user's code since the last sample of its stack. */
        boolean hasMoved = true;

        /** Whether a reading of a clock has had no user code in its stack, and no line of that code has run since. */
        boolean isOutsideUserCode;

        @Nullable
        SourceLine replace(SourceLine method, @Nullable SourceLine line) {
            hasMoved = true;
            isOutsideUserCode = false;
            int page = method.index() / PAGE;
            if (page >= pages.length) {
                SourceLine[][] more = new SourceLine[2 * page + 1][];
                System.arraycopy(pages, 0, more, 0, pages.length);
                pages = more;
            }
            if (pages[page] == null) {
                pages[page] = new SourceLine[PAGE];
            }
            @Nullable SourceLine[] lines = pages[page];
            SourceLine previous = lines[method.index() % PAGE];
            lines[method.index() % PAGE] = line;
            return previous;
        }
    }

    /** @param isLibrary selects the classes to omit, which report their lines only because they are in the jar of the user's service */
    PathRecorder(ThreadedHost host, Predicate<String> isLibrary) {
        this.host = host;
        this.isLibrary = isLibrary;
        path = new CodePath(host.id(), host.worldNow());
        keepsSteps = !host.trace().isOutline();
        host.trace().attach(path);
        TraceHooks.listenToLines();
    }

    /** Is called for every line, with the hooks enabled. */
    void executes(int thread, Position position, SourceLine line) {
        SourceLine previous = position.replace(line.first(), line);
        SourceLine from = line == line.first() ? null : previous;
        long now = host.worldNow();
        int slot = Math.floorMod(31 * line.index() + (from == null ? 0 : from.index()), SLOTS);
        CodePath.Step last = recent[slot];
        boolean isKnown = last != null && last.line() == line && last.from() == from;
        if (last == null || !isKnown || (keepsSteps && last.time() != now)) {
            CodePath.Step step = new CodePath.Step(now, thread, from, line);
            recent[slot] = step;
            SimThread.simulate(() -> add(step, isKnown));
        }
    }

    private void add(CodePath.Step step, boolean isKnownBranch) {
        if (isLibrary.test(step.line().frame().getClassName())) {
            return;
        }
        if (keepsSteps) {
            path.steps().add(step);
            keepsSteps = path.isComplete();
        }
        SourceLine from = step.from();
        // The odd factor spreads the hash codes of neighbouring lines.
        if (!isKnownBranch
                && branches.add((from == null ? -1 : from.index()) * 0x1_9e37_79b9L
                        + step.line().index())) {
            path.branches().add(step);
        }
    }

    /** Records that an exception has reached a catch clause, or else that it leaves the method of the given line. */
    void interrupts(SimThread thread, Position position, Throwable thrown, SourceLine line, boolean isCaught) {
        SourceLine interrupted = position.replace(line.first(), null);
        if (thrown instanceof Gone
                || thrown instanceof AssertionError
                || isLibrary.test(line.frame().getClassName())) {
            return;
        }
        Thrown record = find(thrown);
        if (record == null) {
            if (path.exceptions().size() == EXCEPTIONS_MAX) {
                return;
            }
            record = begin(thread, thrown, interrupted == null ? line : interrupted);
        } else if (interrupted != null && record.lines.stream().noneMatch(known -> known.first() == line.first())) {
            record.lines.add(interrupted);
        }
        record.fate = isCaught ? Fate.CAUGHT : Fate.ESCAPED;
        record.handler = isCaught ? line : record.handler;
    }

    private Thrown begin(SimThread thread, Throwable thrown, SourceLine line) {
        String description = describe(thrown);
        int activity = 0;
        if (activitiesByLine.merge(line.index(), 1, Integer::sum) <= ACTIVITIES_PER_LINE) {
            Origin origin = new Origin(thread.name(), List.of(line.frame()), false);
            activity = host.trace()
                    .add(host.worldNow(), host.id(), origin, Activity.Kind.EXCEPTION, "", 0, 0, 0, 0, description);
        }
        Thrown record = new Thrown(activity, host.worldNow(), typeOf(thrown), description);
        record.lines.add(line);
        path.exceptions().add(record);
        tracked.addFirst(new Tracked(thrown, record));
        if (tracked.size() > EXCEPTIONS_TRACKED) {
            tracked.removeLast();
        }
        return record;
    }

    /** Returns the simple name of an exception's class and its message, without running the program's code. */
    static String describe(Throwable thrown) {
        String message = TraceHooks.messageOf(thrown);
        return message == null ? typeOf(thrown) : typeOf(thrown) + ": " + message;
    }

    private static String typeOf(Throwable thrown) {
        return thrown.getClass().getName().replaceFirst(".*[.$]", "");
    }

    /** Returns the record of an exception or of one of its causes. */
    private @Nullable Thrown find(Throwable thrown) {
        Throwable next = thrown;
        for (int depth = 0; next != null && depth < 5; depth++) {
            for (Tracked known : tracked) {
                if (known.thrown == next) {
                    return known.record;
                }
            }
            next = TraceHooks.causeOf(next);
        }
        return null;
    }

    /** Changes the record of an exception that has left the user's code, if there is one. */
    void update(Throwable thrown, Consumer<Thrown> change) {
        Thrown record = find(thrown);
        if (record != null) {
            change.accept(record);
        }
    }

    void interrupted(ThreadState thread) {
        path.interruptions().add(thread);
    }

    /** Drops the references to the program's objects. */
    void close() {
        tracked.clear();
    }
}
