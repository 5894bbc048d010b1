package dev.ariadne.scenarios.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.machine.KvState;
import dev.ariadne.kvstore.machine.NewCluster;
import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.codec.ByteReader;
import dev.ariadne.raft.codec.ByteWriter;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.Workers;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Booted;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of production nodes in a simulated world, and machines that may join it. Both are the processes and endpoints 1 to n;
 * endpoints from {@link #CLIENTS_FROM} on are clients.
 *
 * <p>Between nodes the real transport has connections, at the beginning of which both sides say who they are. Here each datagram says
 * so, and is dropped where the real node would hang up.
 */
public final class KvCluster {
    public static final int CLIENTS_FROM = 1_000;
    /** The word by which a fault of a plan means whoever leads. */
    public static final String LEADER = "leader";

    /** Of the first cluster; those that take its place count on. */
    private static final long CLUSTER_ID = 0xA71AD7EL;

    /** The endpoint of the operator; at the next one nobody waits for answers. */
    public static final int OPERATOR = 60_000;

    /** Of both incarnations and their checksum, in front of every message between nodes. */
    private static final int INTRODUCTION_BYTES = 3 * Long.BYTES;

    /** What a node says of its disk that holds less than it has promised. */
    private static final String WENT_BACK = " went back in time";

    private final World world;
    private final SimNetwork network;
    private final Supervisor supervisor;
    private final Knobs knobs;
    private final int size;
    private ClusterListener listener;
    private long clusterId = CLUSTER_ID;

    /** The nodes that are up. */
    private final Map<Integer, KvServer> servers = new TreeMap<>();

    /** The incarnation of each node's disk, from 1. */
    private final Map<Integer, Long> incarnations = new TreeMap<>();

    private final Set<Integer> lost = new TreeSet<>();

    /** What was last kept of each node's disk. */
    private final Map<Integer, DiskCopy> copies = new TreeMap<>();

    /** Who runs on a copy of its disk, and who is to do something about it if that is refused. */
    private final Map<Integer, Runnable> onCopies = new TreeMap<>();

    /**
     * Requests that have arrived, by client and attempt. Clients speak over connections, which never deliver twice, and the
     * protocol relies on it; the simulated network knows only datagrams.
     */
    private final Set<RequestId> requestsSeen = new LinkedHashSet<>();

    private long damaged;
    private long strangers;
    private long sessionsExpired;

    /** A cluster of formatted nodes, which are down. */
    public KvCluster(World world, Knobs knobs, ClusterListener listener) {
        this.world = world;
        this.knobs = knobs;
        this.listener = listener;
        network = new SimNetwork(world);
        network.describeWith(this::describe);
        supervisor = new Supervisor(world, network, new Reporter());
        supervisor.runJobsAt(knobs.get(Knob.JOB_LAG_PERCENT) / 100.0);
        size = (int) (knobs.get(Knob.NODES) + knobs.get(Knob.SPARES));
        nodes().forEach(node -> incarnations.put(node, 1L));
        AddressBook first = AddressBook.EMPTY;
        for (int node = 1; node <= knobs.get(Knob.NODES); node++) {
            first = first.with(NodeId.of(node), contact(node));
        }
        for (int node : nodes()) {
            SimProcess process = supervisor.add(node, this::boot, DiskTiming.SSD);
            process.disk().completeFiles(name -> name.matches("snapshot-[0-9a-f-]+"));
            format(process, node <= knobs.get(Knob.NODES) ? first : AddressBook.EMPTY);
        }
    }

    private void format(SimProcess process, AddressBook first) {
        try {
            Bootstrap.format(new BridgedDisk(process.disk()), identity(process.id()), first);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Identity identity(int node) {
        return new Identity(clusterId, NodeId.of(node), incarnation(node));
    }

    /** What the present cluster is called in its files and messages. */
    public long clusterId() {
        return clusterId;
    }

    /** Which disk of a node's this is, from 1. */
    public long incarnation(int node) {
        Long incarnation = incarnations.get(node);
        checkArgument(incarnation != null, "there is no node %s", node);
        return incarnation;
    }

    /** How to reach a node as it is now. */
    public Contact contact(int node) {
        return new Contact("node-" + node, incarnation(node));
    }

    /** Replaces the machine of a node: what comes up has an empty disk, and waits to be added. */
    public void replace(int node) {
        lost.remove(node);
        onCopies.remove(node);
        supervisor.crash(node, Crash.PROCESS_KILL);
        listener.wiping(node);
        SimProcess process = supervisor.process(node);
        process.disk().replace();
        incarnations.put(node, incarnation(node) + 1);
        format(process, AddressBook.EMPTY);
        supervisor.start(node);
    }

    /** The machine that is, or was, to be this member is gone for good: what runs in its place is a stranger to the others. */
    public void lose(int node) {
        replace(node);
        lost.add(node);
    }

    /** Keeps a copy of a node's disk as it is now. */
    public void copyDisk(int node) {
        copies.put(node, new DiskCopy(supervisor.process(node).disk(), incarnation(node), world.now()));
    }

    /** Whether there is a copy of the disk that a node has now. */
    public boolean hasCopy(int node) {
        DiskCopy copy = copies.get(node);
        return copy != null && copy.incarnation() == incarnation(node);
    }

    /**
     * Puts the copy of a node's disk in its place, whatever the node has promised since.
     *
     * @param refused runs, soon after, if the node says that its disk went back in time, and ends
     */
    public void putBack(int node, Runnable refused) {
        DiskCopy copy = copies.get(node);
        checkArgument(copy != null && hasCopy(node), "there is no copy of the disk of node %s", node);
        supervisor.crash(node, Crash.PROCESS_KILL);
        listener.puttingBack(node);
        copy.replace(supervisor.process(node).disk());
        onCopies.put(node, refused);
        supervisor.start(node);
    }

    /**
     * All machines are gone, and others take their places: those of a new cluster.
     *
     * @param last what its first entry comes after
     * @param members how many it begins with
     * @param state what these have on their disks
     * @param heirs makes of the beginning of its log who listens from now on
     */
    public void beginAnew(EntryId last, int members, KvState state, Function<Snapshot, ClusterListener> heirs) {
        nodes().forEach(node -> supervisor.crash(node, Crash.POWER_FAILURE));
        nodes().forEach(this::disconnect);
        lost.clear();
        copies.clear();
        onCopies.clear();
        clusterId++;
        AddressBook first = AddressBook.EMPTY;
        for (int node : nodes()) {
            supervisor.process(node).disk().replace();
            incarnations.put(node, incarnation(node) + 1);
            first = node <= members ? first.with(NodeId.of(node), contact(node)) : first;
        }
        Configuration voters =
                Configuration.of(LongStream.rangeClosed(1, members).toArray());
        Snapshot beginning = new Snapshot(last, voters, first);
        listener = heirs.apply(beginning);
        for (int node : nodes()) {
            if (node <= members) {
                restore(supervisor.process(node), beginning, state);
            } else {
                format(supervisor.process(node), AddressBook.EMPTY);
            }
        }
        startAll();
    }

    private void restore(SimProcess process, Snapshot beginning, KvState state) {
        try {
            NewCluster.format(new BridgedDisk(process.disk()), identity(process.id()), beginning, state);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Of what was on its way to or from a node nothing arrives. */
    private void disconnect(int node) {
        for (int other = node + 1; other <= size; other++) {
            network.reset(node, other);
        }
        for (int client = 0; client < knobs.get(Knob.CLIENTS); client++) {
            network.reset(node, CLIENTS_FROM + client);
        }
        network.reset(node, OPERATOR);
        network.reset(node, OPERATOR + 1);
    }

    /** Whether a member's machine is gone for good, or never came, as far as is known to who has applied most, if anybody up knows. */
    public boolean isLost(int node) {
        if (!lost.contains(node)) {
            return false;
        }
        KvServer first = mostAdvanced(nodes());
        if (first == null || first.node().applied() == 0) {
            return true;
        }
        Contact known = first.node().addresses().get(NodeId.of(node));
        return known != null && known.incarnation() != incarnation(node);
    }

    /** Tells a node, if it is up, that its leader is gone. */
    public void forgetLeader(int node) {
        if (supervisor.process(node).booted() instanceof Node up) {
            supervisor.execute(node, up::forgetLeader);
        }
    }

    /** Whether the disk of any node has lost something that it held for good. */
    public boolean isDamaged() {
        return supervisor.processes().stream()
                .anyMatch(process -> !process.disk().damage().isEmpty());
    }

    /** Whether a node runs, and is not paused. */
    public boolean isUp(int node) {
        return supervisor.process(node).state() == SimProcess.State.UP;
    }

    public void startAll() {
        nodes().forEach(supervisor::start);
    }

    private Booted boot(Host host) throws IOException {
        Node node = new Node(host);
        servers.put(host.id(), node.server);
        listener.up(host.id(), node.server); // first, so that oracles see what is left of a disk that is refused
        requireKept(node.server.node());
        return node;
    }

    /** As a real node does when it starts: whoever was promised more than the disk holds says so. Nobody may say it without a reason. */
    private void requireKept(RaftNode node) throws IOException {
        for (Map.Entry<Integer, KvServer> other : servers.entrySet()) {
            Promised promised = other.getValue().node().promisedBy(node.identity());
            if (!node.keeps(promised)) {
                throw new IOException(
                        "the disk of node " + node.id() + WENT_BACK + ": node " + other.getKey() + " was told of "
                                + promised + ", and it holds " + node.status().last() + " in term " + node.term());
            }
        }
    }

    public World world() {
        return world;
    }

    public Knobs knobs() {
        return knobs;
    }

    public SimNetwork network() {
        return network;
    }

    public Supervisor supervisor() {
        return supervisor;
    }

    public List<Integer> nodes() {
        return IntStream.rangeClosed(1, size).boxed().toList();
    }

    /** Of some nodes the one that has applied most, of those that are up; null if none is. */
    public @Nullable KvServer mostAdvanced(List<Integer> nodes) {
        return nodes.stream()
                .map(servers::get)
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(server -> server.node().applied()))
                .orElse(null);
    }

    /** A node that is up; null while it is down. */
    public @Nullable KvServer server(int node) {
        return servers.get(node);
    }

    /** Messages that arrived damaged and were dropped. */
    public long damaged() {
        return damaged;
    }

    /** Messages that were dropped because one of their ends had another disk than the other knew. */
    public long strangers() {
        return strangers;
    }

    /** Operations that were told that their session had been evicted. */
    public long sessionsExpired() {
        return sessionsExpired;
    }

    /** One incarnation of a node, in the shape the simulator wants. */
    private final class Node implements Booted {
        private final Host host;
        private final KvServer server;

        /** Room to write a message; empty between messages. */
        private final ByteWriter datagram = new ByteWriter();

        Node(Host host) throws IOException {
            this.host = host;
            server = new KvServer(
                    knobs.server(),
                    machine -> new RaftNode(
                            knobs.node(host.id()),
                            host.now(),
                            new BridgedDisk(host.disk()),
                            new HostWorkers(),
                            this::send,
                            machine,
                            host.draws("raft"),
                            event -> listener.event(host.id(), event),
                            this::buggify),
                    host::buggify);
        }

        /** Tickets are late all the time or never: the first that is not would take the others along. */
        private boolean buggify(String point) {
            return point.equals("raft.hold-ticket") ? knobs.get(Knob.LATE_TICKETS) == 1 : host.buggify(point);
        }

        @Override
        public void started() {
            handled();
            sleep();
        }

        @Override
        public void receive(int from, byte[] bytes) {
            try {
                if (from < CLIENTS_FROM) {
                    receiveFromNode(from, bytes);
                } else {
                    request(from, KvCodec.decodeRequest(Bytes.wrap(bytes)));
                }
            } catch (CodecException e) {
                damaged++;
                return;
            }
            handled();
        }

        @Override
        public void disconnected(int peer) {
            if (peer < CLIENTS_FROM) {
                server.disconnected(host.now(), NodeId.of(peer));
                handled();
            }
        }

        private void receiveFromNode(int from, byte[] bytes) throws CodecException {
            ByteReader in = new ByteReader(bytes);
            long theirs = in.natural("incarnation of the sender");
            long ours = in.natural("incarnation of the receiver");
            if (in.int64("checksum") != checksum(theirs, ours)) {
                throw new CodecException("a datagram's introduction does not match its checksum");
            }
            Identity sender = new Identity(clusterId, NodeId.of(from), theirs);
            boolean isForUs = ours == incarnation(host.id());
            Message message = MessageCodec.decode(clusterId, bytes, in.position());
            if (isForUs && server.node().mayReceive(sender, message)) {
                listener.receiving(host.id(), message);
                server.receive(host.now(), message);
            } else {
                strangers++;
            }
        }

        private void request(int from, KvRequest request) {
            if (requestsSeen.add(request.id())) {
                listener.requested(host.id(), request);
                server.request(host.now(), request, reply -> reply(from, request, reply));
            }
        }

        private void reply(int to, KvRequest request, KvReply reply) {
            if (reply instanceof KvReply.Done done && done.result() instanceof Result.SessionExpired) {
                sessionsExpired++;
            }
            listener.replying(host.id(), request, reply, server.node().applied());
            host.send(to, KvCodec.encode(reply).toByteArray(), "reply");
        }

        private void send(Message message) {
            listener.sending(host.id(), message);
            int to = (int) message.to().value();
            if (server.node().maySend(identity(to), message)) {
                long ours = incarnation(host.id());
                long theirs = incarnation(to);
                datagram.clear();
                datagram.int64(ours).int64(theirs).int64(checksum(ours, theirs));
                MessageCodec.encode(clusterId, message, datagram);
                host.send(to, datagram.toByteArray(), message.getClass().getSimpleName());
            }
        }

        void forgetLeader() {
            server.node().forgetLeader(host.now());
            handled();
        }

        private void sleep() {
            host.after(Math.max(0, server.nextWake() - host.now()), () -> {
                server.wake(host.now());
                if (!copies.isEmpty()) {
                    server.node().promise(); // which only matters for disks that go back to such a copy
                }
                handled();
                sleep();
            });
        }

        /** After every input, as every host does; a node that has failed ends its process. */
        private void handled() {
            server.flush();
            listener.handled(host.id(), server);
            String failure = server.failure();
            if (failure != null) {
                throw host.halt(failure);
            }
        }

        /** Workers are actors, whose answers are inputs like any other. */
        private final class HostWorkers implements Workers {
            @Override
            public <J, A> Consumer<J> start(String name, BiConsumer<List<J>, Consumer<A>> batch, Consumer<A> onAnswer) {
                return host.startActor(name, batch, (A answer) -> {
                    onAnswer.accept(answer);
                    handled();
                });
            }
        }
    }

    /** Keeps track of who is up, and passes on what became of the others. */
    private final class Reporter implements SupervisorListener {
        @Override
        public void started(SimProcess process) {
            if (onCopies.containsKey(process.id())) {
                listener.takesPart(process.id());
            }
        }

        @Override
        public void crashed(SimProcess process, Crash crash) {
            servers.remove(process.id());
            listener.crashed(process.id(), crash);
        }

        @Override
        public void halted(SimProcess process, String reason) {
            servers.remove(process.id());
            stopped(process.id(), reason);
        }

        private void stopped(int node, String reason) {
            Runnable refused = reason.contains(WENT_BACK) ? onCopies.remove(node) : null;
            if (refused == null) {
                listener.stopped(node, reason);
            } else {
                listener.refused(node);
                world.schedule(world.now(), refused);
            }
        }

        @Override
        public void bootFailed(SimProcess process, Throwable cause) {
            servers.remove(process.id());
            if (cause instanceof IOException) {
                stopped(process.id(), String.valueOf(cause.getMessage()));
            } else {
                listener.broke(process.id(), cause);
            }
        }

        @Override
        public void failed(SimProcess process, Throwable cause) {
            servers.remove(process.id());
            listener.broke(process.id(), cause);
        }
    }

    /** Differs whenever a single bit of either differs, as it may in a damaged datagram. */
    private static long checksum(long sender, long receiver) {
        return 31 * sender + receiver;
    }

    /** A message in words, for traces that are told. */
    private String describe(byte[] bytes) {
        try {
            byte[] message = Arrays.copyOfRange(bytes, Math.min(bytes.length, INTRODUCTION_BYTES), bytes.length);
            return MessageCodec.decode(clusterId, message).toString();
        } catch (CodecException e) {
            return describeClient(Bytes.wrap(bytes));
        }
    }

    private static String describeClient(Bytes bytes) {
        try {
            return KvCodec.decodeRequest(bytes).toString();
        } catch (CodecException notRequest) {
            return describeReply(bytes);
        }
    }

    private static String describeReply(Bytes bytes) {
        try {
            return KvCodec.decodeReply(bytes).toString();
        } catch (CodecException neither) {
            return "damaged message: " + neither.getMessage();
        }
    }
}
