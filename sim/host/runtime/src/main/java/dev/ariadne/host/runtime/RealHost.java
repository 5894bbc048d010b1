package dev.ariadne.host.runtime;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.host.Disk;
import dev.ariadne.host.Host;
import dev.ariadne.host.Timer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The host of a process in production. */
final class RealHost implements Host {
    private final int id;
    private final int incarnation;
    private final Disk disk;
    private final Transport transport;
    private final Threads threads;
    private final long seed = new SecureRandom().nextLong();
    private final Set<String> actors = new TreeSet<>();

    RealHost(int id, int incarnation, Disk disk, Transport transport, Threads threads) {
        this.id = id;
        this.incarnation = incarnation;
        this.disk = disk;
        this.transport = transport;
        this.threads = threads;
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public int incarnation() {
        return incarnation;
    }

    @Override
    public long now() {
        return System.nanoTime();
    }

    @Override
    public Timer after(long delayNanos, Runnable action) {
        checkArgument(delayNanos >= 0, "delay %s is negative", delayNanos);
        checkOnLoop("set a timer");
        return new LoopTimer(delayNanos, action);
    }

    @Override
    public void send(int to, byte[] message, String label) {
        checkOnLoop("send");
        if (!threads.isStopping()) {
            transport.send(to, message);
        }
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public RandomGenerator draws(String label) {
        return new SplittableRandom(seed + label.hashCode());
    }

    @Override
    public boolean buggify(String point) {
        return false;
    }

    @Override
    public <J, R> Consumer<J> startActor(String name, BiConsumer<List<J>, Consumer<R>> batch, Consumer<R> onResult) {
        checkOnLoop("start an actor");
        checkArgument(actors.add(name), "there is an actor %s already", name);
        return new Actor<J>(jobs -> batch.accept(jobs, result -> threads.post(() -> onResult.accept(result))))::submit;
    }

    @Override
    public Error halt(String reason) {
        Error halt = new Error(reason);
        threads.fail("has halted: " + reason, halt); // the program may catch the error
        throw halt;
    }

    private void checkOnLoop(String action) {
        checkState(threads.loop.inEventLoop(), "only the event loop of process %s may %s", id, action);
    }

    private final class LoopTimer implements Timer {
        /** Null once the timer is no longer pending. */
        private @Nullable Future<?> scheduled;

        LoopTimer(long delayNanos, Runnable action) {
            Runnable ring = () -> {
                scheduled = null;
                threads.run(action::run);
            };
            scheduled = threads.loop.schedule(ring, delayNanos, TimeUnit.NANOSECONDS);
        }

        @Override
        public void cancel() {
            if (scheduled != null) {
                scheduled.cancel(false);
                scheduled = null;
            }
        }

        @Override
        public boolean isPending() {
            return scheduled != null;
        }
    }

    /** Only the loop uses the fields of an actor. The loop also starts each batch, so no job runs during the boot. */
    private final class Actor<J> {
        private final Consumer<List<J>> batch;
        private final List<J> queue = new ArrayList<>();
        private boolean isBusy;

        Actor(Consumer<List<J>> batch) {
            this.batch = batch;
        }

        void submit(J job) {
            checkOnLoop("submit a job");
            queue.add(job);
            if (!isBusy) {
                isBusy = true;
                threads.post(this::startBatch);
            }
        }

        private void startBatch() {
            List<J> jobs = List.copyOf(queue);
            queue.clear();
            isBusy = !jobs.isEmpty();
            if (isBusy) {
                threads.work(() -> {
                    batch.accept(jobs);
                    threads.post(this::startBatch);
                });
            }
        }
    }
}
