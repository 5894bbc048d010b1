package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.storage.MemoryDisk;
import dev.ariadne.raft.storage.WalOptions;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** A cluster of {@link RaftNode}s whose disks, network and clocks advance only when the test drives them. */
final class NodeCluster {
    static final long TICK = 100;

    /**
     * An election timeout of 10 to 19 ticks, a snapshot every 10 entries, 2 catch-up entries, 64-byte chunks and 1 KiB
     * segments.
     */
    static final RaftNodeConfig CONFIG = config(false, false, ReadOption.SAFE);

    /** Returns {@link #CONFIG} with the given options. */
    static RaftNodeConfig config(boolean preVote, boolean checkQuorum, ReadOption reads) {
        return new RaftNodeConfig(
                TICK,
                10,
                1,
                preVote,
                checkQuorum,
                reads,
                0,
                false,
                new Limits(1 << 20, 16, Long.MAX_VALUE, 1 << 20, Long.MAX_VALUE),
                10,
                Long.MAX_VALUE,
                2,
                64,
                new WalOptions(1 << 10));
    }

    /** Returns a configuration in which the size of the log triggers snapshots, with up to 1,000 catch-up entries. */
    static RaftNodeConfig withSnapshotEveryBytes(long bytes) {
        return CONFIG.withSnapshots(1_000, bytes, 1_000);
    }

    /** The last entry on the formatted disks of a three-node cluster. */
    static final EntryId FORMATTED = new EntryId(1, 3);

    static final long CLUSTER = 7;

    /** One node with its disk, state machine and storage queues. */
    final class Replica implements Workers {
        final NodeId id;
        final List<StorageJob> jobs = new ArrayList<>();

        /** The storage worker's results that the loop has not processed yet. */
        final Deque<StorageResult> answers = new ArrayDeque<>();

        MemoryDisk disk = new MemoryDisk();

        /** Whether {@link NodeCluster#settle} skips this node's storage jobs. */
        boolean diskPaused;

        ListMachine machine = new ListMachine();
        RaftNode node;
        long now;
        private boolean diskHangs;
        private int starts;
        private BiConsumer<List<StorageJob>, Consumer<StorageResult>> worker;
        private Consumer<StorageResult> onAnswer;

        Replica(NodeId id) {
            this.id = id;
        }

        /** The only actor of a node is its storage worker. */
        @Override
        @SuppressWarnings("unchecked")
        public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> hear) {
            worker = (BiConsumer<List<StorageJob>, Consumer<StorageResult>>) (BiConsumer<?, ?>) batch;
            onAnswer = (Consumer<StorageResult>) (Consumer<?>) hear;
            return job -> jobs.add((StorageJob) job);
        }

        /** Blocks the first disk call of the next job, or lets it return. */
        void hangDisk(boolean hangs) {
            diskHangs = hangs;
            diskPaused = hangs;
        }

        @Override
        public Gauge gauge() {
            return new Gauge() {
                @Override
                public void set(long value) {}

                @Override
                public long get() {
                    return diskHangs && !jobs.isEmpty() ? 1 : WatchedDisk.IDLE;
                }
            };
        }

        /** Starts the node from its disk, discarding all in-memory state. */
        void start() throws IOException {
            jobs.clear();
            answers.clear();
            machine = new ListMachine();
            SplittableRandom random = new SplittableRandom(id.value() + 1000L * starts++);
            node = new RaftNode(config, now, disk, this, wire::add, machine, random, event -> {});
            node.flush();
        }

        void restartAfterPowerFailure() throws IOException {
            disk = disk.afterPowerFailure(MemoryDisk.Outcome.NOTHING);
            start();
        }

        /** Runs all queued storage jobs as one batch. */
        void work() {
            work(jobs.size());
        }

        void work(int count) {
            List<StorageJob> batch = List.copyOf(jobs.subList(0, count));
            jobs.subList(0, count).clear();
            if (!batch.isEmpty()) {
                worker.accept(batch, answers::add);
            }
        }

        /** Delivers the storage worker's results to the node. */
        void hear() {
            while (!answers.isEmpty()) {
                hear(answers.poll());
            }
        }

        /** Runs the queued storage jobs, and delivers their results to the node. */
        void finishJobs() {
            work();
            hear();
        }

        void hear(StorageResult answer) {
            onAnswer.accept(answer);
            node.flush();
        }

        void receive(Message message) {
            node.receive(now, message);
            node.flush();
        }

        ProposeResult propose(String data) {
            ProposeResult result = node.propose(now, Bytes.utf8(data));
            node.flush();
            return result;
        }

        ProposeResult change(Transition transition, String changes, AddressBook contacts) {
            ProposeResult result = node.propose(now, transition, Single.parseAll(changes), contacts);
            node.flush();
            return result;
        }

        boolean read(long read) {
            boolean asked = node.read(now, read);
            node.flush();
            return asked;
        }

        void transferLeadership(long to) {
            node.transferLeadership(now, NodeId.of(to));
            node.flush();
        }

        Configuration configuration() {
            return node.configuration();
        }

        /** Advances time for this node only. */
        void tick(int ticks) {
            for (int i = 0; i < ticks; i++) {
                now += TICK;
                node.wake(now);
                node.flush();
            }
        }

        long term() {
            return node.status().hardState().term();
        }
    }

    private final RaftNodeConfig config;
    final Map<NodeId, Replica> replicas = new TreeMap<>();
    final List<Message> wire = new ArrayList<>();
    Predicate<Message> lost = message -> false;

    /** Creates a cluster whose voters are numbered from 1. */
    NodeCluster(int size) throws IOException {
        this(size, CONFIG);
    }

    NodeCluster(int size, RaftNodeConfig config) throws IOException {
        this.config = config;
        AddressBook first = contacts(LongStream.rangeClosed(1, size).toArray());
        for (NodeId id : first.contacts().keySet()) {
            enter(id, 0, first);
        }
    }

    /** Returns the contacts of the given nodes, without incarnations. */
    static AddressBook contacts(long... ids) {
        AddressBook contacts = AddressBook.EMPTY;
        for (long id : ids) {
            contacts = contacts.with(NodeId.of(id), new Contact("room-" + id, 0));
        }
        return contacts;
    }

    /** Starts a node with an empty disk: a new node, or a member that lost its disk. */
    Replica join(long id, long incarnation) throws IOException {
        return enter(NodeId.of(id), incarnation, AddressBook.EMPTY);
    }

    private Replica enter(NodeId id, long incarnation, AddressBook first) throws IOException {
        Replica replica = new Replica(id);
        replicas.put(id, replica);
        Bootstrap.format(replica.disk, new Identity(CLUSTER, id, incarnation), first);
        replica.start();
        return replica;
    }

    Replica replica(long id) {
        return replicas.get(NodeId.of(id));
    }

    /** Removes and returns all messages in flight. */
    List<Message> take() {
        List<Message> taken = List.copyOf(wire);
        wire.clear();
        return taken;
    }

    /** Removes and returns the messages of one kind, and leaves the others in flight. */
    <M extends Message> List<M> take(Class<M> kind) {
        List<M> taken = wire.stream().filter(kind::isInstance).map(kind::cast).toList();
        wire.removeIf(kind::isInstance);
        return taken;
    }

    /** Delivers messages and runs storage jobs until none are left, without advancing time. */
    void settle() {
        for (int rounds = 0; !isQuiet(); rounds++) {
            assertThat(rounds).as("messages delivered without settling").isLessThan(10_000);
            for (Message message : take()) {
                if (!lost.test(message)) {
                    deliver(message);
                }
            }
            for (Replica replica : replicas.values()) {
                if (!replica.diskPaused) {
                    replica.work();
                }
                replica.hear();
            }
        }
    }

    /** Delivers a message if both nodes allow it, as a transport does. */
    void deliver(Message message) {
        Replica from = replica(message.from().value());
        Replica to = replicas.get(message.to());
        if (to != null
                && from.node.maySend(to.node.identity(), message)
                && to.node.mayReceive(from.node.identity(), message)) {
            to.receive(message);
        }
    }

    private boolean isQuiet() {
        return wire.isEmpty()
                && replicas.values().stream().allMatch(r -> (r.diskPaused || r.jobs.isEmpty()) && r.answers.isEmpty());
    }

    /** Advances all nodes tick by tick, and settles after each tick. */
    void tick(int ticks) {
        for (int i = 0; i < ticks; i++) {
            replicas.values().forEach(replica -> replica.tick(1));
            settle();
        }
    }

    /** Advances only the given node's clock, until that node is the leader. */
    void elect(long id) {
        for (int i = 0; i < 40 && !replica(id).node.isLeader(); i++) {
            replica(id).tick(1);
            settle();
        }
        assertThat(replica(id).node.isLeader()).isTrue();
    }

    void propose(long id, int from, int to) {
        for (int i = from; i <= to; i++) {
            replica(id).propose("x" + i);
            settle();
        }
    }

    /** Isolates a node from all others. */
    void isolate(long id) {
        lost = lost.or(m -> m.from().value() == id || m.to().value() == id);
    }

    void heal() {
        lost = message -> false;
    }
}
