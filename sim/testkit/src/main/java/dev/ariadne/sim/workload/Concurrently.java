package dev.ariadne.sim.workload;

import dev.ariadne.sim.check.OperationFailures;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.thread.AwaitedTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Lets calls race within one operation, for example a request and the {@code close} of its client. */
public final class Concurrently {
    private Concurrently() {}

    /**
     * Runs each task in a new thread, and waits for all of them. Call this method on a machine, such as in the operation of a {@link Workload}.
     *
     * @throws Exception the unwrapped failure of a task, with the other failures as suppressed exceptions. An assertion takes precedence, and
     *     a {@linkplain Workload#expecting declared} exception comes last. A programming error precedes an ordinary failure.
     */
    public static void run(Task... tasks) throws Exception {
        MachineOnly.check("Concurrently.run");
        CountDownLatch start = new CountDownLatch(1);
        List<FutureTask<?>> results = new ArrayList<>();
        for (Task task : tasks) {
            FutureTask<?> result = new FutureTask<>(() -> {
                start.await();
                task.run();
                return null;
            });
            results.add(result);
            Thread thread = new Thread(result, Thread.currentThread().getName() + "-task-" + results.size());
            thread.start();
            AwaitedTasks.add(thread);
        }
        start.countDown();
        List<Throwable> failures = new ArrayList<>();
        for (FutureTask<?> result : results) {
            try {
                result.get();
            } catch (ExecutionException e) {
                failures.add(Objects.requireNonNull(e.getCause()));
            } catch (InterruptedException e) {
                AwaitedTasks.abandon();
                throw e;
            }
        }
        AwaitedTasks.abandon();
        if (!failures.isEmpty()) {
            throwWorst(failures);
        }
    }

    private static void throwWorst(List<Throwable> failures) throws Exception {
        Throwable worst = OperationFailures.worstOf(failures);
        for (Throwable failure : failures) {
            if (!failure.equals(worst)) {
                worst.addSuppressed(failure);
            }
        }
        if (worst instanceof Error error) {
            throw error;
        }
        throw (Exception) worst;
    }
}
