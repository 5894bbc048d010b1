package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.replica.RequestId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.machines.CheckedWorkload;
import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.KeepAliveClient;
import dev.ariadne.scenarios.machines.store.LargeValues;
import dev.ariadne.scenarios.machines.store.NodeServers;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.PacedWriter;
import dev.ariadne.scenarios.machines.store.RevisionCheck;
import dev.ariadne.scenarios.machines.store.Throughput;
import dev.ariadne.scenarios.workload.PlannedOperation;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import dev.ariadne.scenarios.workload.StoreClient;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import dev.ariadne.sim.world.Draws;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The clients, which work throughout a run. Paced writers measure the throughput. Readers read and update the same keys on any node, whether or
 * not it is healthy. In a varied load, they use every {@link RequestKind} in turn. The operations on shared keys are checked for linearizability.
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

    /** A varied load has further slots that the writers leave alone, so that conditions often hold and values live for seconds. */
    private static final int VARIED_SLOTS = 4;

    /** This reader uses the Java clients, if the run has them. */
    private static final int JAVA_READER = WRITERS + 1;

    /** Values of these sizes cross the thresholds of buffers, and an expected value still fits into a request line. */
    private static final List<Integer> LARGE_BYTES = List.of(200, 3_000, 17_000, 34_000);

    private static final Duration READER_PAUSE_MAX = Duration.ofMillis(600);
    private static final Duration READER_TIMEOUT = Duration.ofSeconds(3);

    final Credentials credentials;
    final Draws draws;
    private final Deployment cluster;
    private final boolean isVaried;
    private final @Nullable JavaClients java;
    private final @Nullable Availability availability;
    private final @Nullable KeepAliveClient stalledClient;
    private final Sim sim;
    private final Supplier<List<Integer>> machines;
    private final boolean usesRequestIds;

    private final Throughput throughput = new Throughput();
    private final CheckedWorkload checked;
    private final List<Client> clients;
    private final SortedSet<Bytes> keys = new TreeSet<>();
    private RevisionCheck revisions;
    private int generation;
    private int values;
    private Intensity intensity = Intensity.PAUSED;

    /** The machine that gets most requests of the readers, so that their requests overlap there. */
    private int focus = FIRST_FOCUS;

    /** @param machines returns the machines to which clients may send requests */
    Load(Deployment cluster, Supplier<List<Integer>> machines) {
        this.cluster = cluster;
        this.machines = machines;
        sim = cluster.sim;
        usesRequestIds = !cluster.runsStore && cluster.forwardsWrites;
        draws = sim.draws("production.load");
        ClientSettings settings = cluster.settings.clients();
        isVaried = settings.isVaried();
        credentials = new Credentials(settings.protection(), cluster.runsStore);
        java = cluster.runsStore && settings.mix() == ClientSettings.Mix.JAVA
                ? new JavaClients(cluster, credentials, draws)
                : null;
        revisions = new RevisionCheck(CheckedWorkload.violation(sim, "Revisions"));
        Deck<RequestKind> requests = new Deck<>(
                cluster.runsStore
                        ? StoreRequests.all(credentials.hasTokens(), draws)
                        : ReplicaRequests.all(usesRequestIds),
                draws);
        clients = IntStream.range(0, CLIENTS)
                .mapToObj(number -> number < WRITERS
                        ? new Writer(number)
                        : isVaried ? new VariedReader(number, requests) : new Reader(number))
                .toList();
        checked = new CheckedWorkload(sim, cluster.counts, Knobs.USUAL.with(Knob.CLIENTS, CLIENTS), clients::get);
        stalledClient = isVaried
                ? credentials.equip(new KeepAliveClient(sim, CLIENTS, "stalled client"), Credentials.USER_TOKEN)
                : null;
        int reader = KvCluster.CLIENTS_FROM + WRITERS;
        availability = isVaried
                ? new Availability(cluster, java == null ? List.of(reader) : List.of(reader, java.machine()))
                : null;
    }

    /** Gives a node its credentials, and limits that this small load can reach. */
    void configure(Server node) {
        credentials.install(node.machine(), "node-" + node.id());
        if (isVaried && !cluster.runsStore) {
            node.machine().environment(ReplicaServer.ALL_OPTIONS, "true");
        } else if (isVaried && node.id() % 2 == 0) {
            node.machine()
                    .environment("ARIADNE_PIPELINED", "2")
                    .environment("ARIADNE_CHANGES", "40")
                    .environment("ARIADNE_WATCHES", "8");
        }
    }

    /** Notices a request that may change the members or the leader. */
    void operatorSends(HttpCall call) {
        if (!call.method().equals("GET")
                && !call.target().startsWith("/v1/kv")
                && !call.target().equals("/v1/sessions")) {
            expectFailures();
        }
    }

    /** Declares that requests may fail in the next seconds, although no process, disk or link has a fault. */
    void expectFailures() {
        if (availability != null) {
            availability.suspend();
        }
    }

    /** Returns the oracle of a varied load. */
    Availability availability() {
        return Objects.requireNonNull(availability);
    }

    KeepAliveClient stalledClient() {
        return Objects.requireNonNull(stalledClient);
    }

    JavaClients java() {
        return Objects.requireNonNull(java);
    }

    /** Makes a request the next one of the reader that has the Java clients. */
    void sendWithJava(RequestKind request) {
        ((VariedReader) clients.get(JAVA_READER)).ordered.add(request);
    }

    List<Integer> receivers() {
        return machines.get();
    }

    int generation() {
        return generation;
    }

    /** Returns a name that is unique in the run. */
    String newName() {
        return "v" + ++values;
    }

    /** Returns whether large values and bursts are permitted. The service level assumes that the load fits into narrow links and filling disks. */
    boolean hasSpareCapacity() {
        return cluster.linksOf(cluster.members).stream()
                        .allMatch(link ->
                                sim.network().quality(link.from(), link.to()).bytesPerSecond() == 0)
                && cluster.members.stream()
                        .allMatch(node -> cluster.diskOf(node).syncDelay().isPresent());
    }

    Optional<Result.Change> changeAt(long revision) {
        return revisions.changeAt(revision);
    }

    /** Records the start of an operation, and returns the callback that checks its revisions and then reports the outcome for the history. */
    Consumer<Outcome> observe(KvOperation operation, Consumer<Outcome> then) {
        RevisionCheck check = revisions;
        long newest = check.start(operation);
        int startGeneration = generation;
        return outcome -> {
            // A client that retries can carry an operation past a backup, or into the restored cluster.
            boolean isOutdated = isVaried && startGeneration != generation;
            if (outcome instanceof Outcome.Done done && !isOutdated) {
                Result result = LargeValues.abbreviate(done.result());
                check.check(operation, result, newest);
                if (result instanceof Result.Written write) {
                    cluster.identifiers.revisionIssued(write.revision());
                }
                if (operation instanceof KvOperation.Put put) {
                    keys.add(put.key());
                }
                then.accept(new Outcome.Done(result));
            } else if (outcome instanceof Outcome.Refused && !isOutdated) {
                check.rejected(operation, newest);
                then.accept(outcome);
            } else {
                then.accept(operation instanceof KvOperation.Read ? new Outcome.Refused(null) : new Outcome.Unknown());
            }
        };
    }

    CheckedWorkload checked() {
        return checked;
    }

    Throughput throughput() {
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
        revisions.checkAgain();
        revisions = new RevisionCheck(CheckedWorkload.violation(sim, "Revisions"));
    }

    /** Starts to read the keys of a generation, so that the history shows a lost write. */
    void readBack(int keyGeneration) {
        for (int slot = 0; slot < (isVaried ? VARIED_SLOTS : SLOTS); slot++) {
            invoke(new PlannedOperation(0, Kind.GET, slotName(keyGeneration, slot), null));
        }
    }

    /** Completes the checks of all earlier operations, and starts to read the current keys. The cluster must be healthy. */
    void readBack() {
        if (availability != null) {
            availability.finish();
        }
        revisions.checkAgain();
        readBack(generation);
    }

    /** Returns the prefix of the current keys of a varied load. */
    String prefix() {
        return prefix(generation);
    }

    /** The routes of raftexample reach only keys that begin with a slash. */
    private String prefix(int keyGeneration) {
        return (isVaried && cluster.runsStore ? "/k" : "k") + keyGeneration + "-";
    }

    private String slotName(int keyGeneration, int slot) {
        return prefix(keyGeneration) + (isVaried ? "s" : "") + slot;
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
            http = credentials.equip(new KeepAliveClient(sim, number, role + " " + number), Credentials.USER_TOKEN);
            http.dropOrphansAfter(Duration.ofNanos(Availability.SETTLING));
        }

        abstract void startNext();

        final void invokeOnAnySlot(Kind kind) {
            String value = kind == Kind.PUT || kind == Kind.CAS ? newName() : null;
            invoke(new PlannedOperation(number, kind, slotName(generation, draws.nextInt(SLOTS)), value));
        }

        abstract Duration nextDelay();

        abstract void send(KvOperation operation, Consumer<Outcome> then);

        @Override
        public boolean isIdle() {
            return http.isIdle();
        }

        @Override
        public final void start(KvOperation operation, Consumer<Outcome> then) {
            send(LargeValues.expand(operation), observe(operation, outcome -> {
                then.accept(outcome);
                scheduleNext();
            }));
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
                    startNext();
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
        void startNext() {
            invokeOnAnySlot(Kind.PUT);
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

    private class Reader extends Client {
        private static final List<Kind> KINDS =
                List.of(Kind.GET, Kind.GET, Kind.GET, Kind.GET, Kind.GET, Kind.PUT, Kind.PUT, Kind.CAS, Kind.DELETE);

        private int sequence;

        Reader(int number) {
            super(number, "reader");
        }

        @Override
        void startNext() {
            invokeOnAnySlot(KINDS.get(draws.nextInt(KINDS.size())));
        }

        @Override
        Duration nextDelay() {
            return Duration.ofNanos(draws.nextLong(READER_PAUSE_MAX.toNanos()));
        }

        @Override
        void send(KvOperation operation, Consumer<Outcome> then) {

            if (usesRequestIds && operation instanceof KvOperation.Put put) {
                RequestId id = new RequestId("reader-" + number, ++sequence, wallClockMillis());
                new RetriedWrite(sim, http, machines.get(), draws, put, id).start(then);
                return;
            }
            http.execute(nextMachine(), operation, READER_TIMEOUT, then);
        }

        final int nextMachine() {
            List<Integer> candidates = machines.get();
            boolean isFocused = candidates.contains(focus) && draws.nextInt(3) > 0;
            return isFocused ? focus : candidates.get(draws.nextInt(candidates.size()));
        }
    }

    private final class VariedReader extends Reader {
        private static final RequestKind.Recorded GET =
                new RequestKind.Recorded("get", StoreRequests.GET, Turn::execute);

        private final Deck<RequestKind> requests;
        private final Queue<RequestKind> ordered = new ArrayDeque<>();
        private RequestKind.Recorded pending = GET;
        private Turn.Memory memory = new Turn.Memory();
        private int memoryGeneration;
        private int slot;
        private boolean isBusy;

        VariedReader(int number, Deck<RequestKind> shared) {
            super(number);
            requests = java != null && number == JAVA_READER ? new Deck<>(JavaClients.all(credentials), draws) : shared;
        }

        @Override
        public boolean isIdle() {
            return !isBusy;
        }

        @Override
        void startNext() {
            RequestKind request = ordered.isEmpty() ? nextRequest() : ordered.remove();
            if (request instanceof RequestKind.SelfChecking checking) {
                checking.action().accept(newTurn(request));
                return;
            }
            pending = (RequestKind.Recorded) request;
            Kind kind = pending.kinds().get(draws.nextInt(pending.kinds().size()));
            slot = switch (kind) {
                case CAS, REVISE -> slot; // the reader knows the value of its previous key
                case DELETE -> 1 + draws.nextInt(2); // the other keys must never be missing from a page
                case PUT -> draws.nextInt(1, VARIED_SLOTS);
                default -> draws.nextInt(draws.nextBoolean() ? SLOTS : VARIED_SLOTS);
            };
            String target = kind == Kind.RANGE || kind == Kind.STALE ? prefix() + "s" : slotName(generation, slot);
            invoke(new PlannedOperation(
                    number,
                    kind,
                    target,
                    kind == Kind.PUT || kind == Kind.CAS || kind == Kind.REVISE ? newValue() : null));
        }

        private RequestKind nextRequest() {
            // On a slow cluster, only an update that the client repeats has a sufficient deadline.
            if (number == WRITERS && cluster.forwardsWrites && availability().needsRetries()) {
                return cluster.runsStore ? StoreRequests.SESSION : ReplicaRequests.SESSION;
            }
            // Stale results need reads that overlap, so plain reads stay frequent.
            return draws.nextInt(intensity == Intensity.MANY_READERS ? 2 : 4) == 0 ? GET : requests.next();
        }

        private String newValue() {
            return draws.nextInt(5) == 0 && hasSpareCapacity()
                    ? LargeValues.name(newName(), LARGE_BYTES.get(draws.nextInt(LARGE_BYTES.size())))
                    : newName();
        }

        private Turn newTurn(RequestKind request) {
            if (memoryGeneration != generation) {
                memoryGeneration = generation;
                memory = new Turn.Memory();
            }
            isBusy = true;
            int machine = nextMachine();
            sim.world()
                    .trace()
                    .record(
                            cluster.now(),
                            "application",
                            KvCluster.CLIENTS_FROM + number,
                            0,
                            0,
                            request.name() + " on " + NodeServers.host(machine));
            return new Turn(cluster, http, memory, machine, turn -> {
                sim.sometimes(request.condition(), !turn.hasFailed());
                sim.sometimes("availability-required", availability().mustServe(machine, turn.start));
                isBusy = false;
                scheduleNext();
            });
        }

        @Override
        void send(KvOperation operation, Consumer<Outcome> then) {
            Turn turn = newTurn(pending);
            pending.sender().send(turn, operation, outcome -> {
                turn.end();
                then.accept(outcome);
            });
        }
    }
}
