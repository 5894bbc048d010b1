package dev.ariadne.scenarios.steps;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Oracles;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Checks that a cluster without faults makes progress. All clocks tick together, and the cluster finishes its work between
 * two ticks. Nothing is required if the intact nodes do not form a quorum.
 */
final class StepLiveness {

    /** The deadline of each requirement, in election timeouts. It is long because short timeouts often split the votes. */
    private static final int TIMEOUTS_MAX = 60;

    /** A cluster that takes more steps than this between two ticks is treated as non-terminating. */
    private static final int STEPS_PER_TICK_MAX = 20_000;

    private final StepCluster cluster;
    private final Oracles oracles;
    private final Service service;

    /** The deadline also covers the timeouts of disks and clients, which do not depend on the length of a tick. */
    private final long deadlineTicks;

    /** The leader's last entry before the latest tick of the current wait, or zero. */
    private EntryId beforeTick = EntryId.ZERO;

    StepLiveness(StepCluster cluster) {
        this.cluster = cluster;
        oracles = cluster.oracles();
        service = cluster.service();
        StepSettings settings = cluster.settings();
        long clientNanos = cluster.runsStore() ? 2 * settings.knobs().nanos(Knob.OPERATION_MILLIS) : 0;
        deadlineTicks = (long) TIMEOUTS_MAX * settings.electionTicks()
                + (clientNanos + Knobs.DISK_TIMEOUT.toNanos()) / settings.tickNanos();
    }

    /**
     * Requires a minimal quorum to converge, and to serve a write and a read, while the other nodes are faulty.
     *
     * @param candidates the nodes from which the quorum is taken, in this order
     * @param stallsOthers whether the other nodes have stalled disks, instead of being cut off from the quorum
     */
    void checkQuorum(List<Integer> candidates, boolean stallsOthers) {
        List<Integer> quorum = new ArrayList<>();
        for (int node : candidates) {
            if (cluster.node(node).isIntact() && !oracles.isCore(quorum)) {
                quorum.add(node);
            }
        }
        if (!oracles.isCore(quorum)) {
            return;
        }
        cluster.counts().add(Count.CORES, 1);
        impairOthers(quorum, stallsOthers, 1);
        // Only a request can reveal a stalled disk. Otherwise, the quorum must agree without the help of new entries.
        if (!stallsOthers && !await(() -> hasConverged(quorum)) && oracles.isCore(quorum)) {
            report("the quorum " + quorum + " does not converge");
        } else if (!serves() && oracles.isCore(quorum)) {
            report("the quorum " + quorum + " serves no write and read");
        }
        impairOthers(quorum, stallsOthers, -1);
    }

    private void impairOthers(List<Integer> quorum, boolean stalls, int change) {
        List<Integer> others =
                cluster.nodes().stream().filter(node -> !quorum.contains(node)).toList();
        if (stalls) {
            others.forEach(node -> cluster.node(node).disk.stalls += change);
        } else {
            cluster.network().drop(quorum, others, change);
            cluster.network().drop(others, quorum, change);
        }
    }

    /** Requires a write and a read to succeed, all intact members to converge, and all requests to get responses. */
    void checkAll() {
        if (require(this::serves, "the cluster serves no write and read")
                && require(() -> await(this::hasConverged), "the members do not converge")
                && !await(() -> !service.isWaiting())
                && hasQuorum()) {
            service.checkResponses();
        }
    }

    /** Requires an intact store to become quiet, as at the end of the other event-driven scenarios. */
    void checkRest() {
        if (cluster.runsStore() && cluster.intact().equals(cluster.nodes())) {
            // An automatic promotion, or the departure of a leader, may still be in progress.
            pass(2 * cluster.settings().electionTicks());
            await(() -> hasConverged() && !service.isWaiting());
            oracles.restBegins();
            require(this::serves, "the cluster serves no write and read after it was idle");
            await(() -> oracles.isUpToDate() && !service.isWaiting());
            oracles.restEnds();
        }
    }

    /** Returns whether the cluster has a quorum and meets the requirement. */
    private boolean require(BooleanSupplier isMet, String otherwise) {
        if (hasQuorum() && isMet.getAsBoolean()) {
            return true;
        } else if (hasQuorum()) { // a pending membership change may have ended the quorum in the meantime
            report(otherwise);
        }
        return false;
    }

    private boolean hasQuorum() {
        return !cluster.hasFailed() && oracles.isCore(cluster.intact());
    }

    /** Sends a write and a read to every leader on each tick, and returns whether both succeed in time. */
    private boolean serves() {
        Set<Service.RequestKind> succeeded = new TreeSet<>();
        return await(() -> {
            if (succeeded.size() < 2) {
                cluster.leaders().forEach(leader -> service.probe(leader, succeeded::add));
                drain();
            }
            return succeeded.size() == 2;
        });
    }

    /** A write must precede this check, because a leader retries the end of a joint configuration only when it applies an entry. */
    private boolean hasConverged() {
        RaftNode leader =
                cluster.leaders().stream().findFirst().map(StepNode::raft).orElse(null);
        return leader != null && !leader.configuration().autoLeave() && hasConverged(cluster.nodes());
    }

    /** Returns whether one of the nodes leads, and its intact members among them have applied its whole log. */
    private boolean hasConverged(List<Integer> nodes) {
        RaftNode leader = cluster.leaders().stream()
                .filter(node -> nodes.contains(node.id))
                .findFirst()
                .map(StepNode::raft)
                .orElse(null);
        return leader != null
                && leader.configuration().members().stream()
                        .map(member -> cluster.node((int) member.value()))
                        .filter(member -> member.isIntact() && nodes.contains(member.id))
                        .map(StepNode::raft)
                        .allMatch(member -> member != null && member.applied() >= goal(leader));
    }

    /**
     * Returns the index that the members must apply. A removed replica, which a real host would stop, may propose an entry
     * on every tick. With late tickets, that entry is applied only on the next tick.
     */
    private long goal(RaftNode leader) {
        boolean mayLag = !cluster.runsStore() && beforeTick.term() == leader.term();
        return mayLag ? beforeTick.index() : leader.lastIndex();
    }

    /** Returns whether the condition holds before the deadline. The cluster is idle afterwards, unless the run has failed. */
    private boolean await(BooleanSupplier condition) {
        drain();
        beforeTick = EntryId.ZERO;
        for (int tick = 0; tick < deadlineTicks && !cluster.hasFailed(); tick++) {
            if (condition.getAsBoolean()) {
                return true;
            }
            RaftNode leader =
                    cluster.leaders().stream().findFirst().map(StepNode::raft).orElse(null);
            beforeTick = leader == null ? EntryId.ZERO : new EntryId(leader.term(), leader.lastIndex());
            pass(1);
        }
        return false;
    }

    private void pass(int ticks) {
        for (int tick = 0; tick < ticks && !cluster.hasFailed(); tick++) {
            cluster.tickAll();
            drain();
        }
    }

    private void drain() {
        for (int steps = 0; !cluster.hasFailed() && !cluster.isIdle(); steps++) {
            cluster.step(false);
            if (steps == STEPS_PER_TICK_MAX) {
                oracles.report("Termination", 0, "the nodes take " + steps + " steps without a tick");
            }
        }
    }

    private void report(String what) {
        String states = cluster.nodes().stream().map(this::describe).collect(Collectors.joining("; "));
        oracles.report(
                "Liveness",
                oracles.leader().orElse(0),
                what + " within " + TIMEOUTS_MAX + " election timeouts: " + states);
    }

    private String describe(int node) {
        RaftNode raft = cluster.raft(node);
        String state = raft == null
                ? "down"
                : raft.status().role() + " in term " + raft.term() + " with last entry "
                        + raft.status().last() + ", applied index " + raft.applied() + " and voters "
                        + raft.configuration().voters();
        return "node " + node + " is " + state + (cluster.node(node).isIntact() ? "" : " and has lost data");
    }
}
