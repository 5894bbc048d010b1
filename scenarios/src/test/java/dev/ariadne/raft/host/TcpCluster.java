package dev.ariadne.raft.host;

import static dev.ariadne.raft.host.Eventually.eventually;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.ariadne.raft.core.ProposeResult.Accepted;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Three initial members, and two more nodes that can join. */
final class TcpCluster implements AutoCloseable {
    private static final long PATIENCE_NANOS = 1_000_000_000L;

    /** The running nodes. */
    final Map<Integer, TcpNode> nodes = new TreeMap<>();

    private final Path directory;
    private final Map<NodeId, Address> addresses = new TreeMap<>();

    TcpCluster(Path directory) throws IOException {
        this.directory = directory;
        for (Address address : FreePorts.addresses(5)) {
            addresses.put(NodeId.of(addresses.size() + 1), address);
        }
        for (int id = 1; id <= 3; id++) {
            start(id);
        }
    }

    TcpNode node(int id) {
        return nodes.get(id);
    }

    Address address(int id) {
        return addresses.get(NodeId.of(id));
    }

    /** Starts one of the initial members. */
    void start(int id) throws IOException {
        AddressBook first = contact(1, 0).with(NodeId.of(2), contactOf(2, 0)).with(NodeId.of(3), contactOf(3, 0));
        start(id, firstThree(), first);
    }

    /** Starts a joining node, which is configured only with the addresses of the initial members. */
    void join(int id) throws IOException {
        start(id, firstThree(), AddressBook.EMPTY);
    }

    /** Starts a node without any configured peers. */
    void restart(int id) throws IOException {
        start(id, Map.of(), AddressBook.EMPTY);
    }

    private Map<NodeId, Address> firstThree() {
        Map<NodeId, Address> three = new TreeMap<>(addresses);
        three.remove(NodeId.of(4));
        return three;
    }

    private void start(int id, Map<NodeId, Address> byHand, AddressBook first) throws IOException {
        Map<NodeId, Address> others = new TreeMap<>(byHand);
        others.remove(NodeId.of(id));
        nodes.put(id, new TcpNode(id, address(id), others, first, directory.resolve("node-" + id)));
    }

    void stop(int id) throws IOException {
        nodes.remove(id).close();
    }

    /** Stops a node and deletes its files. */
    void wipe(int id) throws IOException {
        stop(id);
        MoreFiles.deleteRecursively(directory.resolve("node-" + id), RecursiveDeleteOption.ALLOW_INSECURE);
    }

    AddressBook contact(int id, long incarnation) {
        return AddressBook.of(NodeId.of(id), contactOf(id, incarnation));
    }

    private Contact contactOf(int id, long incarnation) {
        return new Contact(address(id).toString(), incarnation);
    }

    /** Proposes each number repeatedly until a node applies it, because a deposed leader can lose a proposal. */
    void propose(int from, int to, List<String> expected) {
        for (int i = from; i < to; i++) {
            String data = Integer.toString(i);
            untilDone(
                    "applied " + data,
                    () -> nodes.values().stream().anyMatch(node -> node.applied.contains(data)),
                    () -> nodes.values().stream().anyMatch(node -> node.propose(data) instanceof Accepted));
            expected.add(data);
        }
    }

    /** Proposes a membership change repeatedly until the leader has the expected configuration. */
    void change(String changes, AddressBook contacts, Configuration expected) {
        untilDone(
                changes,
                () -> nodes.values().stream()
                        .anyMatch(node -> node.ask(now -> node.raft().isLeader())
                                && node.configuration().equals(expected)),
                () -> nodes.values().stream()
                        .anyMatch(node -> node.ask(now -> node.raft().isLeader()
                                && node.raft().propose(now, Transition.AUTO, Single.parseAll(changes), contacts)
                                        instanceof Accepted)));
    }

    void transferLeadership(int to) {
        untilDone("node " + to + " leads", () -> leads(to), () -> {
            nodes.values()
                    .forEach(node -> node.ask(now -> {
                        RaftNode raft = node.raft();
                        if (raft.isLeader()) {
                            raft.transferLeadership(now, NodeId.of(to));
                        }
                        return true;
                    }));
            return true;
        });
    }

    boolean leads(int id) {
        return node(id).ask(now -> node(id).raft().isLeader());
    }

    private static void untilDone(String what, BooleanSupplier isDone, BooleanSupplier ask) {
        long[] asked = {0};
        eventually(what, () -> {
            boolean done = isDone.getAsBoolean();
            if (!done && System.nanoTime() - asked[0] > PATIENCE_NANOS) {
                asked[0] = ask.getAsBoolean() ? System.nanoTime() : 0;
            }
            return done;
        });
    }

    void everyone_has(List<String> expected) {
        nodes.keySet().forEach(id -> has(id, expected));
    }

    /** Waits until the node has applied the expected entries in order, ignoring duplicates. */
    void has(int id, List<String> expected) {
        eventually(
                "node " + id + " has all",
                () -> node(id).applied.stream().distinct().toList().equals(expected));
    }

    @Override
    public void close() throws IOException {
        for (TcpNode node : nodes.values()) {
            node.close();
        }
    }
}
