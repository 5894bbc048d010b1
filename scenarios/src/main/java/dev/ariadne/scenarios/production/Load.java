package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.machines.CheckedWorkload;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.PacedWriter;
import dev.ariadne.scenarios.machines.store.RevisionCheck;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.workload.PlannedOperation;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.workload.Outcomes;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The clients, which work throughout a run. Paced writers measure the throughput. Readers read and update the same keys on any node, whether or
 * not it is healthy. All operations are checked for linearizability.
 */
final class Load {
    /** Three staggered writers resolve an interruption of the writes to 33 ms. */
    private static final int WRITERS = 3;

    private static final int READERS = 4;
    static final int CLIENTS = WRITERS + READERS;
    private static final Duration PACE = Duration.ofMillis(100);

    /** The CPU time of a seed is proportional to its operations, so a situation gets only the clients that it needs. */
    enum Intensity {
        PAUSED(0, 0),
        LIGHT(1, 2),
        /** Measures short interruptions of the writes. */
        MANY_WRITERS(WRITERS, 1),
        /** Makes reads overlap with each other and with writes. */
        MANY_READERS(1, READERS);

        private final int writers;
        private final int readers;

        Intensity(int writers, int readers) {
            this.writers = writers;
            this.readers = readers;
        }
    }

    /** The time on the machines' wall clocks at the start of a run. */
    private static final Instant RUN_START = Instant.parse("2026-01-01T00:00:00Z");

    /** The machine that gets most requests of the readers until a situation chooses another one. */
    static final int FIRST_FOCUS = 1;

    private static final int SLOTS = 2;
    private static final Duration READER_PAUSE_MAX = Duration.ofMillis(600);
    private static final Duration READER_TIMEOUT = Duration.ofSeconds(3);

    private final Sim sim;
    private final Supplier<List<Integer>> machines;
    private final boolean usesRequestIds;
    private final Draws draws;
    private final LongConsumer written;
    private final Outcomes throughput = new Outcomes();
    private final CheckedWorkload checked;
    private final List<Client> clients;
    private final SortedSet<Bytes> keys = new TreeSet<>();
    private RevisionCheck revisions;
    private int generation;
    private int values;
    private Intensity intensity = Intensity.PAUSED;

    /** The machine that gets most requests of the readers, so that their requests overlap there. */
    private int focus = FIRST_FOCUS;

    /**
     * @param usesRequestIds whether the readers retry their writes, which only the service on {@code Replica} supports
     * @param machines returns the machines to which clients may send requests
     * @param written receives the revision of each acknowledged write
     */
    Load(Sim sim, boolean usesRequestIds, Supplier<List<Integer>> machines, LongConsumer written, Counts counts) {
        this.written = written;
        this.sim = sim;
        this.usesRequestIds = usesRequestIds;
        this.machines = machines;
        draws = sim.draws("production.load");
        revisions = new RevisionCheck(CheckedWorkload.violation(sim, "Revisions"));
        clients = IntStream.range(0, CLIENTS)
                .mapToObj(number -> number < WRITERS ? new Writer(number) : new Reader(number))
                .toList();
        checked = new CheckedWorkload(sim, counts, Knobs.USUAL.with(Knob.CLIENTS, CLIENTS), clients::get);
    }

    CheckedWorkload checked() {
        return checked;
    }

    Outcomes throughput() {
        return throughput;
    }

    /** Returns the keys that the clients have used since the last restore. */
    SortedSet<Bytes> keys() {
        return keys;
    }

    /** Returns the highest revision that a client has seen. */
    long newestRevision() {
        return revisions.newest();
    }

    /** Returns the time on a correct wall clock. */
    long wallClockMillis() {
        return RUN_START.plusNanos(sim.world().now()).toEpochMilli();
    }

    void focusOn(int machine) {
        focus = machine;
    }

    /** Starts or stops clients. The operations in flight continue. */
    void use(Intensity next) {
        intensity = next;
        clients.forEach(Client::scheduleNext);
    }

    /** Returns the number of writes that the active writers attempt per second. */
    int writesPerSecond() {
        return intensity.writers * (int) Duration.ofSeconds(1).dividedBy(PACE);
    }

    /** Moves the clients to new keys, and returns the generation of the previous keys. */
    int useNewKeys() {
        return generation++;
    }

    /** Forgets the keys and revisions so far, because a restore has undone some writes. */
    void startOver() {
        useNewKeys();
        keys.clear();
        revisions = new RevisionCheck(CheckedWorkload.violation(sim, "Revisions"));
    }

    /** Starts to read the keys of a generation, so that the history shows a lost write. */
    void readBack(int keyGeneration) {
        for (int slot = 0; slot < SLOTS; slot++) {
            invoke(new PlannedOperation(0, Kind.GET, slotName(keyGeneration, slot), null));
        }
    }

    void readBack() {
        readBack(generation);
    }

    private static String slotName(int keyGeneration, int slot) {
        return "k" + keyGeneration + "-" + slot;
    }

    private void invoke(PlannedOperation operation) {
        checked.workload().schedule(List.of(new TimedOperation(sim.world().now(), operation.toText())));
    }

    /** A client that generates its next operation when the previous one has ended. */
    private abstract class Client implements StoreClient {
        final KeepAliveClient http;
        final int number;
        private boolean isScheduled;

        Client(int number, String role) {
            this.number = number;
            http = new KeepAliveClient(sim, number, role + " " + number);
        }

        abstract Kind nextKind();

        abstract Duration nextDelay();

        abstract void send(KvOperation operation, Consumer<Outcome> then);

        @Override
        public final boolean isIdle() {
            return http.isIdle();
        }

        @Override
        public final void start(KvOperation operation, Consumer<Outcome> then) {
            RevisionCheck check = revisions;
            long newest = check.newest();
            send(operation, outcome -> {
                if (outcome instanceof Outcome.Done done) {
                    check.check(operation, done.result(), newest);
                    if (done.result() instanceof Result.Written write) {
                        written.accept(write.revision());
                    }
                    if (operation instanceof KvOperation.Put put) {
                        keys.add(put.key());
                    }
                }
                then.accept(outcome);
                scheduleNext();
            });
        }

        private boolean isActive() {
            return number < WRITERS ? number < intensity.writers : number - WRITERS < intensity.readers;
        }

        final void scheduleNext() {
            if (isScheduled || !isActive() || !isIdle()) {
                return;
            }
            isScheduled = true;
            sim.after(nextDelay(), () -> {
                isScheduled = false;
                if (isActive()) {
                    Kind kind = nextKind();
                    String value = kind == Kind.PUT || kind == Kind.CAS ? "v" + ++values : null;
                    invoke(new PlannedOperation(number, kind, slotName(generation, draws.nextInt(SLOTS)), value));
                }
            });
        }
    }

    private final class Writer extends Client {
        private final PacedWriter writer;

        Writer(int number) {
            super(number, "writer");
            writer = new PacedWriter(sim, http, machines, throughput, PACE, PACE.toNanos() * number / WRITERS);
        }

        @Override
        Kind nextKind() {
            return Kind.PUT;
        }

        @Override
        Duration nextDelay() {
            return writer.nextDelay();
        }

        @Override
        void send(KvOperation operation, Consumer<Outcome> then) {
            writer.start(operation, then);
        }
    }

    private final class Reader extends Client {
        private static final List<Kind> KINDS =
                List.of(Kind.GET, Kind.GET, Kind.GET, Kind.GET, Kind.GET, Kind.PUT, Kind.PUT, Kind.CAS, Kind.DELETE);

        private int sequence;

        Reader(int number) {
            super(number, "reader");
        }

        @Override
        Kind nextKind() {
            return KINDS.get(draws.nextInt(KINDS.size()));
        }

        @Override
        Duration nextDelay() {
            return Duration.ofNanos(draws.nextLong(READER_PAUSE_MAX.toNanos()));
        }

        @Override
        void send(KvOperation operation, Consumer<Outcome> then) {
            List<Integer> candidates = machines.get();
            if (usesRequestIds && operation instanceof KvOperation.Put put) {
                RequestId id = new RequestId("reader-" + number, ++sequence, wallClockMillis());
                new RetriedWrite(sim, http, candidates, draws, put, id).start(then);
                return;
            }
            boolean isFocused = candidates.contains(focus) && draws.nextInt(3) > 0;
            int machine = isFocused ? focus : candidates.get(draws.nextInt(candidates.size()));
            http.execute(machine, operation, READER_TIMEOUT, then);
        }
    }
}
