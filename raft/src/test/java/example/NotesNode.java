package example;

import dev.ariadne.raft.core.ProposeResult.Accepted;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.NodeLoop;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.host.ThreadWorkers;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.node.StateMachine;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A replicated list of notes. All methods except {@link #add} and {@link #list} run on the loop's thread. */
final class NotesNode implements StateMachine, NodeLoop.Node, Closeable {
    private final List<String> notes = new ArrayList<>();
    private final Map<EntryId, CompletableFuture<Void>> adding = new HashMap<>();
    private final Map<Long, CompletableFuture<List<String>>> reading = new HashMap<>();
    private long reads;

    private final NodeLoop loop;
    private final ThreadWorkers workers;
    private final FileDisk disk;
    private final TcpTransport transport;
    private final RaftNode raft;

    NotesNode(NodeId id, AddressBook members, Path directory, RaftNodeConfig config) throws IOException {
        loop = new NodeLoop("notes-" + id, (reason, bug) -> System.err.println(reason));
        workers = new ThreadWorkers(loop); // runs disk I/O off the loop
        disk = FileDisk.open(directory);
        if (disk.list().isEmpty()) { // the first start
            long incarnation = new SecureRandom().nextLong() >>> 1;
            Bootstrap.format(disk, new Identity(1, id, incarnation), members);
        }
        Address listen = Address.parse(members.contacts().get(id).address());
        transport = new TcpTransport(listen, Wire.PLAIN, Map.of(), System.err::println, loop::fail);
        raft = new RaftNode(config, loop.now(), disk, workers, transport, this, new SecureRandom(), event -> {});
        loop.start(this);
        transport.start(
                raft.identity(),
                0,
                KnownPeers.open(directory),
                (from, message) -> loop.offer(now -> {
                    if (raft.mayReceive(from, message)) {
                        raft.receive(now, message);
                    }
                }));
    }

    /**
     * Completes when the note is committed and applied on this node. It never completes if a leader change loses the
     * proposal, so wait with a timeout.
     */
    CompletableFuture<Void> add(String note) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.offer(now -> {
            if (raft.propose(now, Bytes.utf8(note)) instanceof Accepted accepted) {
                adding.put(accepted.id(), done);
            } else {
                done.completeExceptionally(new IOException("not the leader; try node " + raft.leader()));
            }
        });
        return done;
    }

    /** Adds node 4 as a learner. */
    CompletableFuture<Void> addLearner(String address, long incarnation) {
        CompletableFuture<Void> done = new CompletableFuture<>();
        loop.offer(now -> {
            AddressBook added = AddressBook.of(NodeId.of(4), new Contact(address, incarnation));
            if (raft.propose(now, Transition.AUTO, Single.parseAll("l4"), added) instanceof Accepted) {
                done.complete(null);
            } else {
                done.completeExceptionally(new IOException("not the leader; try node " + raft.leader()));
            }
        });
        return done;
    }

    /** Performs a linearizable read, on any node. */
    CompletableFuture<List<String>> list() {
        CompletableFuture<List<String>> answer = new CompletableFuture<>();
        loop.offer(now -> {
            reading.put(++reads, answer);
            if (!raft.read(now, reads)) {
                answer.completeExceptionally(new IOException("no leader"));
            }
        });
        return answer;
    }

    @Override
    public void apply(Entry entry) {
        if (!entry.data().isEmpty()) { // a new leader starts its term with an empty entry
            notes.add(entry.data().toUtf8());
        }
        CompletableFuture<Void> done = adding.remove(entry.id());
        if (done != null) {
            done.complete(null);
        }
    }

    @Override
    public void readable(long read) {
        reading.remove(read).complete(List.copyOf(notes));
    }

    @Override
    public Iterable<Bytes> snapshot() {
        return notes.stream().map(Bytes::utf8).toList(); // read later, on another thread
    }

    @Override
    public void restore(long lastIndex, Iterator<Bytes> pieces) {
        notes.clear();
        pieces.forEachRemaining(piece -> notes.add(piece.toUtf8()));
    }

    @Override
    public void wake(long now) {
        raft.wake(now);
    }

    @Override
    public long nextWake() {
        return raft.nextWake();
    }

    @Override
    public void flush() {
        raft.flush();
        transport.members(raft.addresses());
        transport.leads(raft.isLeader());
    }

    @Override
    public String failure() {
        return raft.failure();
    }

    @Override
    public void stop(String reason) {
        IOException stopped = new IOException(reason);
        adding.values().forEach(done -> done.completeExceptionally(stopped));
        reading.values().forEach(answer -> answer.completeExceptionally(stopped));
    }

    @Override
    public void close() throws IOException {
        transport.close();
        loop.close();
        workers.close();
        disk.close();
    }
}
