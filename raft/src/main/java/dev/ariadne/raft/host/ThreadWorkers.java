package dev.ariadne.raft.host;

import dev.ariadne.raft.node.Workers;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Runs each actor on its own thread. The thread takes all jobs that queued up while it was busy. Consecutive jobs of
 * the same class form one batch, which provides group commit. The results of a batch enter the loop's queue together,
 * and the actor's thread may run the turn that processes them. An exception from an actor fails the node.
 *
 * <p>The threads are never interrupted, because an interrupt would close their file channels.
 */
public final class ThreadWorkers implements Workers, Closeable {
    private final NodeLoop loop;
    private final long pollNanos;
    private final List<Actor<?, ?>> actors = new ArrayList<>();

    public ThreadWorkers(NodeLoop loop) {
        this(loop, 0);
    }

    /** @param pollNanos the maximum {@link Polling} time, used if the worker threads may run turns of the loop */
    public ThreadWorkers(NodeLoop loop, long pollNanos) {
        this.loop = loop;
        this.pollNanos = pollNanos;
    }

    @Override
    public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
        Actor<J, A> actor = new Actor<>(
                name,
                (jobs, answers) -> {
                    batch.accept(jobs, answers);
                    loop.runOrWake();
                },
                answer -> loop.put(now -> onAnswer.accept(answer)));
        actor.thread.setUncaughtExceptionHandler((thread, bug) -> loop.fail(name + ": " + bug, bug));
        actors.add(actor);
        actor.thread.start();
        return actor::give;
    }

    @Override
    public void failed(String reason, Throwable cause) {
        loop.fail(reason, cause);
    }

    /** Waits for each actor to finish its queued jobs. The loop must have ended. */
    @Override
    public void close() {
        actors.forEach(Actor::close);
    }

    private final class Actor<J, A> {
        private final BiConsumer<List<J>, Consumer<A>> batch;
        private final Consumer<A> answers;
        private final Thread thread;

        /**
         * The actor's job queue. An empty value stops the actor. The node's flow control bounds the length of the
         * queue.
         */
        private final Mailbox<Optional<J>> jobs = new Mailbox<>();

        private final Polling polling = new Polling(pollNanos);

        Actor(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> answers) {
            this.batch = batch;
            this.answers = answers;
            this.thread = new Thread(this::run, name);
            thread.setDaemon(true);
        }

        void give(J job) {
            jobs.add(Optional.of(job));
        }

        void close() {
            jobs.add(Optional.empty());
            ThreadJoiner.join(thread);
        }

        private void run() {
            for (boolean open = true; open; ) {
                List<Optional<J>> taken = take();
                open = taken.stream().allMatch(Optional::isPresent);
                List<J> present = taken.stream().flatMap(Optional::stream).toList();
                for (int next = 0; next < present.size(); ) {
                    int end = endOfKind(present, next);
                    batch.accept(present.subList(next, end), answers);
                    next = end;
                }
            }
        }

        /**
         * Returns the index at which the consecutive jobs of the same class as job {@code first} end. Batches are split
         * there so that the result of a short job does not wait for a long job.
         */
        private static int endOfKind(List<?> jobs, int first) {
            int end = first + 1;
            while (end < jobs.size()
                    && jobs.get(end).getClass() == jobs.get(first).getClass()) {
                end++;
            }
            return end;
        }

        private List<Optional<J>> take() {
            try {
                if (loop.isLent()) {
                    polling.await(() -> jobs.size() > 0, () -> jobs.sleep(Long.MAX_VALUE));
                } else {
                    jobs.await(Long.MAX_VALUE);
                }
                return jobs.takeAll();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
