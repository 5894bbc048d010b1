package dev.ariadne.sim.thread;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.StepVisits;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.schedule.Timeouts;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reports the sends, disk calls and timed waits of one thread to the run's {@link Steps} and {@link Timeouts}. All methods run on that thread. */
final class StepPasses {
    /** An operation continues the previous one if it has the same callers and follows within this time. */
    private static final long REPEAT_NANOS = 50_000_000;

    /** One call, such as {@code Files.writeString}, makes several disk calls in a row. Up to this many of them are separate steps. */
    private static final int DISK_REPEATS = 8;

    /** In a loop of sends, the first send is one step and all later sends are another. */
    private static final int SEND_REPEATS = 2;

    /** The JDK's methods that only look at files. The disk counts their lookups as metadata calls, like renames. */
    private static final Pattern QUERIES = Pattern.compile(
            "(read|get|is|can|list|exists|notExists|length|lastModified|size|available|skip|load|position|seek|lines|walk|toRealPath).*");

    private final SimThread thread;
    private final Steps steps;
    private int previousCallers;
    private int previousPeer;
    private long previousNanos;
    private int repeats;

    /** The recorded step of the send in progress, or null if the run does not record that send. */
    @Nullable
    StepVisits currentSend;

    StepPasses(SimThread thread) {
        this.thread = thread;
        steps = thread.threads.schedule.steps();
    }

    /** Returns whether a fault has begun. */
    boolean beforeSend(int peer, boolean isRequest) {
        currentSend = null;
        int own = thread.threads.host.id();
        boolean isStep = steps.watchesRequests() ? isRequest : peer > 0 && peer != own;
        if (isStep) {
            addToAllSteps(false, peer);
        }
        if (isStep && isWatched() && SimThread.simulate(() -> pass(false, peer > 0 ? peer : own))) {
            thread.waits.holdFor(1); // the fault begins in a separate event
            return true;
        }
        return false;
    }

    /** The thread is not held, because the file system may be in the middle of an operation. A crash still undoes the call. */
    void beforeDiskCall() {
        addToAllSteps(true, Step.NO_PEER);
        if (isWatched()) {
            SimThread.simulate(() -> pass(true, Step.NO_PEER));
        }
    }

    void afterDiskCall() {
        if (isWatched()) {
            steps.afterDiskCall(this::isQuery);
        }
        Steps record = allSteps();
        if (record != null) {
            record.afterDiskCall(this::isQuery);
        }
    }

    boolean isQuery() {
        return QUERIES.matcher(CodeSite.at(thread.site).called()).matches();
    }

    /** Returns the record of all steps, or null if the run keeps none. */
    private @Nullable Steps allSteps() {
        Threads threads = thread.threads;
        boolean isRecorded = threads.host.trace().keepsAllSteps() && thread.loaderDepth == 0;
        return isRecorded ? threads.owner.allSteps() : null;
    }

    /** Counts no repetitions, because they would change the ID of the thread's first step in the next window. */
    private void addToAllSteps(boolean isDisk, int peer) {
        Steps record = allSteps();
        if (record != null) {
            Threads threads = thread.threads;
            SimThread.simulate(() -> {
                String id = HexFormat.of().toHexDigits(threads.callers.hash() + (isDisk ? 1 : 0));
                Step step = record.step(id, () -> threads.callers.newStep(id, isDisk));
                return threads.owner.isUnderTest()
                        && record.pass(threads.host.id(), step, peer, threads.host.worldNow());
            });
        }
    }

    /** Returns the entry that counts a wait, or null if the run does not record it. */
    Timeouts.@Nullable Timeout beforeWait(long nanos) {
        Threads threads = thread.threads;
        if (!Timeouts.isRelevant(nanos) || !threads.host.trace().keepsTimeouts()) {
            return null;
        }
        return SimThread.simulate(() -> threads.schedule
                .timeouts()
                .begin(thread.site, nanos, () -> Iterables.getFirst(threads.callers.userLines(), null)));
    }

    void limitsFuture(Object future, long nanos) {
        Threads threads = thread.threads;
        if (threads.host.trace().keepsTimeouts()) {
            SimThread.simulate(() -> threads.schedule
                    .futureTimeouts()
                    .begin(
                            future,
                            threads.host.worldNow(),
                            thread.site,
                            nanos,
                            () -> Iterables.getFirst(threads.callers.userLines(), null)));
        }
    }

    private boolean isWatched() {
        return thread.loaderDepth == 0 && steps.watches(thread.threads.host.id());
    }

    private boolean pass(boolean isDisk, int peer) {
        long now = thread.threads.host.worldNow();
        int callers = thread.threads.callers.hash() + (isDisk ? 1 : 0);
        boolean isRepeat = callers == previousCallers && peer == previousPeer && now - previousNanos < REPEAT_NANOS;
        repeats = isRepeat ? Math.min(repeats + 1, isDisk ? DISK_REPEATS : SEND_REPEATS) : 1;
        previousCallers = callers;
        previousPeer = peer;
        previousNanos = now;
        String id = HexFormat.of().toHexDigits(callers) + (repeats == 1 ? "" : "." + repeats);
        Step step = steps.step(id, () -> thread.threads.callers.newStep(id, isDisk));
        int machine = thread.threads.host.id();
        boolean hasFault = steps.pass(machine, step, peer, now);
        currentSend = isDisk ? null : steps.visitsOf(machine, step, peer);
        return hasFault;
    }
}
