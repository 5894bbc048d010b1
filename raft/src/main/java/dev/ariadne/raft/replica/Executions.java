package dev.ariadne.raft.replica;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Proposal;
import dev.ariadne.raft.core.ProposeResult;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.replica.ReplicaException.Reason;
import dev.ariadne.raft.replica.Requests.Request;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends commands with request IDs to the leader until this node applies them. The leader does not respond, because
 * every node computes the result itself. Only the node loop may use this class.
 */
final class Executions<R extends @Nullable Object> {
    /** A message is sent when its commands have reached this size, and a larger command travels alone. */
    private static final int MESSAGE_BYTES = 256 << 10;

    /** A command waits one more tick for each part of this size, so that it is not repeated while it is in transit. */
    private static final int BYTES_PER_TICK = 16 << 10;

    private static final long NEVER = Long.MAX_VALUE;

    /** The values that all attempts of a request have in common. */
    private record Key(String client, long sequence, long fingerprint) {
        static Key of(Envelope.Header header, long fingerprint) {
            return new Key(header.id().client(), header.id().sequence(), fingerprint);
        }
    }

    private final class Execution {
        final Request<R> request;
        final Bytes entry;

        /** Whether the client name belongs to this node, and can be reused afterwards. */
        final boolean hasOwnId;

        int attempts;
        long retryTick = NEVER;

        Execution(Request<R> request, Bytes entry, boolean hasOwnId) {
            this.request = request;
            this.entry = entry;
            this.hasOwnId = hasOwnId;
        }
    }

    private final RaftNode node;
    private final ReplicaHost host;
    private final AppliedState<R> state;
    private final Formats formats;
    private final int sessionsMax;
    private final ListMultimap<Key, Execution> waiting = LinkedListMultimap.create();
    private final Set<Execution> due = new LinkedHashSet<>();

    /** The commands that this node, as the leader, could not append yet. */
    private final Set<Execution> rejected = new LinkedHashSet<>();

    /** This node's client names that have no request in flight. Reusing them keeps the table of sessions small. */
    private final Deque<String> idleClients = new ArrayDeque<>();

    private long lastSequence;
    private long ticks;

    /** The tick until which a long message from the leader postpones the retries. */
    private long postponedUntil;

    /** The term of the leader that has received the waiting commands. */
    private long sentTerm;

    Executions(RaftNode node, ReplicaHost host, AppliedState<R> state, Formats formats, int sessionsMax) {
        this.node = node;
        this.host = host;
        this.state = state;
        this.formats = formats;
        this.sessionsMax = sessionsMax;
    }

    /** @param id the caller's ID, or null to generate one */
    void add(Request<R> request, @Nullable RequestId id, Bytes command, int commandHash, long fingerprint) {
        if (node.isDiskFull()) { // this node could not apply the command
            Proposals.reject(node, request, ProposeResult.Reason.DISK_FULL, node.leader());
            return;
        }
        Envelope.Header header = new Envelope.Header(id == null ? newId() : id, commandHash, sessionsMax);
        Execution execution = new Execution(request, new Envelope(header, command).encode(), id == null);
        waiting.put(Key.of(header, fingerprint), execution);
        due.add(execution);
    }

    private RequestId newId() {
        String client = idleClients.isEmpty() ? host.newClientName() : idleClients.pop();
        long createdMillis = state.sessions().creationMillis(host.wallClockMillis());
        return new RequestId(client, ++lastSequence, createdMillis);
    }

    /** Drops the commands that have timed out, and schedules the commands that may have been lost. */
    void tick(long now) {
        ticks++;
        if (ticks % node.electionTicks() == 0 && state.sessions().needsTime(sessionsMax)) {
            reportTime(now);
        }
        String objection =
                formats.tick(now, !waiting.isEmpty(), state.sessions().isCrowded(sessionsMax));
        for (var each = waiting.entries().iterator(); each.hasNext(); ) {
            var entry = each.next();
            Execution execution = entry.getValue();
            if (objection != null) {
                execution.request.reject(Reason.UPGRADE_REQUIRED, objection, node.leader());
            }
            if (!execution.request.isPending()) {
                release(entry.getKey(), execution);
                each.remove();
            } else if (execution.retryTick <= ticks - postponement(execution)) {
                due.add(execution);
            }
        }
    }

    /**
     * Notes that a long message from the leader is arriving, which may be the entry of a forwarded command. A copy of that
     * command would delay this node's acknowledgement, which uses the same link.
     */
    void postponeRetries() {
        postponedUntil = ticks + node.electionTicks();
    }

    /** The postponement is limited, because the long messages may all belong to other commands. */
    private long postponement(Execution execution) {
        return ticks < postponedUntil ? (long) node.electionTicks() * (execution.entry.length() / BYTES_PER_TICK) : 0;
    }

    private void reportTime(long now) {
        boolean isOnlyVoter = node.configuration().voters().equals(List.of(node.id()));
        Bytes entry =
                new ClusterClock.Report(node.id().value(), host.wallClockMillis(), isOnlyVoter, sessionsMax).encode();
        NodeId leader = node.leader();
        if (node.isLeader()) {
            node.propose(now, entry);
        } else if (leader != null) {
            host.send(new Message.Propose(node.id(), leader, List.of(Proposal.of(entry))));
        }
    }

    private void release(Key key, Execution execution) {
        due.remove(execution);
        rejected.remove(execution);
        if (execution.hasOwnId) {
            idleClients.push(key.client());
        }
    }

    /** Fails the waiting commands. The next tick drops them. */
    void failAll(Reason reason, String detail) {
        waiting.values().forEach(execution -> execution.request.fail(reason, detail, null));
    }

    /** Repeats all commands at the next tick, because a connection or a snapshot may have hidden their outcomes. */
    void retrySoon() {
        waiting.values().forEach(execution -> execution.retryTick = ticks + 1);
    }

    /** Proposes or forwards the commands that are due. After an election, all commands are due. */
    void send(long now) {
        NodeId leader = node.leader();
        if (leader == null || !state.hasSessions()) {
            return;
        }
        if (sentTerm != node.term()) {
            sentTerm = node.term();
            due.addAll(waiting.values());
        }
        if (node.isLeader()) {
            propose(now);
        } else {
            forward(leader);
        }
    }

    private void propose(long now) {
        for (Execution execution : due) {
            if (tryPropose(now, execution)) {
                rejected.remove(execution);
            } else {
                rejected.add(execution);
            }
        }
        due.clear();
    }

    /** Proposes the rejected commands in their order, until the leader rejects one again. */
    void retryRejected(long now) {
        Iterator<Execution> each = rejected.iterator();
        while (each.hasNext() && node.isLeader() && tryPropose(now, each.next())) {
            each.remove();
        }
    }

    /** Returns false if the leader rejects a command whose caller is still waiting. */
    private boolean tryPropose(long now, Execution execution) {
        if (!execution.request.beginProposal()) {
            return true;
        }
        boolean isAccepted = node.propose(now, execution.entry) instanceof ProposeResult.Accepted;
        execution.retryTick = isAccepted ? NEVER : ticks + 1;
        return isAccepted;
    }

    private void forward(NodeId leader) {
        List<Proposal> batch = new ArrayList<>();
        long bytes = 0;
        for (Iterator<Execution> each = due.iterator(); each.hasNext(); each.remove()) {
            Execution execution = each.next();
            if (!execution.request.beginProposal()) {
                continue;
            }
            int length = execution.entry.length();
            if (!batch.isEmpty() && bytes + length > MESSAGE_BYTES) {
                host.send(new Message.Propose(node.id(), leader, batch));
                batch.clear();
                bytes = 0;
            }
            batch.add(Proposal.of(execution.entry));
            bytes += length;
            // The leader drops a proposal silently, for example during a leadership transfer that later fails.
            long patience = (long) node.electionTicks() + length / BYTES_PER_TICK;
            execution.retryTick = ticks + (patience << Math.min(execution.attempts++, 3));
        }
        if (!batch.isEmpty()) {
            host.send(new Message.Propose(node.id(), leader, batch));
        }
    }

    /** Completes the requests that wait for an applied entry with this header. */
    void applied(Envelope.Header header, AppliedState.Outcome<R> outcome) {
        Key key = Key.of(header, outcome.fingerprint());
        for (Execution execution : waiting.removeAll(key)) {
            release(key, execution);
            if (execution.request.beginProposal()) { // another node may have proposed the same request
                complete(execution.request, header.id(), outcome);
            }
        }
    }

    private void complete(Request<R> request, RequestId id, AppliedState.Outcome<R> outcome) {
        String name = "request " + id;
        switch (outcome.verdict()) {
            case NEW -> request.complete(outcome.result());
            case DUPLICATE -> repeatResult(request, id);
            case CONFLICT ->
                request.reject(
                        Reason.INVALID,
                        name + " was already used for another command, but a retry must repeat the same bytes",
                        null);
            case SUPERSEDED -> request.fail(Reason.EXPIRED, name + " precedes the last request of its client", null);
            case FORGOTTEN -> request.fail(Reason.EXPIRED, name + " is older than the sessions that are kept", null);
            case FULL ->
                request.fail(
                        Reason.BUSY,
                        "the cluster has too many recent clients for " + name
                                + ", so retry later, reuse client names, and check the client's clock",
                        null);
        }
    }

    private void repeatResult(Request<R> request, RequestId id) {
        Bytes result = state.sessions().result(id.client());
        String applied = "request " + id + " was already applied, but its result ";
        if (result == null) {
            String causes = "was not kept: it is large or old, or ReplicatedState.resultCodec does not encode it";
            request.fail(Reason.RESULT_UNAVAILABLE, applied + causes, null);
            return;
        }
        try {
            request.complete(state.results().decode(result));
        } catch (RuntimeException e) { // decoding does not change the state, so the replica can continue
            request.fail(Reason.RESULT_UNAVAILABLE, applied + "cannot be decoded: " + e, e);
        }
    }
}
