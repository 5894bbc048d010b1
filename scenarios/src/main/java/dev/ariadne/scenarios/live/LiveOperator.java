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
import dev.ariadne.scenarios.live.Availability.Obstacle;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes members of a real cluster. A new member joins as a learner, and is promoted when it has caught up.
 *
 * <p>A change that has begun may still take effect, so the operator waits for as long as a known fault blocks it. The
 * timeout applies only to a delay that no fault explains.
 */
final class LiveOperator {
    /** A replacement is part of a test, which fails if a step takes longer. */
    private static final Duration REPLACEMENT_TIMEOUT = Duration.ofSeconds(60);

    /** A user sees why a change is waiting, and the start of a JVM can take a minute on a busy computer. */
    private static final Duration USER_TIMEOUT = Duration.ofMinutes(5);

    private static final long PAUSE_MILLIS = 50;

    /** How long to wait for a removed node to notice its removal and exit. */
    private static final long EXIT_NANOS = Duration.ofSeconds(4).toNanos();

    /**
     * How long each step of a change may wait.
     *
     * @param faults finds the faults that currently block the change
     */
    private record Wait(Supplier<Optional<Obstacle>> faults, Duration timeout) {
        static final Wait IGNORING_FAULTS = new Wait(Optional::empty, REPLACEMENT_TIMEOUT);

        Optional<Obstacle> obstacle() {
            return faults.get();
        }
    }

    /** One attempt at a step of a change. */
    private interface Attempt {
        /** Returns why the step is incomplete, or nothing if it is complete. */
        Optional<String> run() throws IOException, InterruptedException;
    }

    private final LiveCluster cluster;
    private final FaultLog log;
    private final Supplier<Availability> availability;
    private final HttpCalls calls;

    /** The members that have not been promoted yet, or that have been removed and have not exited yet. */
    private final Set<Integer> nonVoters = new ConcurrentSkipListSet<>();

    /** Belongs to the step in progress. */
    private volatile Wait current = Wait.IGNORING_FAULTS;

    /** Why the last attempt at the step in progress has failed. */
    private volatile @Nullable String delay;

    LiveOperator(LiveCluster cluster, FaultLog log, Supplier<Availability> availability) {
        this.cluster = cluster;
        this.log = log;
        this.availability = availability;
        calls = new HttpCalls(id -> cluster.servers().get(id), Access.OPEN);
    }

    List<Integer> voters() {
        return cluster.members().stream().filter(id -> !nonVoters.contains(id)).toList();
    }

    /** Returns why the change in progress is waiting, if that is known. */
    Optional<String> delay() {
        return current.obstacle().map(Obstacle::text).or(() -> Optional.ofNullable(delay));
    }

    /** Reserves an ID for a node with an empty disk, which {@link #admit} then adds. */
    void reserve(int id) throws IOException {
        nonVoters.add(id);
        cluster.join(id);
    }

    /** Adds a reserved node, and waits until it is a voter. After a failure, the node remains until it is removed. */
    void admit(int id) throws IOException, InterruptedException {
        log.change("change auto l" + id);
        addAndPromote(id, new Wait(() -> availability.get().toUse(id), USER_TIMEOUT));
        log.change("change auto v" + id);
    }

    /** Removes a node, and waits until its process has exited. */
    void remove(int id) throws IOException, InterruptedException {
        log.change("change auto r" + id);
        removeAndStop(id, new Wait(() -> availability.get().toRemove(id), USER_TIMEOUT));
    }

    /** Replaces a member with an empty node under the same ID. No user can end a fault meanwhile, so the timeout always applies. */
    void replace(int id) throws IOException, InterruptedException {
        log.change("replace " + id);
        removeAndStop(id, Wait.IGNORING_FAULTS);
        reserve(id);
        addAndPromote(id, Wait.IGNORING_FAULTS);
    }

    private void addAndPromote(int id, Wait wait) throws IOException, InterruptedException {
        Contact contact = new Contact(cluster.peers(id).toString(), 0);
        change(Kind.ADD_LEARNER, id, AddressBook.of(NodeId.of(id), contact), wait);
        long enough = commit(cluster.statuses().values());
        retry(wait, () -> {
            if (!cluster.isAlive(id) && wait.obstacle().isEmpty()) {
                cluster.start(id); // also restarts a node that exited because it could not join yet
            }
            return applied(id) < enough ? Optional.of("node " + id + " has not caught up yet") : Optional.empty();
        });
        change(Kind.ADD_VOTER, id, AddressBook.EMPTY, wait);
        nonVoters.remove(id);
    }

    private void removeAndStop(int id, Wait wait) throws IOException, InterruptedException {
        change(Kind.REMOVE, id, AddressBook.EMPTY, wait);
        nonVoters.add(id);
        long begin = System.nanoTime();
        while (cluster.isAlive(id)
                && availability.get().toUse(id).isEmpty()
                && System.nanoTime() - begin < EXIT_NANOS) {
            Thread.sleep(PAUSE_MILLIS);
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

    /** Retries a change until it succeeds. Repeating the request is harmless. */
    private void change(Kind kind, int id, AddressBook contacts, Wait wait) throws IOException, InterruptedException {
        BlockingKvClient client = new BlockingKvClient(
                BlockingKvClient.patient(List.copyOf(cluster.servers().keySet())), calls);
        ChangeMembers request = new ChangeMembers(Transition.AUTO, List.of(new Single(kind, NodeId.of(id))), contacts);
        retry(wait, () -> failure(client.execute(request)));
    }

    /** Returns why a change was not applied, or nothing if it was applied. */
    static Optional<String> failure(Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            return Optional.of(refused.message());
        }
        if (!(outcome instanceof Outcome.Done done)) {
            return Optional.of("no node has confirmed the change, which may still take effect");
        } else if (done.result() instanceof Result.NoMajority none) {
            return Optional.of("the new voters have no majority without " + Availability.names(none.missing()));
        } else if (done.result() instanceof Result.NotCaughtUp) {
            return Optional.of("the new node has not caught up yet");
        }
        return done.result() instanceof Result.MembersChanged
                ? Optional.empty()
                : Optional.of("the leader has rejected the change");
    }

    private void retry(Wait wait, Attempt attempt) throws IOException, InterruptedException {
        current = wait;
        try {
            long unblockedSince = System.nanoTime();
            for (Optional<String> failure = attempt.run(); failure.isPresent(); failure = attempt.run()) {
                delay = failure.get();
                if (wait.obstacle().isPresent()) {
                    unblockedSince = System.nanoTime();
                } else if (System.nanoTime() - unblockedSince > wait.timeout().toNanos()) {
                    throw new IOException("the membership change timed out after "
                            + wait.timeout().toSeconds() + " s: " + failure.get() + "; see the logs in "
                            + cluster.directory());
                }
                Thread.sleep(PAUSE_MILLIS);
            }
        } finally {
            current = Wait.IGNORING_FAULTS;
            delay = null;
        }
    }
}
