package dev.ariadne.host.runtime;

import dev.ariadne.host.ActorBacklog.Results;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** An actor, whose batches run on a worker thread. Only the loop uses its mutable fields. The loop also starts each batch, so no job runs during the boot. */
final class Actor<J, R> {
    private final String description;
    private final BiConsumer<List<J>, Consumer<R>> batch;
    private final Consumer<R> onResult;
    private final Threads threads;
    private final Delivery delivery;
    private final Calls calls;
    private final TaskQueue toLoop;
    private List<J> jobs = new ArrayList<>();
    private long jobsWeight;
    private int jobsOfCalls;
    private boolean isBusy;

    Actor(
            String name,
            BiConsumer<List<J>, Consumer<R>> batch,
            Consumer<R> onResult,
            Threads threads,
            Dispatcher dispatcher,
            Delivery delivery,
            Calls calls) {
        description = "the actor " + name;
        this.batch = batch;
        this.onResult = onResult;
        this.threads = threads;
        this.delivery = delivery;
        this.calls = calls;
        toLoop = new TaskQueue(dispatcher, threads.stop, () -> false);
    }

    void submit(J job) {
        jobs.add(job);
        jobsWeight += delivery.addJob();
        jobsOfCalls += calls.addJob() ? 1 : 0;
        if (!isBusy) {
            isBusy = true;
            toLoop.add(this::startBatch);
        }
    }

    private void startBatch() {
        isBusy = !jobs.isEmpty();
        if (!isBusy) {
            return;
        }
        List<J> taken = List.copyOf(jobs);
        Results results = delivery.resultsOf(jobsWeight, taken.size());
        delivery.removeJobs(jobsWeight);
        calls.removeJobs(jobsOfCalls);
        jobs = new ArrayList<>();
        jobsWeight = 0;
        jobsOfCalls = 0;
        threads.work(description, () -> {
            batch.accept(taken, result -> addResult(results, result));
            toLoop.add(this::startBatch);
        });
    }

    private void addResult(Results results, R result) {
        if (!threads.loop.inEventLoop()) {
            toLoop.awaitSpace();
        }
        toLoop.add(() -> results.handle(() -> onResult.accept(result)));
    }
}
