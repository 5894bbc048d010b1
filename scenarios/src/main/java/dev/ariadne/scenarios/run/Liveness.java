package dev.ariadne.scenarios.run;

import dev.ariadne.kvstore.server.KvServer;
import dev.ariadne.raft.core.Status;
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
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks liveness after a run's faults have ended. Each phase has a budget of virtual time.
 *
 * <p>The first phase heals only a core: a random set of nodes that holds a quorum of every configuration that any node
 * still uses. The other nodes keep their faults and receive nothing from the core, although the core may receive their
 * messages. The core must still reach agreement and respond. A cluster needs both PreVote and CheckQuorum to tolerate
 * nodes that can send but cannot receive. If either is disabled, messages from outside the core are dropped too.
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

    Liveness(KvCluster cluster, Oracles oracles, Workload workload, Nemesis nemesis, Counts counts, Until until) {
        this.cluster = cluster;
        this.knobs = cluster.knobs();
        this.oracles = oracles;
        this.workload = workload;
        this.nemesis = nemesis;
        this.counts = counts;
        this.until = until;
    }

    void check() {
        workload.stop();
        boolean isCore = oracles.isCore(whole());
        if (!isCore && cluster.isDamaged()) {
            counts.add(Count.QUORUMS_DAMAGED, 1);
            return; // electing a leader may be impossible
        }
        List<Integer> core = isCore ? drawCore() : cluster.nodes();
        if (core.size() < cluster.nodes().size()) {
            checkQuorum(core);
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
                .filter(node ->
                        cluster.supervisor().process(node).disk().damage().isEmpty())
                .toList();
    }

    /**
     * Chooses the nodes to heal first. It adds nodes in random order until they form a quorum of every configuration in
     * use. Half of the time, it returns all nodes.
     */
    private List<Integer> drawCore() {
        Draws draws = cluster.world().draws("core");
        if (draws.nextBoolean() || !workload.isOperatorIdle()) {
            return cluster.nodes();
        }
        List<Integer> others = new ArrayList<>(whole());
        List<Integer> core = new ArrayList<>();
        while (!oracles.isCore(core) && !others.isEmpty()) {
            core.add(others.remove(draws.nextInt(others.size())));
        }
        return core.stream().sorted().toList();
    }

    private void checkQuorum(List<Integer> core) {
        recordHealing("all faults end within " + core);
        counts.add(Count.CORES, 1);
        nemesis.healWithin(core);
        cutOff(core);
        String failure = unmetRequirement(core);
        if (failure == null) {
            return;
        }
        List<Integer> left = core.stream()
                .filter(node -> !cluster.isLost(node))
                .toList(); // a node may have rejected an old disk in the meantime
        if (oracles.isCore(left)) {
            report(failure + ", with " + core + " as the healthy quorum");
        } else {
            counts.add(Count.CORES_OUTGROWN, 1); // the membership changed because a request was still in flight
        }
    }

    /**
     * Blocks messages from the healed quorum to the other nodes, so that no outside node can become the quorum's
     * leader. Messages to the quorum pass only if PreVote and CheckQuorum are enabled.
     */
    private void cutOff(List<Integer> core) {
        boolean guarded = knobs.get(Knob.PRE_VOTE) == 1 && knobs.get(Knob.CHECK_QUORUM) == 1;
        for (int outside : cluster.nodes()) {
            for (int inside : core.contains(outside) ? List.<Integer>of() : core) {
                cluster.network().cut(inside, outside);
                if (!guarded) {
                    cluster.network().cut(outside, inside);
                }
            }
        }
    }

    private void checkAll() {
        recordHealing("all faults end");
        for (int node : cluster.nodes()) {
            if (cluster.supervisor().process(node).disk().faults().isStalledForGood()) {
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
            return "clients got no response from a healthy cluster within " + limitNanos / 1_000_000 + " ms";
        } else if (!until.reached(() -> isSettled(nodes) && !isInJointConfiguration(nodes), now() + limitNanos)) {
            return "the nodes still disagree, or are still in a joint configuration, " + limitNanos / 1_000_000
                    + " ms after the last operation";
        }
        return null;
    }

    /**
     * Makes all clients write and read, and repeats that until no client gives up. Returns whether that happened before
     * the deadline.
     */
    private boolean probe(long deadline) {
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
            reportUnlessCorrupted("clients got no response from a healthy, idle cluster");
        }
        pass(timeout); // wait for the snapshots that the next entry has triggered
        until.reached(oracles::isUpToDate, now() + limitNanos()); // a snapshot transfer may take long
        oracles.restEnds();
    }

    private void pass(long nanos) {
        until.reached(() -> false, now() + nanos);
    }

    /** Returns a hundred election timeouts, plus the time that clients may still wait. */
    private long limitNanos() {
        return 100 * knobs.get(Knob.ELECTION_TICKS) * knobs.nanos(Knob.TICK_MILLIS)
                + 2 * knobs.nanos(Knob.OPERATION_MILLIS);
    }

    /**
     * Returns whether every member among these nodes is up and has applied all committed entries, and no client is
     * waiting.
     */
    private boolean isSettled(List<Integer> nodes) {
        KvServer first = cluster.mostAdvanced(nodes);
        if (!workload.isIdle() || first == null) {
            return false;
        }
        for (NodeId member : first.node().configuration().members()) {
            int node = (int) member.value();
            KvServer server = cluster.server(node);
            boolean isRequired = nodes.contains(node) && !cluster.isLost(node);
            if (isRequired && (server == null || server.node().applied() != oracles.committed())) {
                return false;
            }
        }
        return oracles.committed() > 0;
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
        String state = cluster.nodes().stream().map(this::state).collect(Collectors.joining("; "));
        KvServer first = cluster.mostAdvanced(cluster.nodes());
        String voters = first == null ? "" : " in " + first.node().configuration();
        oracles.report("Liveness", 0, what + ": committed " + oracles.committed() + voters + "; " + state);
    }

    private String state(int node) {
        KvServer server = cluster.server(node);
        if (server == null) {
            return "node " + node + " is down";
        }
        Status status = server.node().status();
        return "node " + node + " " + status.role() + " in term "
                + status.hardState().term()
                + (status.leader() == null ? "" : " with leader " + status.leader()) + ", last entry " + status.last()
                + ", applied " + status.applied();
    }

    private void recordHealing(String what) {
        cluster.world().trace().record(now(), "heal", 0, 0, 0, what);
    }

    private long now() {
        return cluster.world().now();
    }
}
