package raftcore;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.ariadne.raft.codec.AddressCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.core.RaftConfig;
import dev.ariadne.raft.core.RawNode;
import dev.ariadne.raft.core.ReadState;
import dev.ariadne.raft.core.Ready;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.MemoryLog;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.SnapshotStore;
import dev.ariadne.raft.storage.Wal;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;

/** Drives the Raft core. Only the thread in {@link #run} uses the core and the log; other threads queue their inputs. */
final class RaftLoop {
    private static final long CLUSTER_ID = 1;
    private static final long TICK_MILLIS = 100;
    private static final long REQUEST_MILLIS = 3000;

    // These sizes are tiny, so that a short run takes snapshots and deletes segments. Multiply them by 1,000 for real
    // use.
    private static final int SNAPSHOT_ENTRIES = 20;
    private static final int KEPT_ENTRIES = 5;
    private static final int SEGMENT_BYTES = 1024;

    private final KeyValueMap state;
    private final Wal wal;
    private final SnapshotStore snapshots;
    private final MemoryLog log;
    private final RawNode core;
    private final TcpTransport transport;
    private final SecureRandom random = new SecureRandom();
    private final BlockingQueue<Runnable> inputs = new LinkedBlockingQueue<>();

    /** The requests of this node's clients, by their random IDs. */
    private final Map<Long, CompletableFuture<Void>> requests = new ConcurrentHashMap<>();

    /** The reads that wait until their index is applied. */
    private final List<ReadState> reads = new ArrayList<>();

    /** The addresses of the members as of the last applied entry. */
    private AddressBook addresses = AddressBook.EMPTY;

    /** The contents of the snapshot that the core has most recently received. */
    private Bytes receivedState = Bytes.EMPTY;

    /** Recovers the node. The founders matter only at the first start, and are empty for a node that joins. */
    RaftLoop(NodeId id, Path directory, Address listen, AddressBook founders, KeyValueMap state) throws IOException {
        this.state = state;
        FileDisk disk = FileDisk.open(directory);
        if (!Bootstrap.isFormatted(disk)) {
            Bootstrap.format(disk, new Identity(CLUSTER_ID, id, random.nextLong(1, Long.MAX_VALUE)), founders);
        }
        Recovered recovered = Recovered.recover(disk, new WalOptions(SEGMENT_BYTES));
        Image image = recovered.image();
        if (!image.identity().nodeId().equals(id)) {
            throw new IOException(directory + " belongs to " + image.identity() + "; give each node its own directory");
        }
        wal = recovered.wal();
        snapshots = new SnapshotStore(disk, image.identity());
        log = new MemoryLog(image.snapshot(), image.before(), image.entries());
        core = new RawNode(RaftConfig.defaults(id), log, image.hardState(), random, event -> {});
        transport = new TcpTransport(listen, Wire.PLAIN, Map.of(), System.err::println, this::fail);
        if (image.snapshot().index() > 0) {
            restore(image.snapshot());
        }
        transport.start(
                image.identity(), 0, KnownPeers.open(directory), (from, message) -> inputs.add(() -> step(message)));
    }

    /** Proposes a command. The future completes when this node has applied it. */
    CompletableFuture<Void> propose(Bytes command) {
        return request(id -> {
            ByteBuffer data = ByteBuffer.allocate(Long.BYTES + command.length());
            failIfRejected(
                    id,
                    core.propose(
                            Bytes.wrap(data.putLong(id).put(command.buffer()).array())));
        });
    }

    /** Proposes a membership change, with the address of a new member. */
    CompletableFuture<Void> propose(ConfChange.Single change, AddressBook added) {
        return request(
                id -> failIfRejected(id, core.propose(new ConfChange.V1(id, change, AddressCodec.encode(added)))));
    }

    /** The future completes when this node has applied every command that completed anywhere before this call. */
    CompletableFuture<Void> catchUp() {
        return request(id -> core.readIndex(
                Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id).array())));
    }

    /** Runs the node until an error occurs. The process must then exit, because the state of its files is unknown. */
    void run() throws IOException, InterruptedException {
        var unused = Executors.newSingleThreadScheduledExecutor()
                .scheduleWithFixedDelay(() -> inputs.add(core::tick), TICK_MILLIS, TICK_MILLIS, MILLISECONDS);
        while (true) {
            while (core.hasReady()) {
                process(core.ready());
            }
            inputs.take().run();
        }
    }

    private void process(Ready ready) throws IOException {
        for (Message message : ready.messages()) {
            send(message);
        }
        if (ready.snapshot() != null) {
            install(ready.snapshot());
        }
        wal.append(ready.hardState(), ready.entries()); // writes and syncs
        ready.promises().forEach(transport::send); // votes and acknowledgements must wait for that sync
        log.append(ready.entries());
        for (Entry entry : ready.committed()) {
            apply(entry);
        }
        core.advance(ready);

        reads.addAll(ready.reads());
        reads.removeIf(this::completeIfApplied);
        if (core.applied() - log.snapshot().index() >= SNAPSHOT_ENTRIES) {
            takeSnapshot();
        }
    }

    private void apply(Entry entry) throws IOException {
        ConfChange change = entry.change();
        if (change != null) {
            List<NodeId> members = core.applyConfChange(change).members();
            addresses = addresses.after(AddressCodec.decode(change.context()), members);
            transport.members(addresses);
            System.out.println("members: " + members);
            if (change instanceof ConfChange.V1 requested) {
                complete(requested.id());
            }
        } else if (!entry.data().isEmpty()) { // each new leader appends an empty entry
            ByteBuffer data = entry.data().buffer();
            long id = data.getLong();
            state.apply(Bytes.copyOf(data));
            complete(id);
        }
    }

    private void takeSnapshot() throws IOException {
        EntryId last = new EntryId(core.termAt(core.applied()), core.applied());
        Snapshot snapshot = new Snapshot(last, core.configuration(), addresses);
        snapshots.save(snapshot, state.snapshot());
        log.snapshotTaken(snapshot);
        log.compact(last.index() - KEPT_ENTRIES);
        wal.compact(last.index() - KEPT_ENTRIES);
    }

    private void install(Snapshot snapshot) throws IOException {
        System.out.println("installing the leader's snapshot at index " + snapshot.index());
        snapshots.save(snapshot, receivedState);
        wal.reset(snapshot.last());
        log.reset(snapshot);
        restore(snapshot);
    }

    private void restore(Snapshot snapshot) throws IOException {
        state.restore(snapshots.load(snapshot));
        addresses = snapshot.addresses();
        transport.members(addresses);
    }

    /** The core handles only the metadata of a snapshot, so this method adds the contents, as a single chunk. */
    private void send(Message message) throws IOException {
        if (message instanceof Message.InstallSnapshot m) {
            Bytes data = snapshots.load(m.snapshot());
            transport.send(new Message.SnapshotChunk(m.from(), m.to(), m.term(), m.snapshot(), 0, data.length(), data));
            core.reportSnapshot(m.to(), true); // if the chunk is lost, the leader's next probe detects that
        } else {
            transport.send(message);
        }
    }

    private void step(Message message) {
        if (message instanceof Message.SnapshotChunk m) {
            receivedState = m.data();
            core.step(new Message.InstallSnapshot(m.from(), m.to(), m.term(), m.snapshot()));
        } else {
            core.step(message);
        }
    }

    /** Queues a request. Raft can lose any request without notice, so each one has a timeout. */
    private CompletableFuture<Void> request(LongConsumer submit) {
        long id = random.nextLong();
        CompletableFuture<Void> done = new CompletableFuture<>();
        requests.put(id, done);
        inputs.add(() -> submit.accept(id));
        return done.orTimeout(REQUEST_MILLIS, MILLISECONDS).whenComplete((result, error) -> requests.remove(id));
    }

    private void failIfRejected(long id, ProposeResult result) {
        CompletableFuture<Void> request = requests.get(id);
        if (request != null && result instanceof ProposeResult.Refused refused) {
            request.completeExceptionally(new RejectedExecutionException("rejected: " + refused.reason()));
        }
    }

    private boolean completeIfApplied(ReadState read) {
        boolean isApplied = read.index() <= core.applied();
        if (isApplied) {
            complete(read.context().buffer().getLong());
        }
        return isApplied;
    }

    private void complete(long id) {
        CompletableFuture<Void> request = requests.get(id);
        if (request != null) {
            request.complete(null);
        }
    }

    private void fail(String reason, Throwable cause) {
        inputs.add(() -> {
            throw new IllegalStateException(reason, cause);
        });
    }
}
