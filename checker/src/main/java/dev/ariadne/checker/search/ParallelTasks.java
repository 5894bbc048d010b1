package dev.ariadne.checker.search;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/** Runs independent tasks in parallel and returns their results in order. */
final class ParallelTasks {
    private ParallelTasks() {}

    /**
     * Returns the tasks' results. If any task fails, throws the exception of the first failed task in the list.
     *
     * @param jobs the maximum number of threads; if 1, the tasks run on the calling thread
     */
    static <T> List<T> inOrder(List<Supplier<T>> parts, int jobs) {
        checkArgument(jobs > 0, "%s jobs", jobs);
        if (jobs == 1 || parts.size() <= 1) {
            return parts.stream().map(Supplier::get).toList();
        }
        List<Callable<T>> tasks = Lists.transform(parts, part -> part::get);
        ExecutorService threads = Executors.newFixedThreadPool(Math.min(jobs, parts.size()));
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> future : threads.invokeAll(tasks)) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            Throwables.throwIfUnchecked(e.getCause() == null ? e : e.getCause());
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while checking", e);
        } finally {
            threads.shutdownNow();
        }
    }
}
