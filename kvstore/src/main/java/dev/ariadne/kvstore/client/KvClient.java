package dev.ariadne.kvstore.client;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ariadne.kvstore.client.Action.Finish;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The client side of the store's protocol, as a state machine without I/O. The caller feeds it events, and each event
 * yields at most one {@link Action}. A client runs one operation at a time.
 *
 * <p>The client sends each update with a session ID and a sequence number, and retries with the same pair until it gets
 * a result or the operation times out. It opens the session when the first update needs it. The session belongs to this
 * object, so a restarted client is a new client.
 *
 * <p>Reads have no effect and administrative requests are idempotent, so neither needs a session. A caller that manages
 * its own sessions can pass a {@link Command}, which the client sends unchanged.
 *
 * <p>All times are monotonic nanoseconds and must never decrease.
 */
public final class KvClient {
    /** With forwarding, the timeout of an attempt doubles at most this often, which bounds the delay after an outage. */
    private static final int DOUBLINGS_MAX = 2;

    /** An attempt at the announced leader gets this much extra time for each byte, which allows for a link of 16 kB/s. */
    private static final long NANOS_PER_BYTE = 62_500;

    /**
     * The longest wait of one request of a split watch. A silent node delays a watch by this time and the timeout of an
     * attempt. A lower value costs more requests while nothing changes.
     */
    private static final long WATCH_REQUEST_NANOS = 2_000_000_000;

    /** A split watch ends after this time without a change, as a single request to a node does by default. */
    private static final long WATCH_NANOS_MAX = 55_000_000_000L;

    /** A wait of about a century, which cannot make a deadline overflow. */
    private static final long PATIENCE_NANOS_MAX = Long.MAX_VALUE / 3;

    private final ClientConfig config;
    private final long id;
    private final RandomGenerator random;

    /** The nodes to contact; never empty. */
    private List<NodeId> nodes;

    /**
     * The presumed leader: the last node that returned a result, or the node named in the last leader hint. All
     * requests go there, except for reads that any node may serve.
     */
    private NodeId leader;

    /** The ID of the open session, or zero if there is none. */
    private long session;

    /** The last sequence number used in {@link #session}. */
    private long sequence;

    /** The number of the last attempt sent, counted across all operations. */
    private long attempt;

    private @Nullable Call call;

    private boolean renewsSessions;

    /** See {@link #useForwarding}. */
    private boolean forwards;

    /** The node in whose process this client runs, if any. A request to that node cannot get lost. */
    private @Nullable NodeId local;

    private final UnreachableNodes unreachable = new UnreachableNodes();

    /** The argument of the latest call of {@link #onNewLeader}. */
    private @Nullable NodeId announced;

    /**
     * The state of the current operation. If the operation needs a session, it first sends a command that opens one.
     */
    private static final class Call {
        final Operation operation;
        final boolean isAnywhere;
        final long deadline;

        /**
         * The node to contact next. Invariant: equal to {@link KvClient#leader}, unless any node may serve the
         * operation.
         */
        NodeId target;

        /** The request that is currently being attempted. */
        KvRequest.Body body = new Command.OpenSession();

        /** The number of the first attempt to send {@link #body}. Replies to earlier attempts are ignored. */
        long firstAttempt;

        /**
         * The attempts to send {@link #body} that have not been rejected by a server. Each of them may have arrived or
         * may still arrive.
         */
        final TreeSet<Long> unrefused = new TreeSet<>();

        /** True while the client waits for the reply to the last attempt; false while it backs off. */
        boolean inFlight;

        /** The time at which the attempt times out or the backoff ends. */
        long alarm;

        /** The length of the next backoff, before jitter. */
        long backoffNanos;

        /**
         * Whether the last attempt followed a leader hint. Following two hints in a row could cause a redirect loop.
         */
        boolean followedHint;

        /** Whether the last attempt went to the announced leader, and no other announcement has arrived since. */
        boolean isAtAnnouncedLeader;

        /** The number of attempts that got no reply in time. */
        int timeouts;

        /** The time of the last attempt. */
        long sentAt;

        /** The number of nodes that have redirected the operation although they were allowed to forward it. */
        int failedForwards;

        /** The longest pause before the next renewal of the session. */
        long renewalNanos;

        KvReply.@Nullable Reason lastRefusal;

        /** Whether a server has rejected the operation permanently, so that the client only awaits its earlier attempts. */
        boolean isRejected;

        /** The time from which a watch may end without a change. */
        long waitEnd;

        Call(Operation operation, boolean isAnywhere, NodeId target, long deadline) {
            this.operation = operation;
            this.isAnywhere = isAnywhere;
            this.target = target;
            this.deadline = deadline;
        }
    }

    /**
     * Creates an idle client.
     *
     * @param id an ID that no client has used before, including earlier incarnations of this client
     */
    public KvClient(ClientConfig config, long id, RandomGenerator random) {
        this.config = config;
        this.id = id;
        this.random = random;
        this.nodes = config.nodes();
        this.leader = anyNode();
    }

    /**
     * Makes the client repeat an update in a new session, if the old session has expired and no attempt can have taken effect. The transport must
     * deliver each attempt at most once.
     */
    @Internal
    public void renewExpiredSessions() {
        renewsSessions = true;
    }

    /**
     * Adapts the client to a transport that passes {@link #forwardTo} to the server, and that delivers replies until the
     * {@link #deadline}. The client then reaches the leader through any node. It also repeats a request less often while
     * earlier attempts may still succeed, because the copies would take the capacity of a slow disk or link.
     *
     * <p>The client also sends a long watch as a series of short requests, so that it notices a silent node. Each request
     * continues after the revision of the previous result. Another transport could abandon a large reply to such a request.
     */
    @Internal
    public void useForwarding() {
        forwards = true;
    }

    /** Names the node in whose process this client runs. */
    @Internal
    public void runInside(NodeId node) {
        local = node;
    }

    /**
     * Returns the leaders to which the receiver of the latest attempt should forward it, because the client could not follow a
     * hint. They include the receiver's presumed ID, since an outdated address may belong to another node.
     */
    @Internal
    public List<NodeId> forwardTo(long now) {
        List<NodeId> others = unreachable.at(now);
        if (call == null || others.contains(call.target)) {
            return others;
        } else if (others.isEmpty()) {
            return List.of(call.target);
        }
        List<NodeId> all = new ArrayList<>(others);
        all.add(call.target);
        return all;
    }

    /** Returns the time at which the current operation times out, or {@code Long.MAX_VALUE} if the client is idle. */
    @Internal
    public long deadline() {
        return call == null ? Long.MAX_VALUE : call.deadline;
    }

    public boolean isIdle() {
        return call == null;
    }

    /** Replaces the nodes to contact after a membership change. Call this only between operations. */
    public void follow(List<NodeId> members) {
        checkState(call == null, "another operation is in progress");
        checkArgument(!members.isEmpty(), "the list of nodes must not be empty");
        nodes = List.copyOf(members);
        if (!nodes.contains(leader)) {
            leader = anyNode();
        }
    }

    /** Returns the time at which {@link #wake} must next be called, or {@code Long.MAX_VALUE} if the client is idle. */
    public long nextWake() {
        return call == null ? Long.MAX_VALUE : Math.min(call.deadline, call.alarm);
    }

    /** Starts an operation with the configured timeout. The previous operation must have finished. */
    public Optional<Action> start(long now, Operation operation) {
        return start(now, operation, config.operationNanos());
    }

    /** Starts an operation with the given timeout. The previous operation must have finished. */
    public Optional<Action> start(long now, Operation operation, long nanosMax) {
        checkArgument(nanosMax > 0, "the operation timeout must be positive, not %s ns", nanosMax);
        checkState(call == null, "another operation is in progress");
        boolean isAnywhere =
                operation instanceof KvOperation.Read read && (config.readsAnywhere() || !read.isLinearizable());
        if (forwards && announced != null && nodes.contains(announced)) {
            leader = announced;
        }
        Call started =
                new Call(operation, isAnywhere, isAnywhere ? anyNode() : leader, now + nanosMax + patience(operation));
        call = started;
        started.waitEnd = now + Math.min(patience(operation), WATCH_NANOS_MAX);
        if (forwards
                && operation instanceof KvOperation.Watch
                && unreachable.at(now).contains(started.target)) {
            started.target = after(started.target);
        }
        boolean opensSession = operation instanceof KvOperation.Update && session == 0;
        return begin(started, now, opensSession ? new Command.OpenSession() : body(operation));
    }

    /**
     * Handles a reply. The caller may safely pass late replies, duplicates, and replies to an earlier incarnation of
     * the client.
     */
    public Optional<Action> onReply(long now, NodeId from, KvReply reply) {
        long answered = reply.id().attempt();
        if (call == null || reply.id().client() != id || answered < call.firstAttempt || answered > attempt) {
            return Optional.empty();
        }
        boolean isLast = call.inFlight && answered == attempt;
        if (reply instanceof KvReply.Done done) {
            unreachable.remove(from);
            turnTo(call, from);
            return onResult(call, now, done.result());
        } else if (reply instanceof KvReply.Refused refused) {
            call.unrefused.remove(answered);
            call.lastRefusal = call.isRejected ? call.lastRefusal : refused.reason();
            call.isRejected |= isLast && refused.reason().isFinal();
            if (call.isRejected) {
                // The refusal of an earlier attempt may still arrive, and show that the operation had no effect.
                call.inFlight = false;
                return forwards && !call.unrefused.isEmpty() ? Optional.empty() : giveUp(call);
            }
            return isLast ? onRefusal(call, now, refused.leader()) : Optional.empty();
        } else if (reply instanceof KvReply.Unknown) {
            return isLast ? elsewhereLater(call, now) : Optional.empty();
        } else {
            throw new AssertionError(reply);
        }
    }

    /** Handles a lost connection to a node. No reply will come on that connection, but the request may have arrived. */
    public Optional<Action> onDisconnected(long now, NodeId from) {
        if (call == null || !call.inFlight || !call.target.equals(from)) {
            return Optional.empty();
        }
        return elsewhereLater(call, now);
    }

    /**
     * Turns to a leader that the caller has learned of, without waiting for an attempt at its predecessor to time out.
     * An administrative request keeps waiting, because it may have caused the change, and its reply is then in flight.
     *
     * @param elected null if the caller no longer knows a leader
     */
    @Internal
    public Optional<Action> onNewLeader(long now, @Nullable NodeId elected) {
        announced = elected;
        if (call != null) {
            call.isAtAnnouncedLeader = false;
        }
        if (elected == null || !nodes.contains(elected) || (call != null && call.operation instanceof Administration)) {
            return Optional.empty();
        }
        leader = elected;
        if (call == null || call.isRejected || call.isAnywhere || call.target.equals(elected)) {
            return Optional.empty();
        }
        call.target = elected;
        return now < call.deadline ? send(call, now) : giveUp(call);
    }

    /** Handles timers: times out the operation or the current attempt, or sends the next attempt after a backoff. */
    public Optional<Action> wake(long now) {
        if (call == null || now < nextWake()) {
            return Optional.empty();
        } else if (now >= call.deadline || call.isRejected) {
            // Operations that are shorter than an attempt must not all wait for the same silent node.
            return forwards && call.inFlight ? elsewhereLater(call, call.deadline) : giveUp(call);
        } else if (call.inFlight && forwards && call.isAtAnnouncedLeader) {
            return awaitAnnouncedLeader(call, now);
        } else if (call.inFlight) {
            call.timeouts++;
            return elsewhereLater(call, now);
        } else {
            call.followedHint = false;
            return send(call, now);
        }
    }

    /** Handles a timeout at a leader that is known to be alive. A copy helps only if the connection has failed silently. */
    private Optional<Action> awaitAnnouncedLeader(Call call, long now) {
        long transferNanos = call.body instanceof Command command ? NANOS_PER_BYTE * ValueBytes.of(command) : 0;
        long waitNanos =
                call.sentAt + (config.attemptNanos() << Math.min(call.timeouts, DOUBLINGS_MAX)) + transferNanos - now;
        if (call.target.equals(local) || waitNanos > 0) {
            call.alarm = now + (waitNanos > 0 ? Math.min(waitNanos, config.attemptNanos()) : config.attemptNanos());
            return Optional.empty();
        }
        call.timeouts++;
        return later(call, now);
    }

    private Optional<Action> onResult(Call call, long now, Result result) {
        if (call.body instanceof Command.OpenSession && call.operation instanceof KvOperation) {
            if (result instanceof Result.SessionOpened opened) {
                session = opened.session();
                sequence = 0;
                return now < call.deadline ? begin(call, now, body(call.operation)) : giveUp(call);
            }
            return Optional.empty(); // this result does not match the request
        }
        if (forwards
                && call.body instanceof KvOperation.Watch watch
                && result instanceof Result.Changes found
                && found.changes().isEmpty()
                && shouldContinue(call, now, watch)) {
            call.timeouts = 0;
            return begin(call, now, watch.from(found.revision()));
        }
        if (result instanceof Result.SessionExpired && mayRenewSession(call)) {
            session = 0;
            call.unrefused.clear();
            return now < call.deadline ? renewSession(call, now) : giveUp(call);
        }
        boolean isLost = result instanceof Result.SessionExpired || result instanceof Result.Superseded;
        if (isLost && call.operation instanceof KvOperation) {
            session = 0; // the session held the only record of the earlier attempts
            return finish(new Outcome.Unknown());
        }
        return finish(new Outcome.Done(result));
    }

    private Optional<Action> onRefusal(Call call, long now, @Nullable NodeId hint) {
        if (forwards && hint != null && now < call.deadline) {
            unreachable.remove(call.target);
            if (!nodes.contains(hint) && unreachable.add(now, hint)) {
                return send(call, now); // this attempt permits forwarding
            } else if (call.lastRefusal != KvReply.Reason.NOT_LEADER
                    && unreachable.at(now).contains(hint)) {
                turnAstray(call);
                return later(call, now); // the refusal comes from the leader, so the route works
            } else if (nodes.contains(hint)
                    && unreachable.at(now).contains(hint)
                    && ++call.failedForwards < nodes.size() - 1) {
                NodeId next = after(call.target);
                turnTo(call, next.equals(hint) ? after(next) : next);
                return send(call, now); // another node may be able to forward
            }
        }
        if (hint == null || !nodes.contains(hint)) {
            return elsewhereLater(call, now);
        }
        boolean moves = !hint.equals(call.target);
        turnTo(call, hint);
        if (moves && !call.followedHint && now < call.deadline) {
            call.followedHint = true;
            return send(call, now);
        }
        turnAstray(call);
        return later(call, now);
    }

    /**
     * Switches to a random node once the backoff has reached its maximum, so that the client cannot stay stuck. A node
     * that stays busy for that long may be a deposed leader. Nodes that were removed from the cluster may also redirect
     * the client to each other in a cycle. {@code CHANGE_REFUSED} is exempt, because only a leader returns it.
     * A client that is notified of the leader switches to that node instead.
     */
    private void turnAstray(Call call) {
        if (call.backoffNanos >= config.backoffNanosMax() && call.lastRefusal != KvReply.Reason.CHANGE_REFUSED) {
            turnTo(call, announced != null && nodes.contains(announced) && !call.isAnywhere ? announced : anyNode());
        }
    }

    /**
     * Whether a split watch continues after an empty result. It ends if the node has not waited, so that the requests
     * cannot form a busy loop. After a timeout, the result may belong to an earlier attempt, which has waited.
     */
    private static boolean shouldContinue(Call call, long now, KvOperation.Watch sent) {
        boolean hasWaited = call.timeouts > 0 || now - call.sentAt >= sent.waitNanos() / 2;
        return hasWaited && now < call.waitEnd;
    }

    /** Whether servers have rejected all attempts except the one that found the session expired. */
    private boolean mayRenewSession(Call call) {
        return renewsSessions && call.operation instanceof KvOperation && call.unrefused.size() == 1;
    }

    /**
     * Opens another session. If a new session is evicted too, more updates are in progress than the cluster has sessions.
     * They would evict each other indefinitely, so a growing random pause spreads them out.
     */
    private Optional<Action> renewSession(Call call, long now) {
        long pauseMax = Math.min(call.renewalNanos, (call.deadline - now) / 4);
        call.renewalNanos = Math.max(config.backoffNanosMax(), 2 * pauseMax);
        if (pauseMax == 0 || !forwards) {
            return begin(call, now, new Command.OpenSession());
        }
        prepare(call, new Command.OpenSession());
        call.lastRefusal = KvReply.Reason.BUSY;
        call.inFlight = false;
        call.alarm = now + 1 + random.nextLong(pauseMax);
        return Optional.empty();
    }

    private KvRequest.Body body(Operation operation) {
        if (operation instanceof KvOperation.Read read) {
            return read;
        } else if (operation instanceof Administration administration) {
            return administration;
        } else if (operation instanceof Command command) {
            return command;
        } else if (operation instanceof KvOperation.Update update) {
            return new Command.InSession(session, ++sequence, update);
        } else {
            throw new AssertionError(operation);
        }
    }

    private Optional<Action> begin(Call call, long now, KvRequest.Body body) {
        prepare(call, body);
        return send(call, now);
    }

    private void prepare(Call call, KvRequest.Body body) {
        call.body = body;
        call.isRejected = false;
        call.firstAttempt = attempt + 1;
        call.unrefused.clear();
        call.backoffNanos = config.backoffNanosMin();
        call.followedHint = false;
    }

    private Optional<Action> send(Call call, long now) {
        attempt++;
        call.unrefused.add(attempt);
        call.inFlight = true;
        call.sentAt = now;
        if (forwards && call.body instanceof KvOperation.Watch watch) {
            long waitNanos = Math.max(0, Math.min(call.waitEnd - now, WATCH_REQUEST_NANOS));
            call.body = new KvOperation.Watch(watch.prefix(), watch.after(), watch.limit(), waitNanos);
        }
        call.isAtAnnouncedLeader = call.target.equals(announced);
        int doublings = forwards ? Math.min(call.timeouts / nodes.size(), DOUBLINGS_MAX) : 0;
        call.alarm = now + (config.attemptNanos() << doublings) + patience(call.body);
        return Optional.of(new Send(call.target, new KvRequest(new RequestId(id, attempt), call.body)));
    }

    /** Returns the extra time that the request allows the server to take: a watch's wait time, and otherwise zero. */
    private static long patience(Object asked) {
        return asked instanceof KvOperation.Watch watch ? Math.min(watch.waitNanos(), PATIENCE_NANOS_MAX) : 0;
    }

    private Optional<Action> elsewhereLater(Call call, long now) {
        unreachable.add(now, call.target);
        turnTo(call, after(call.target));
        turnAstray(call);
        return later(call, now);
    }

    private NodeId after(NodeId node) {
        return nodes.get((nodes.indexOf(node) + 1) % nodes.size());
    }

    private void turnTo(Call call, NodeId node) {
        call.target = node;
        if (!call.isAnywhere) {
            leader = node;
        }
    }

    private NodeId anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private Optional<Action> later(Call call, long now) {
        if (now >= call.deadline) {
            return giveUp(call);
        }
        call.inFlight = false;
        long half = call.backoffNanos / 2;
        call.alarm = now + half + random.nextLong(call.backoffNanos - half) + 1;
        call.backoffNanos = Math.min(2 * call.backoffNanos, config.backoffNanosMax());
        return Optional.empty();
    }

    /**
     * Ends the operation without a result. If it was never sent or every attempt was refused, it had no effect.
     * Otherwise its outcome is unknown.
     */
    private Optional<Action> giveUp(Call call) {
        boolean sent = !(call.body instanceof Command.OpenSession && call.operation instanceof KvOperation);
        return finish(
                sent && !call.unrefused.isEmpty() ? new Outcome.Unknown() : new Outcome.Refused(call.lastRefusal));
    }

    private Optional<Action> finish(Outcome outcome) {
        call = null;
        return Optional.of(new Finish(outcome));
    }
}
