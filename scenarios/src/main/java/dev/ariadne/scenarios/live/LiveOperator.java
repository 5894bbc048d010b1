package dev.ariadne.scenarios.live;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members of a real cluster. A new member joins as a learner, and is promoted when it has caught up.
 */
final class LiveOperator {
    private static final long PATIENCE_NANOS = Duration.ofSeconds(60).toNanos();
    private static final long PAUSE_NANOS = Duration.ofMillis(50).toNanos();

    /** How long to wait for a removed node to notice its removal and exit. */
    private static final long EXIT_NANOS = Duration.ofSeconds(4).toNanos();

    private final LiveCluster cluster;
    private final FaultLog log;
    private final HttpCalls calls;

    /** The members from before the addition in progress, or null if no node is being added. */
    private volatile @Nullable List<Integer> earlierMembers;

    LiveOperator(LiveCluster cluster, FaultLog log) {
        this.cluster = cluster;
        this.log = log;
        calls = new HttpCalls(id -> cluster.servers().get(id), Access.OPEN);
    }

    /** Returns the members, except for one that is still being added. */
    List<Integer> voters() {
        List<Integer> earlier = earlierMembers;
        return earlier == null ? cluster.members() : earlier;
    }

    /** Adds a node with an empty disk under the lowest free ID, and returns the ID once the node is a voter. */
    int add() throws IOException, InterruptedException {
        earlierMembers = cluster.members();
        try {
            return admit(cluster.join());
        } finally {
            earlierMembers = null;
        }
    }

    private int admit(int id) throws IOException, InterruptedException {
        try {
            log.change("change auto l" + id);
            addAndPromote(id);
            log.change("change auto v" + id);
        } catch (IOException e) {
            cluster.leave(id);
            throw e;
        }
        return id;
    }

    /** Removes a node, and waits until its process has exited. */
    void remove(int id) throws IOException, InterruptedException {
        log.change("change auto r" + id);
        removeAndStop(id);
    }

    /** Replaces a member with an empty node under the same ID. */
    void replace(int id) throws IOException, InterruptedException {
        log.change("replace " + id);
        removeAndStop(id);
        cluster.join(id);
        addAndPromote(id);
    }

    private void addAndPromote(int id) throws IOException, InterruptedException {
        Contact contact = new Contact(cluster.peers(id).toString(), 0);
        change(new Single(Kind.ADD_LEARNER, NodeId.of(id)), AddressBook.of(NodeId.of(id), contact));
        long enough = commit(cluster.statuses().values());
        long begin = System.nanoTime();
        while (applied(id) < enough) {
            if (System.nanoTime() - begin > PATIENCE_NANOS) {
                throw new IOException("node " + id + " has not caught up after 60 s; see " + cluster.log(id));
            }
            if (!cluster.isAlive(id)) {
                cluster.start(id); // also restarts a node that exited because it could not join yet
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        change(new Single(Kind.ADD_VOTER, NodeId.of(id)), AddressBook.EMPTY);
    }

    private void removeAndStop(int id) throws IOException, InterruptedException {
        change(new Single(Kind.REMOVE, NodeId.of(id)), AddressBook.EMPTY);
        long begin = System.nanoTime();
        while (cluster.isAlive(id) && System.nanoTime() - begin < EXIT_NANOS) {
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        cluster.leave(id);
    }

    private static long commit(Collection<NodeStatus> statuses) {
        return statuses.stream().mapToLong(NodeStatus::commit).max().orElse(0);
    }

    private long applied(int id) throws InterruptedException {
        NodeStatus status = cluster.statuses().get(id);
        return status == null ? -1 : status.applied();
    }

    /**
     * Returns whether the change was applied. The cluster rejects a change if fewer than a majority of the resulting
     * voters are currently available.
     */
    private static boolean isDone(Outcome outcome) {
        return outcome instanceof Outcome.Done done && done.result() instanceof Result.MembersChanged;
    }

    /** Retries a change until it succeeds. Repeating the request is harmless. */
    private void change(Single change, AddressBook contacts) throws IOException {
        BlockingKvClient client = new BlockingKvClient(
                BlockingKvClient.patient(List.copyOf(cluster.servers().keySet())), calls);
        ChangeMembers asked = new ChangeMembers(Transition.AUTO, List.of(change), contacts);
        long begin = System.nanoTime();
        Outcome outcome = client.execute(asked);
        while (!isDone(outcome)) {
            if (System.nanoTime() - begin > PATIENCE_NANOS) {
                throw new IOException("the cluster did not complete " + asked + ": " + outcome);
            }
            outcome = client.execute(asked);
        }
    }
}
