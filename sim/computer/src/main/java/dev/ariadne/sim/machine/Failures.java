package dev.ariadne.sim.machine;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.thread.ActivityRecorder;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.thread.WaitCycle;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Turns the failures of a process into a failure of the run. Only the first failure of a process is reported. */
@Internal
public final class Failures {
    /** Bounds the search through an exception's causes, which can form a cycle. */
    private static final int CAUSES_MAX = 100;

    private final ThreadedHost host;
    private final String machine;
    private final ActivityRecorder activities;
    private boolean hasFailed;

    /** A failure that has not been thrown yet. The event that would throw it is lost if the process is killed or the test ends first. */
    private @Nullable MachineFailure pending;

    /** Failed assertions that futures have stored and that the program has not retrieved. */
    private final List<Captured> captured = new ArrayList<>();

    /** The source locations of failed assertions that the program has retrieved and wrapped in an uncaught exception. */
    private final List<String> reportedPlaces = new ArrayList<>();

    /** The exceptions that have ended threads of a {@link TestProcess}, which continues. */
    private final List<MachineFailure> survived = new ArrayList<>();

    private record Captured(String thread, Throwable assertion) {}

    Failures(ThreadedHost host, String machine, ActivityRecorder activities) {
        this.activities = activities;
        this.host = host;
        this.machine = machine;
    }

    /** Returns an exception followed by its causes. */
    public static List<Throwable> chain(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable next = thrown; next != null && chain.size() < CAUSES_MAX; next = next.getCause()) {
            chain.add(next);
        }
        return chain;
    }

    /** Returns the innermost {@link AssertionError} among an exception and its causes, or null. */
    static @Nullable Throwable assertion(Throwable thrown) {
        Throwable found = null;
        for (Throwable cause : chain(thrown)) {
            found = cause instanceof AssertionError ? cause : found;
        }
        return found;
    }

    /** Describes an exception and its root cause. */
    public static String describe(Throwable thrown) {
        Throwable root = Iterables.getLast(chain(thrown));
        return root == thrown ? thrown.toString() : thrown + ", caused by " + root;
    }

    void uncaught(SimThread thread, Throwable thrown) {
        fail(failureOf(thread, thrown));
    }

    /** Keeps an uncaught exception for {@link #take}. */
    void survive(SimThread thread, Throwable thrown) {
        survived.add(failureOf(thread, thrown));
    }

    private MachineFailure failureOf(SimThread thread, Throwable thrown) {
        return new MachineFailure(machine + ", thread " + thread + ": " + describe(thrown), thrown);
    }

    void cannotLaunch(Throwable reason) {
        fail(new MachineFailure(machine + ": " + reason.getMessage(), reason));
    }

    void captured(SimThread thread, Throwable assertion) {
        if (captured.stream().noneMatch(other -> other.assertion == assertion)) {
            captured.add(new Captured(thread.toString(), assertion));
        }
    }

    void retrieved(Throwable thrown) {
        if (!captured.isEmpty()) {
            Throwable assertion = assertion(thrown);
            captured.removeIf(other -> other.assertion == assertion);
        }
    }

    /**
     * Records that an exception has ended a thread. If the exception wraps a failed assertion, that report also covers other tasks that
     * fail at the same source location.
     */
    void reportedAsDeadThread(Throwable thrown) {
        Throwable assertion = assertion(thrown);
        if (assertion != null) {
            reportedPlaces.add(Stacks.place(assertion));
        }
    }

    /** Returns a failure that the run has not seen yet, or null. */
    @Nullable
    MachineFailure unreported() {
        return pending != null ? pending : unretrieved().findFirst().orElse(null);
    }

    /** Removes and returns the failures that have not ended the run. */
    List<MachineFailure> take() {
        List<MachineFailure> all =
                Stream.concat(survived.stream(), unretrieved()).toList();
        survived.clear();
        captured.clear();
        reportedPlaces.clear();
        return all;
    }

    private Stream<MachineFailure> unretrieved() {
        return captured.stream()
                .filter(each -> !reportedPlaces.contains(Stacks.place(each.assertion)))
                .map(each -> new MachineFailure(
                        machine + ", thread " + each.thread + ": " + each.assertion + " at "
                                + Stacks.place(each.assertion) + ", in a task whose result was never retrieved",
                        each.assertion));
    }

    void refuse(String call, String remedy, ClassLoader classes) {
        fail(new WayOutError(machine, call, remedy, classes));
    }

    void deadlock(WaitCycle cycle) {
        fail(deadlockError(cycle));
    }

    DeadlockError deadlockError(WaitCycle cycle) {
        recordDeadlock(cycle.threads());
        return describe(cycle);
    }

    /** Unlike {@link #deadlockError}, this method leaves no record in the run. */
    DeadlockError describe(WaitCycle cycle) {
        return new DeadlockError(machine + ": " + cycle.describe(), cycle.threads());
    }

    /** Reports that all threads of the process are blocked permanently. */
    void stuck(List<SimThread> threads) {
        fail(stuckError(threads));
    }

    private void recordDeadlock(List<SimThread> threads) {
        if (!hasFailed) {
            activities.deadlock(threads);
        }
    }

    DeadlockError stuckError(List<SimThread> threads) {
        recordDeadlock(threads);
        String waiting = threads.stream()
                .map(thread -> thread + " at " + Stacks.place(thread.thread()))
                .collect(Collectors.joining(", "));
        return new DeadlockError(machine + ": all threads are blocked, and nothing can wake them: " + waiting, threads);
    }

    private void fail(Error failure) {
        fail(new MachineFailure(String.valueOf(failure.getMessage()), failure));
    }

    private void fail(MachineFailure failure) {
        if (!hasFailed) {
            hasFailed = true;
            pending = failure;
            host.later(0, "fail", () -> {
                pending = null;
                throw failure;
            });
        }
    }
}
