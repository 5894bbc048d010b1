package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.observe.CodePath;
import dev.ariadne.sim.observe.ThreadState;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the stack of the thread that threw or is stuck, and the threads that it waits for. */
public final class ThreadStacks {
    private static final int FRAMES_MAX = 12;
    private static final int THREADS_MAX = 4;
    private static final int CAUSES_MAX = 10;
    private static final int MESSAGE_LENGTH_MAX = 140;

    /** Other threads are shown if they have waited this long without a timeout. */
    private static final long STUCK_NANOS = 2_000_000_000L;

    private final Chronicle run;
    private final Throwable failure;
    private final Predicate<StackTraceElement> isShown;
    private final List<Activity> deadlock;
    private final List<ThreadState> threads;

    /** @param isShown selects the frames of the program and its libraries */
    ThreadStacks(Chronicle run, Throwable failure, Predicate<StackTraceElement> isShown) {
        this.run = run;
        this.failure = failure;
        this.isShown = isShown;
        deadlock = run.activities().stream()
                .filter(each -> each.kind() == Kind.LOCK_WAIT || each.kind() == Kind.LOCK_HELD)
                .toList();
        long time = deadlock.isEmpty()
                ? run.violation().map(Event::time).orElse(0L)
                : deadlock.get(0).time();
        Set<String> names = new TreeSet<>();
        threads = statesOf(run)
                .filter(thread -> thread.time() >= time
                        && names.add(thread.machine()
                                + thread.name()
                                + thread.origin().line()))
                .sorted(Comparator.comparingLong(thread -> -thread.waitedNanos()))
                .toList();
    }

    private static Stream<ThreadState> statesOf(Chronicle run) {
        return run.attachments(CodePath.class).stream().flatMap(path -> path.interruptions().stream());
    }

    /** Returns an exception and its causes, which can form a cycle. */
    public static List<Throwable> chainOf(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(CAUSES_MAX)
                .toList();
    }

    /** Returns the waiting thread whose stack a generic check has reported. */
    Optional<ThreadState> failingThread() {
        List<String> reported = frames(List.of(failure.getStackTrace()));
        return threads.stream()
                .filter(thread -> failure instanceof Alarm
                        && failure.getCause() == null
                        && frames(thread.stack()).equals(reported))
                .findFirst();
    }

    /** @param passing a passing run, which shows the places where a long wait is normal */
    List<Section> sections(Optional<Chronicle> passing) {
        Set<ThreadState> shown = new LinkedHashSet<>();
        Stream.concat(
                        failingThread().stream(),
                        threads.stream()
                                .filter(thread -> !lockActivities(thread).isEmpty()))
                .forEach(thread -> addWithHolders(thread, shown));
        List<Section> sections = new ArrayList<>();
        if (shown.isEmpty()) {
            sections.add(thrownStack());
        }
        Set<List<String>> known = shown.stream()
                .map(thread -> frames(thread.stack()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        threads.stream()
                .filter(thread -> isStuck(thread)
                        && (passing.isPresent() || !waitedBeforeFaults(thread))
                        && passing.stream().noneMatch(other -> alsoWaitsIn(other, thread))
                        && known.add(frames(thread.stack())))
                .limit(THREADS_MAX / 2)
                .forEach(thread -> addWithHolders(thread, shown));
        shown.stream().limit(THREADS_MAX).map(this::describe).forEach(sections::add);
        return sections;
    }

    /** Without a passing run for comparison, a wait that began before the first fault counts as idle, unless it is for a lock or a socket. */
    private boolean waitedBeforeFaults(ThreadState thread) {
        return thread.lock() == null
                && !usesSocket(thread)
                && run.events().stream()
                        .filter(event -> event.is(EventKind.NEMESIS))
                        .limit(1)
                        .anyMatch(first -> thread.waitStart() < first.time());
    }

    /** Returns whether a thread of another run stops at the same place, and not much later. */
    private boolean alsoWaitsIn(Chronicle other, ThreadState thread) {
        return statesOf(other)
                .anyMatch(twin -> twin.waitStart() < thread.waitStart() + STUCK_NANOS
                        && frames(twin.stack()).equals(frames(thread.stack()))
                        && twin.machine() == thread.machine());
    }

    private List<Activity> lockActivities(ThreadState thread) {
        return deadlock.stream()
                .filter(each -> each.machine() == thread.machine()
                        && each.origin().thread().equals(thread.name()))
                .toList();
    }

    private void addWithHolders(ThreadState thread, Set<ThreadState> shown) {
        ThreadState.HeldLock lock = thread.lock();
        if (shown.add(thread) && lock != null) {
            threads.stream()
                    .filter(other -> other.machine() == thread.machine()
                            && other.name().equals(lock.taken().thread()))
                    .findFirst()
                    .ifPresent(holder -> addWithHolders(holder, shown));
        }
    }

    /** A server's handler that waits for the next request is idle, and so is a thread that waits for work. */
    private boolean isStuck(ThreadState thread) {
        if (thread.waitedNanos() < STUCK_NANOS || Stacks.waitsForWork(thread.stack())) {
            return false;
        }
        boolean isReading = usesSocket(thread)
                && calls(thread).anyMatch(frame -> frame.getMethodName().equals("read"));
        return !isReading || lastNetworkCall(thread).filter(this::isOfClient).isPresent();
    }

    private boolean isOfClient(Activity call) {
        return run.activities().stream()
                .anyMatch(each ->
                        each.kind() == Kind.CONNECT && each.id() == call.id() && each.machine() == call.machine());
    }

    /** Returns the frames of the JDK that the program has called, the innermost first. */
    private Stream<StackTraceElement> calls(ThreadState thread) {
        return thread.stack().stream().takeWhile(isShown.negate());
    }

    private boolean usesSocket(ThreadState thread) {
        return calls(thread).anyMatch(frame -> frame.getClassName().contains("Socket"));
    }

    private Optional<Activity> lastNetworkCall(ThreadState thread) {
        return Lists.reverse(run.activities()).stream()
                .filter(each -> each.peer() != 0
                        && each.machine() == thread.machine()
                        && each.origin().thread().equals(thread.name()))
                .findFirst();
    }

    private Section describe(ThreadState thread) {
        List<String> lines = new ArrayList<>(limited(frames(thread.stack())));
        List<Activity> activities = new ArrayList<>(lockActivities(thread));
        ThreadState.HeldLock lock = thread.lock();
        String awaited = Streams.findLast(calls(thread))
                .map(call -> " in " + Places.method(call))
                .orElse("");
        if (lock != null) {
            awaited = " for the " + lock.name();
            lines.add("thread \"" + lock.taken().thread() + "\" "
                    + (lock.taken().frames().isEmpty()
                            ? "holds that lock"
                            : "took that lock at " + Places.callSite(lock.taken()))
                    + (lock.hasHolderEnded() ? ", and did not release it before it ended" : ""));
        } else if (usesSocket(thread)) {
            lastNetworkCall(thread).ifPresent(call -> {
                lines.add("its last use of a connection was at " + Quantities.seconds(call.time()) + ", when it "
                        + new Places(run).describe(call));
                activities.add(call);
            });
        }
        String since =
                thread.waitedNanos() == 0 ? "" : ", without a timeout since " + Quantities.seconds(thread.waitStart());
        return new Section(
                Section.Kind.STACK,
                "Thread \"" + thread.name() + "\" on " + run.nameOf(thread.machine()) + " waits" + awaited + since
                        + ":",
                lines,
                activities);
    }

    /** Has no lines if the headline already names the only frame. */
    private Section thrownStack() {
        List<String> outer = frames(List.of(failure.getStackTrace()));
        List<String> lines = new ArrayList<>(limited(outer));
        Throwable root = Lists.reverse(chainOf(failure)).get(0);
        List<String> inner = frames(List.of(root.getStackTrace())).stream()
                .takeWhile(frame -> !outer.contains(frame))
                .toList();
        if (!inner.isEmpty()) {
            lines.add("caused by " + Excerpts.clip(root.toString(), MESSAGE_LENGTH_MAX));
            lines.addAll(limited(inner));
        }
        return new Section(Section.Kind.STACK, "Stack:", lines.size() > 1 ? lines : List.of());
    }

    private List<String> frames(List<StackTraceElement> stack) {
        return stack.stream()
                .filter(isShown)
                .filter(frame -> !frame.getClassName().contains("$$Lambda"))
                .map(frame -> "at " + Places.method(frame) + "(" + Origin.line(frame) + ")")
                .toList();
    }

    private static List<String> limited(List<String> frames) {
        return frames.size() <= FRAMES_MAX + 1
                ? frames
                : Stream.concat(
                                frames.stream().limit(FRAMES_MAX),
                                Stream.of("... " + (frames.size() - FRAMES_MAX) + " more"))
                        .toList();
    }
}
