package dev.ariadne.sim.process;

import dev.ariadne.host.ActorBacklog.Results;
import dev.ariadne.host.HostContract;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A worker that processes jobs in batches. After the actor wakes up, a short hand-off delay passes before it starts to
 * work, as it would between two threads. A batch consists of the jobs that were queued at the wake-up, and the batch's
 * simulated time starts after the delay. The batch's code may actually execute at any point during the delay (see
 * {@link Supervisor#runJobsAt}). That point is observable only if the actor shares state with the event loop.
 */
final class Actor<J, A> {
    private final Incarnation incarnation;
    private final String name;
    private final BiConsumer<List<J>, Consumer<A>> batch;
    private final Consumer<A> onAnswer;
    private final Draws handOff;
    private List<J> queue = new ArrayList<>();
    private long queuedWeight;

    /** Whether the actor is working or about to wake up. */
    private boolean busy;

    /** The trace event that caused the latest job. */
    private int cause;

    Actor(Incarnation incarnation, String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
        this.incarnation = incarnation;
        this.name = name;
        this.batch = batch;
        this.onAnswer = onAnswer;
        this.handOff = incarnation.draws("actor." + name);
    }

    void submit(J job) {
        HostContract.checkJob(job);
        incarnation.checkOnLoop("submit a job");
        queue.add(job);
        queuedWeight += incarnation.jobs.addJob();
        if (incarnation.process.observer != null) {
            incarnation.process.observer.submitsJob();
        }
        cause = incarnation.trace().cause();
        if (!busy) {
            busy = true;
            incarnation.at(incarnation.worldNow(), () -> incarnation.dispatch("wake", this::wake));
        }
    }

    private void wake() {
        if (queue.isEmpty()) {
            busy = false;
            return;
        }
        ProgramObserver observer = incarnation.process.observer;
        if (observer != null && observer.delaysJob(() -> incarnation.dispatch("wake", this::wake))) {
            return;
        }
        incarnation.trace().continueFrom(cause);
        List<J> jobs = List.copyOf(queue);
        queue = new ArrayList<>();
        incarnation.jobs.removeJobs(queuedWeight);
        Results results = incarnation.jobs.resultsOf(queuedWeight, jobs.size());
        queuedWeight = 0;
        incarnation.mailbox.resume();
        Supervisor supervisor = incarnation.supervisor;
        long now = supervisor.world.now();
        supervisor.world.align(handOff, now);
        long nanos = supervisor.handOffNanos(handOff) * incarnation.process.handOffFactor;
        incarnation.at(now + (long) (nanos * supervisor.jobsRunAt()), () -> run(jobs, results, now, now + nanos));
    }

    private void run(List<J> jobs, Results results, long begun, long start) {
        Cursor cursor = incarnation.cursor;
        Throwable cause = null;
        cursor.open(start, begun);
        incarnation.enterActor(name);
        try {
            batch.accept(jobs, answer -> post(results, answer));
        } catch (Throwable e) {
            cause = e;
        }
        cause = incarnation.haltOr(cause);
        incarnation.leaveActor();
        Cursor.Notes notes = cursor.close();
        Throwable failure = cause;
        incarnation.begun(notes);
        incarnation.atFromJob(notes.end(), () -> {
            incarnation.done(notes);
            notes.into(incarnation.supervisor.world.trace(), "job", incarnation.id(), name);
            if (failure != null) {
                incarnation.supervisor.ended(incarnation, failure);
            } else {
                incarnation.dispatch("wake", this::wake);
            }
        });
    }

    private void post(Results results, A answer) {
        incarnation.atFromJob(
                incarnation.cursor.now(),
                () -> incarnation.dispatch("answer", () -> results.handle(() -> onAnswer.accept(answer))));
    }
}
