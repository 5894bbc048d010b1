package dev.ariadne.scenarios.workload;

import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Administration.TransferLeadership;
import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChange.Kind;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.workload.PlannedChange.Verb;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.process.SimProcess;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated operator that reconfigures the running cluster, one step at a time.
 *
 * <p>The operator replaces a node only while it is certain of the membership. It replaces one node at a time, because
 * two voters with empty disks could form a majority. A step with an unknown outcome may still take effect at any later
 * time, so after such a step the operator replaces no more nodes.
 */
final class Operator {
    private static final int ENDPOINT = KvCluster.OPERATOR;

    /** The endpoint for requests whose responses are ignored. */
    private static final int NO_REPLY_ENDPOINT = ENDPOINT + 1;

    /** Adding this offset to an incarnation number gives an incarnation that no node ever has. */
    private static final long NEVER = 1_000_000;

    private static final ByteBuffer EMPTY = Bytes.EMPTY.buffer();

    private static final long PAUSE_NANOS = 20_000_000;

    /**
     * One administrative request.
     *
     * @param insists whether to retry the request until it succeeds
     * @param then runs when the request has succeeded
     */
    private record Step(Administration asked, boolean insists, Runnable then) {}

    private final KvCluster cluster;

    /** Tests whether the cluster keeps a quorum without the given node. */
    private final IntPredicate canSpare;

    private final Successors successors;
    private final long patience;
    private final Deque<PlannedChange> planned = new ArrayDeque<>();

    /** The remaining steps of the planned change in progress. */
    private final Deque<Step> steps = new ArrayDeque<>();

    /** The step in progress, or null. */
    private @Nullable Step current;

    private NodeId target = NodeId.of(1);
    private long attempt;
    private long rushed;

    /** The time at which the current step is abandoned, unless it is retried until it succeeds. */
    private long deadline;

    /** The configuration that results from the completed steps. Only a guess while {@link #uncertain} is set. */
    private Configuration known;

    /** Whether a step with an unknown outcome may have taken effect, or may still do so. */
    private boolean uncertain;

    /**
     * Whether the operator must still request, as its last step, that the cluster leave a joint configuration that does
     * not end automatically.
     */
    private boolean leavesAtLast;

    /** Whether the operator has stopped starting new changes. */
    private boolean stopped;

    /** The removed members that still run on their old disks. */
    private final TreeSet<Integer> retired = new TreeSet<>();

    Operator(KvCluster cluster, IntPredicate canSpare, Successors successors) {
        this.cluster = cluster;
        this.canSpare = canSpare;
        this.successors = successors;
        patience = cluster.knobs().nanos(Knob.OPERATION_MILLIS);
        known = Configuration.of(
                LongStream.rangeClosed(1, cluster.knobs().get(Knob.NODES)).toArray());
        cluster.network().register(ENDPOINT, this::receive);
        cluster.world().trace().name(ENDPOINT, "operator");
    }

    void add(PlannedChange change) {
        if (change instanceof PlannedChange.Action action) {
            switch (action.verb()) {
                case RUSH -> rush(NodeId.of(action.number()));
                case COPY_DISK -> copyDisk(action.number());
                case BACKUP -> successors.backUp(action.number());
                case RESTORE -> successors.restore(action.number());
                case RENEW -> successors.renew(action.number());
                default -> enqueue(change);
            }
        } else {
            enqueue(change);
        }
    }

    private void enqueue(PlannedChange change) {
        planned.add(change);
        next();
    }

    /**
     * Sends a joint membership change that changes nothing. The operator need not learn its outcome, because the
     * quorums stay the same.
     */
    private void rush(NodeId node) {
        List<Single> nothing = List.of(new Single(Kind.UPDATE, node));
        ChangeMembers asked = new ChangeMembers(Transition.JOINT_IMPLICIT, nothing, AddressBook.EMPTY);
        KvRequest request = new KvRequest(new RequestId(NO_REPLY_ENDPOINT, ++rushed), asked);
        cluster.network()
                .send(
                        NO_REPLY_ENDPOINT,
                        (int) target.value(),
                        KvCodec.encode(request).toByteArray(),
                        "request");
    }

    /** Resets the operator for a new cluster with the given number of members, and abandons all earlier requests. */
    void beginAnew(int members) {
        attempt++;
        current = null;
        steps.clear();
        retired.clear();
        uncertain = false;
        known = Configuration.of(LongStream.rangeClosed(1, members).toArray());
        target = NodeId.of(1);
        next();
    }

    /** Stops starting new changes. Finishes the change in progress, and leaves a joint configuration. */
    void stop() {
        stopped = true;
        planned.clear();
        leavesAtLast = true;
        next();
    }

    boolean isIdle() {
        return current == null && planned.isEmpty();
    }

    private void next() {
        if (leavesAtLast && current == null && steps.isEmpty() && known.isJoint() && !known.autoLeave()) {
            leavesAtLast = false;
            planned.add(new PlannedChange.Change(Transition.AUTO, List.of()));
        }
        while (current == null && !(steps.isEmpty() && planned.isEmpty())) {
            if (steps.isEmpty()) {
                plan(planned.remove());
            }
            current = steps.poll();
            deadline = now() + patience;
            ask();
        }
    }

    private void plan(PlannedChange change) {
        if (change instanceof PlannedChange.Change c) {
            steps.add(change(c.transition(), c.changes(), false, () -> retire(c.changes())));
            if (c.changes().isEmpty() || c.transition() != Transition.JOINT_EXPLICIT) {
                steps.add(settled(() -> {}));
            }
            return;
        }
        PlannedChange.Action action = (PlannedChange.Action) change;
        int node = action.number();
        switch (action.verb()) {
            case TRANSFER -> steps.add(new Step(new TransferLeadership(NodeId.of(node)), false, () -> {}));
            case FORGET -> cluster.forgetLeader(node);
            case REPLACE -> steps.add(settled(() -> replace(NodeId.of(node))));
            case ADD, ADD_ABSENT -> steps.add(add(node, action.verb() == Verb.ADD));
            case PROMOTE -> steps.add(new Step(new Administration.Promote(NodeId.of(node)), false, () -> {}));
            case LOSE -> lose(node);
            case PUT_BACK -> putBack(node);
            default -> throw new AssertionError(change);
        }
    }

    private Step add(int node, boolean comes) {
        NodeId id = NodeId.of(node);
        boolean isMember = known.members().contains(id);
        boolean isNew = !isMember && !uncertain && !cluster.isDamaged();
        Contact contact = cluster.contact(node);
        if (isNew && !comes) {
            contact = contact.withIncarnation(NEVER + contact.incarnation());
            cluster.disks().lose(node);
        } else if (isNew && cluster.isLost(node)) {
            cluster.disks().replace(node);
            contact = cluster.contact(node);
        }
        List<Single> changes = List.of(new Single(isMember ? Kind.UPDATE : Kind.ADD_LEARNER, id));
        Contact said = new Contact(contact.address(), isMember ? 0 : contact.incarnation(), true);
        ChangeMembers asked = new ChangeMembers(Transition.AUTO, changes, AddressBook.of(id, said));
        return new Step(asked, false, () -> {
            known = after(new ConfChange.V2(Transition.AUTO, changes, EMPTY));
            retire(changes);
        });
    }

    /**
     * Destroys a node permanently, but only if the membership is certain and the other nodes form a quorum. The cluster
     * then stays available only if later operator requests preserve its majority.
     */
    private void lose(int node) {
        if (!uncertain && !cluster.isDamaged() && canSpare.test(node)) {
            cluster.disks().lose(node);
        }
    }

    private void copyDisk(int node) {
        if (node <= cluster.nodes().size()) {
            cluster.disks().copyDisk(node);
        }
    }

    /** Stops a node, waits until its messages are no longer in flight, and restarts it on an older disk copy. */
    private void putBack(int node) {
        if (mayPutBack(node)) {
            cluster.supervisor().crash(node, Crash.PROCESS_KILL);
            cluster.world().schedule(now() + PAUSE_NANOS, () -> {
                if (!stopped && mayPutBack(node)) {
                    cluster.disks().putBack(node, () -> startAgainEmpty(node));
                } else if (cluster.supervisor().process(node).state() == SimProcess.State.DOWN) {
                    cluster.supervisor().start(node);
                }
            });
        }
    }

    /**
     * Returns whether the node's disk may be rolled back. The cluster must be able to spare the node, which may be lost
     * as a result. All other nodes must be running, because only they can detect the rollback.
     */
    private boolean mayPutBack(int node) {
        return cluster.disks().hasCopy(node)
                && !cluster.isLost(node)
                && cluster.nodes().stream().allMatch(other -> other == node || cluster.isUp(other))
                && !uncertain
                && !cluster.isDamaged()
                && canSpare.test(node);
    }

    /**
     * Follows the documented procedure for a rolled-back disk: wipe the node, remove it, and add it as a new member.
     */
    private void startAgainEmpty(int node) {
        cluster.disks().lose(node);
        if (target.value() == node) {
            turnTo(null);
        }
        if (!stopped) {
            planned.add(Verb.REPLACE.of(node));
            next();
        }
    }

    /** Returns a step that requests a membership change, and updates {@link #known} when it succeeds. */
    private Step change(Transition transition, List<Single> changes, boolean insists, Runnable then) {
        AddressBook contacts = AddressBook.EMPTY;
        for (Single single : changes) {
            NodeId node = single.node();
            if (node != null && single.kind() != Kind.REMOVE) {
                contacts = contacts.with(node, cluster.contact((int) node.value()));
            }
        }
        ChangeMembers asked = new ChangeMembers(transition, changes, contacts);
        return new Step(asked, insists, () -> {
            known = after(new ConfChange.V2(transition, changes, Bytes.EMPTY.buffer()));
            then.run();
        });
    }

    /**
     * Returns a no-op change that acts as a barrier. It is accepted only after the previous change has finished and its
     * joint configuration has been left, and only a node that is still a member can report its success.
     *
     * <p>Nodes whose votes the previous configuration needed may be shut down only after this barrier. Until then, a
     * leader that removes itself may be the only node that knows of the removal.
     */
    private Step settled(Runnable then) {
        Single nothing = new Single(Kind.UPDATE, null);
        return new Step(new ChangeMembers(Transition.AUTO, List.of(nothing), AddressBook.EMPTY), false, () -> {
            if (known.isJoint() && known.autoLeave()) {
                known = after(ConfChange.V2.LEAVE_JOINT);
            }
            recycle();
            then.run();
        });
    }

    private void retire(List<Single> done) {
        for (Single single : done) {
            NodeId node = single.node();
            if (node != null && single.kind() == Kind.REMOVE) {
                retired.add((int) node.value());
            } else if (node != null) {
                retired.remove((int) node.value());
            }
        }
    }

    private Configuration after(ConfChange change) {
        try {
            return Changer.apply(known, change).configuration();
        } catch (ConfChangeException e) {
            uncertain = true; // the change was applied to a configuration other than the one we expected
            return known;
        }
    }

    /** Gives removed members empty disks, so that they can join again. */
    private void recycle() {
        if (!uncertain && !known.isJoint() && !cluster.isDamaged()) {
            retired.forEach(cluster.disks()::replace);
            retired.clear();
        }
    }

    private void replace(NodeId node) {
        if (uncertain
                || cluster.isDamaged()
                || known.isJoint()
                || !known.voters().contains(node)
                || known.voters().size() < 3) {
            return;
        }
        cluster.disks().replace((int) node.value());
        for (Kind kind : List.of(Kind.REMOVE, Kind.ADD_LEARNER, Kind.ADD_VOTER)) {
            steps.add(change(Transition.AUTO, List.of(new Single(kind, node)), true, () -> {}));
        }
    }

    // ---- sending requests

    private void ask() {
        Step step = current;
        if (step == null) {
            return;
        }
        long asked = ++attempt;
        KvRequest request = new KvRequest(new RequestId(ENDPOINT, asked), step.asked());
        byte[] bytes = KvCodec.encode(request).toByteArray();
        cluster.network().send(ENDPOINT, (int) target.value(), bytes, "request");
        cluster.world().schedule(Math.max(now() + patience / 4, step.insists() ? 0 : deadline), () -> {
            if (attempt == asked && current != null) {
                unknown(step);
            }
        });
    }

    private void receive(int from, byte[] bytes) {
        KvReply reply;
        try {
            reply = KvCodec.decodeReply(Bytes.copyOf(bytes));
        } catch (CodecException damaged) {
            return;
        }
        Step step = current;
        if (step == null || reply.id().attempt() != attempt) {
            return;
        }
        if (reply instanceof KvReply.Done done && done.result() instanceof Result.NoMajority) {
            refused(step, new KvReply.Refused(reply.id(), KvReply.Reason.BUSY, target));
        } else if (reply instanceof KvReply.Done) {
            current = null;
            step.then().run();
            next();
        } else if (reply instanceof KvReply.Refused refused) {
            refused(step, refused);
        } else {
            unknown(step);
        }
    }

    private void refused(Step step, KvReply.Refused refused) {
        boolean isFinal = refused.reason() == KvReply.Reason.CHANGE_REFUSED && !(step.asked() instanceof ChangeMembers);
        if (isFinal || (now() >= deadline && !step.insists())) {
            giveUp();
        } else {
            turnTo(refused.leader());
            askLater();
        }
    }

    private void unknown(Step step) {
        uncertain |= !(step.asked() instanceof TransferLeadership);
        turnTo(null);
        if (step.insists()) {
            askLater();
        } else {
            giveUp();
        }
    }

    private void giveUp() {
        current = null;
        steps.clear();
        next();
    }

    private void turnTo(@Nullable NodeId leader) {
        long size = cluster.nodes().size();
        target = leader != null ? leader : NodeId.of(1 + target.value() % size);
    }

    private void askLater() {
        long asked = attempt;
        cluster.world().schedule(now() + PAUSE_NANOS, () -> {
            if (attempt == asked && current != null) {
                ask();
            }
        });
    }

    private long now() {
        return cluster.world().now();
    }
}
