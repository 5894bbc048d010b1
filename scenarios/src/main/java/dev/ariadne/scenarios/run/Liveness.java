package dev.ariadne.scenarios.run;

import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.scenarios.oracle.Count;
import dev.ariadne.scenarios.oracle.Counts;
import dev.ariadne.scenarios.oracle.Oracles;
import dev.ariadne.scenarios.workload.Workload;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Nemesis;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Checks liveness after a run's faults have ended. Each phase has a budget of virtual time.
 *
 * <p>The first phase heals only a core: a random set of nodes that holds a quorum of every configuration that any node
 * still uses. The other nodes stay connected, and their faults become permanent. Every client must still complete a
 * write and a read. The check does not help: the cluster itself must replace a faulty leader. The deadline is
 * 30 election timeouts plus 9 s. It does not apply if a faulty leader is slow but still works, if that leader keeps its
 * role because CheckQuorum is off, or if the quorum has changed.
 *
 * <p>The second phase heals all nodes, which must then also reach agreement and respond. The last phase checks that an
 * idle cluster becomes quiescent.
 */
final class Liveness {
    /**
     * Runs until a condition holds, a deadline is reached or a violation occurs. Returns whether the condition holds.
     */
    @FunctionalInterface
    interface Until {
        boolean reached(BooleanSupplier condition, long deadline);
    }

    private final KvCluster cluster;
    private final Knobs knobs;
    private final Oracles oracles;
    private final Workload workload;
    private final Nemesis nemesis;
    private final Counts counts;
    private final Until until;

    /** The trace event with which the current phase began. */
    private int healing;

    Liveness(KvCluster cluster, Oracles oracles, Workload workload, Nemesis nemesis, Counts counts, Until until) {
        this.cluster = cluster;
        this.knobs = cluster.knobs();
        this.oracles = oracles;
        this.workload = workload;
        this.nemesis = nemesis;
        this.counts = counts;
        this.until = until;
    }

    void check(List<TimedFault> planned) {
        workload.stop();
        boolean isCore = oracles.isCore(whole());
        if (!isCore && cluster.isDamaged()) {
            counts.add(Count.QUORUMS_DAMAGED, 1);
            return; // electing a leader may be impossible
        }
        RemainingFaults faults = new RemainingFaults(cluster, planned);
        List<Integer> core = isCore ? drawCore(faults) : cluster.nodes();
        if (core.size() < cluster.nodes().size()) {
            checkQuorum(core, faults);
        }
        if (oracles.violation() == null) {
            checkAll();
        }
    }

    /**
     * Returns the nodes whose disks have lost no durable data. The other nodes may refuse to start, or no longer exist.
     */
    private List<Integer> whole() {
        return cluster.nodes().stream()
                .filter(node -> !cluster.isLost(node))
                .filter(node -> cluster.disk(node).damage().isEmpty())
                .toList();
    }

    /**
     * Chooses the nodes to heal first. It adds nodes in random order until they form a quorum of every configuration in
     * use. Half of the time, it returns all nodes. However, a leader with a stalled or full disk is left out
     * whenever the other nodes suffice.
     */
    private List<Integer> drawCore(RemainingFaults faults) {
        Draws draws = cluster.world().draws("core");
        int leader = oracles.leader().orElse(0);
        List<Integer> followers =
                whole().stream().filter(node -> node != leader).toList();
        boolean omitsLeader = faults.blocksDisk(leader) && oracles.isCore(followers);
        if ((draws.nextBoolean() && !omitsLeader) || !workload.isOperatorIdle()) {
            return cluster.nodes();
        }
        List<Integer> others = new ArrayList<>(omitsLeader ? followers : whole());
        List<Integer> core = new ArrayList<>();
        while (!oracles.isCore(core) && !others.isEmpty()) {
            core.add(others.remove(draws.nextInt(others.size())));
        }
        return core.stream().sorted().toList();
    }

    private void checkQuorum(List<Integer> core, RemainingFaults faults) {
        recordHealing("all faults end within " + core);
        counts.add(Count.CORES, 1);
        nemesis.healWithin(core);
        counts.add(
                Count.LEADER_DISKS_STALLED,
                oracles.leader().stream().filter(this::isStalled).count());
        String failure = unmetByCore(core);
        if (failure == null || oracles.violation() != null) {
            return;
        }
        List<Integer> left = core.stream()
                .filter(node -> !cluster.isLost(node))
                .toList(); // a node may have rejected an old disk in the meantime
        if (!oracles.isCore(left)) {
            counts.add(Count.CORES_OUTGROWN, 1); // the membership changed because a request was still in flight
        } else if (needsCheckQuorum(core, faults)) {
            counts.add(Count.STUCK_WITHOUT_CHECK_QUORUM, 1);
        } else if (hasSlowLeader(core, faults)) {
            counts.add(Count.SLOW_LEADERS, 1);
        } else {
            report(
                    failure + ", with " + core + " as the healthy quorum",
                    core,
                    node -> core.contains(node) ? List.of() : faults.describe(node));
        }
    }

    /**
     * Like {@link #unmetRequirement}, while the other nodes are faulty. The core need not agree under a faulty leader
     * that serves clients, because that leader may be unable to reach some of the core.
     */
    private @Nullable String unmetByCore(List<Integer> core) {
        long limitNanos = limitNanos() + Knobs.DISK_TIMEOUT.toNanos();
        if (!probe(now() + limitNanos)) {
            return noProgress(limitNanos);
        }
        BooleanSupplier agrees = () -> faultyLeader(core) != 0 || (isSettled(core) && !isInJointConfiguration(core));
        return until.reached(agrees, now() + limitNanos) ? null : stillDisagree(limitNanos);
    }

    /**
     * Returns whether CheckQuorum is off and a faulty leader cannot replicate to a quorum. Such a leader never steps down,
     * and the followers that it still reaches never campaign.
     */
    private boolean needsCheckQuorum(List<Integer> core, RemainingFaults faults) {
        int leader = faultyLeader(core);
        return knobs.get(Knob.CHECK_QUORUM) == 0
                && leader != 0
                && cluster.isUp(leader)
                && !oracles.isQuorumFor(leader, voter -> voter == leader || faults.canReplicate(leader, voter));
    }

    /**
     * Returns whether a fault slows the leader down, and a further probe shows that it still commits entries and serves
     * clients. Raft does not replace such a leader, even if its latency exceeds the timeout of some requests.
     */
    private boolean hasSlowLeader(List<Integer> core, RemainingFaults faults) {
        int leader = faultyLeader(core);
        if (leader == 0 || !faults.slowsDown(leader) || isStalled(leader)) {
            return false;
        }
        long done = workload.done();
        long committed = oracles.committed();
        workload.probe();
        return until.reached(workload::isIdle, now() + limitNanos() + 2 * knobs.nanos(Knob.OPERATION_MILLIS))
                && workload.done() > done
                && oracles.committed() > committed;
    }

    /** Returns the leader if it is outside the core, and zero otherwise. */
    private int faultyLeader(List<Integer> core) {
        int leader = oracles.leader().orElse(0);
        return core.contains(leader) ? 0 : leader;
    }

    private boolean isStalled(int node) {
        return cluster.disk(node).faults().isStalledForGood();
    }

    private void checkAll() {
        recordHealing("all faults end");
        for (int node : cluster.nodes()) {
            if (isStalled(node)) { // only a restart ends a disk call that the first phase has stalled permanently
                cluster.supervisor().crash(node, Crash.PROCESS_KILL);
            }
        }
        nemesis.heal();
        String failure = unmetRequirement(whole());
        if (failure != null) {
            reportUnlessCorrupted(failure);
        } else if (oracles.violation() == null) {
            rest();
        }
    }

    /**
     * Describes the requirement that these nodes have not met by their deadline, or returns null if they have met all.
     */
    private @Nullable String unmetRequirement(List<Integer> nodes) {
        long limitNanos = limitNanos();
        if (!until.reached(() -> isSettled(nodes), now() + limitNanos)) {
            return "no agreement among the nodes " + limitNanos / 1_000_000 + " ms after the last fault";
        } else if (!probe(now() + limitNanos)) {
            return noProgress(limitNanos);
        } else if (!until.reached(() -> isSettled(nodes) && !isInJointConfiguration(nodes), now() + limitNanos)) {
            return stillDisagree(limitNanos);
        }
        return null;
    }

    private static String noProgress(long limitNanos) {
        return "clients could not complete a write and a read within " + limitNanos / 1_000_000 + " ms";
    }

    private static String stillDisagree(long limitNanos) {
        return "the nodes still disagree, or are still in a joint configuration, " + limitNanos / 1_000_000
                + " ms after the last operation";
    }

    /**
     * Makes all clients write and read, and repeats that until no client gives up. Returns whether that happened before
     * the deadline.
     */
    private boolean probe(long deadline) {
        cluster.clientResponses().restart();
        while (now() < deadline) {
            long givenUp = workload.givenUp();
            workload.probe();
            if (!until.reached(workload::isIdle, deadline)) {
                return false;
            }
            if (workload.givenUp() == givenUp) {
                return true;
            }
        }
        return false;
    }

    /**
     * Observes the healthy cluster. The cluster first gets no requests for four election timeouts, and then gets a few
     * requests.
     */
    private void rest() {
        long timeout = knobs.get(Knob.ELECTION_TICKS) * knobs.nanos(Knob.TICK_MILLIS);
        pass(timeout); // let messages in flight arrive
        oracles.restBegins();
        pass(4 * timeout);
        if (!probe(now() + limitNanos())) {
            reportUnlessCorrupted(noProgress(limitNanos()) + " after the cluster was idle");
        }
        pass(timeout); // wait for the snapshots that the next entry has triggered
        until.reached(oracles::isUpToDate, now() + limitNanos()); // a snapshot transfer may take long
        oracles.restEnds();
    }

    private void pass(long nanos) {
        until.reached(() -> false, now() + nanos);
    }

    /** Returns 30 election timeouts, plus the time that clients may still wait. */
    private long limitNanos() {
        return 30 * knobs.get(Knob.ELECTION_TICKS) * knobs.nanos(Knob.TICK_MILLIS)
                + 2 * knobs.nanos(Knob.OPERATION_MILLIS);
    }

    /**
     * Returns whether every member among these nodes is up and has applied all committed entries, and no client is
     * waiting.
     */
    private boolean isSettled(List<Integer> nodes) {
        return workload.isIdle()
                && cluster.mostAdvanced(nodes) != null
                && laggingMember(nodes) == 0
                && oracles.committed() > 0;
    }

    /** Returns a member among these nodes that is down or has not applied all committed entries, or zero. */
    private int laggingMember(List<Integer> nodes) {
        KvServer first = cluster.mostAdvanced(nodes);
        for (NodeId member :
                first == null ? List.<NodeId>of() : first.node().configuration().members()) {
            int node = (int) member.value();
            KvServer server = cluster.server(node);
            boolean isRequired = nodes.contains(node) && !cluster.isLost(node);
            if (isRequired && (server == null || server.node().applied() != oracles.committed())) {
                return node;
            }
        }
        return 0;
    }

    /**
     * Returns whether the configuration is a joint one that the leader leaves automatically when it applies the next
     * entry.
     */
    private boolean isInJointConfiguration(List<Integer> nodes) {
        KvServer first = cluster.mostAdvanced(nodes);
        return first != null && first.node().configuration().autoLeave();
    }

    /**
     * Reports a violation, unless lost disk data explains why there is no quorum. That can happen if a pending
     * membership change has made a corrupted node a voter. If there is no quorum although no disk has lost data, the
     * operator's requests must have left too few voters, and the report says so.
     */
    private void reportUnlessCorrupted(String what) {
        if (oracles.isCore(whole())) {
            report(what);
        } else if (!cluster.isDamaged()) {
            report(what + "; too few of the voters are left for a quorum, although enough machines are intact");
        } else {
            counts.add(Count.QUORUMS_DAMAGED, 1);
        }
    }

    private void report(String what) {
        report(what, whole(), node -> List.of());
    }

    /**
     * Reports a violation on the node that is most likely at fault, so that the key events concern that node. In order of
     * preference, this is a faulty leader, a healthy member that lags, a healthy leader, or the most advanced node.
     */
    private void report(String what, List<Integer> healthy, IntFunction<List<String>> faults) {
        if (oracles.violation() != null) {
            return;
        }
        KvServer first = cluster.mostAdvanced(healthy);
        int leader = oracles.leader()
                .orElse(first == null ? 0 : (int) first.node().id().value());
        int lagging = healthy.contains(leader) ? laggingMember(healthy) : 0;
        cluster.world().trace().continueFrom(healing); // the last event before the deadline is arbitrary
        oracles.report(
                "Liveness", lagging == 0 ? leader : lagging, new LivenessReport(cluster, oracles).text(what, faults));
    }

    private void recordHealing(String what) {
        Trace trace = cluster.world().trace();
        trace.continueFrom(0);
        trace.record(now(), EventKind.HEAL, 0, 0, 0, what);
        healing = trace.cause();
        cluster.clientResponses().restart();
    }

    private long now() {
        return cluster.world().now();
    }
}
