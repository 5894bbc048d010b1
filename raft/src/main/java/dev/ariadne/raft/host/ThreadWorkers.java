package dev.ariadne.raft.host;

import dev.ariadne.raft.node.Workers;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * A thread for each actor. It takes all jobs that have queued up while it was busy; those of one kind that follow each other are one
 * batch, which is group commit. The answers to a batch go through the loop's queue together, and the actor's thread may run the turn that
 * takes them. If an actor throws, the node has failed.
 *
 * <p>The threads are never interrupted: that would close the files they work on.
 */
public final class ThreadWorkers implements Workers, Closeable {
    private final NodeLoop loop;
    private final long pollNanos;
    private final List<Actor<?, ?>> actors = new ArrayList<>();

    public ThreadWorkers(NodeLoop loop) {
        this(loop, 0);
    }

    /** @param pollNanos for {@link Polling}, where the threads may run turns */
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

    /** Lets each actor finish the jobs it has, and waits for that. The loop must have ended. */
    @Override
    public void close() {
        actors.forEach(Actor::close);
    }

    private final class Actor<J, A> {
        private final BiConsumer<List<J>, Consumer<A>> batch;
        private final Consumer<A> answers;
        private final Thread thread;

        /** An empty one is the last. Bounded by what the node lets be in flight. */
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
            Joining.join(thread);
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

        /** So that the answer to a short job does not wait for a long one behind it. */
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
