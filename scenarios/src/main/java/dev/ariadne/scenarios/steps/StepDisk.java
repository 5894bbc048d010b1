package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.node.Workers;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.disk.SimDisk;
import dev.ariadne.sim.world.Cursor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node's disk, and the worker that uses it. The worker's jobs and results wait in queues until steps take them. */
final class StepDisk implements Workers {

    private static final DiskTiming INSTANT = new DiskTiming(0, 0, 0, 0, 0, 0, 0);
    private static final long NEVER = Long.MAX_VALUE / 2;

    /** Unwinds the code of a node that crashes in a disk call. It is an {@link Error}, so that the node does not catch it. */
    static final class CrashInCall extends Error {
        private static final long serialVersionUID = 1;

        final Crash kind;

        CrashInCall(Crash kind) {
            super(null, null, false, false);
            this.kind = kind;
        }
    }

    /** Code that calls the disk. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }

    private record Result(Runnable delivery, int cause) {}

    private final World world;
    private final int node;
    private final SimDisk medium;
    private final Cursor cursor = new Cursor();
    private final Deque<Result> results = new ArrayDeque<>();

    /** The task that runs the queued jobs, or null if no job is queued. */
    private @Nullable Runnable batch;

    /** The event of the trace in which the oldest queued job was submitted. */
    private int batchCause;

    private long batches;

    /** The number of active faults that hold the jobs. */
    int stalls;

    /** The number of active faults that hold the results. */
    int resultDelays;

    private int fills;

    StepDisk(World world, int node) {
        this.world = world;
        this.node = node;
        medium = new SimDisk(world, node, INSTANT);
        medium.completeFiles(name -> name.matches("snapshot-[0-9a-f-]+"));
    }

    SimDisk medium() {
        return medium;
    }

    /** Prepares the disk for a new process, which cannot use the open files of its predecessor. */
    void attach() {
        medium.attach(cursor, world.draws("disk.latency", node));
    }

    /** Runs code that may call the disk, and adds the calls to the trace. */
    void use(EventKind kind, String label, Work work) throws IOException {
        cursor.open(world.now(), world.now());
        try {
            work.run();
        } finally {
            cursor.close().into(world.trace(), kind.label(), node, label);
        }
    }

    @Override
    public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> worker, Consumer<A> onResult) {
        List<J> jobs = new ArrayList<>();
        Consumer<A> sink = result -> results.add(
                new Result(() -> onResult.accept(result), world.trace().cause()));
        return job -> {
            jobs.add(job);
            if (batch == null) {
                batchCause = world.trace().cause();
                batch = () -> {
                    List<J> taken = List.copyOf(jobs);
                    jobs.clear();
                    worker.accept(taken, sink);
                };
            }
        };
    }

    /** Shows the node's watchdog a stalled batch as one disk call that does not return. */
    @Override
    public Gauge gauge() {
        return new Gauge() {
            @Override
            public void set(long value) {
                // Real calls return within their step, so the watchdog never sees them.
            }

            @Override
            public long get() {
                return stalls > 0 && batch != null ? batches + 1 : 0;
            }
        };
    }

    boolean hasJobs() {
        return batch != null && stalls == 0;
    }

    boolean hasResult() {
        return !results.isEmpty() && resultDelays == 0;
    }

    void runJobs() throws IOException {
        Runnable taken = Objects.requireNonNull(batch);
        batch = null;
        batches++;
        world.trace().continueFrom(batchCause);
        use(EventKind.JOB, "storage", taken::run);
    }

    /** Removes the oldest result, and returns the code that passes it to the node. */
    Runnable takeResult() {
        Result result = results.remove();
        world.trace().continueFrom(result.cause());
        return result.delivery();
    }

    /** Applies a crash to the medium, and discards the jobs and results. */
    void crash(Crash kind, Draws draws) {
        medium.crash(world.now(), kind, draws);
        batch = null;
        results.clear();
    }

    // ---- faults

    /** @param change 1 to begin the fault, or -1 to end it. The end also cancels the faults that wait for a call. */
    void fill(int change) {
        fills += change;
        if (change > 0) {
            medium.faults().fill(world.now(), NEVER, 0);
        } else if (fills == 0) {
            medium.faults().clear();
        }
    }

    boolean isFull() {
        return fills > 0;
    }

    /** @param counted the kind of calls that count, or null for all kinds */
    void crashInCall(@Nullable DiskCall counted, int number, Crash kind) {
        medium.faults().aim(counted, world.now(), number, 0, at -> {
            throw new CrashInCall(kind);
        });
    }

    void failNext(DiskCall call) {
        medium.faults().fail(call, world.now(), NEVER, 1);
    }

    void shortenNext(DiskCall call) {
        medium.faults().shorten(call, world.now(), NEVER, 1, false);
    }
}
