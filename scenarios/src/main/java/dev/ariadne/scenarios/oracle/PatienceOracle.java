package dev.ariadne.scenarios.oracle;

import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks that granting a vote resets the election timer.
 *
 * <ul>
 *   <li>Patience: a node that grants a vote waits for an election timeout, measured in its own ticks, before it
 *       campaigns (§5.2), unless a leader sends it TimeoutNow.
 * </ul>
 */
final class PatienceOracle {
    private final GlobalView view;
    private final long tickNanos;
    private final long electionTicks;

    /** For each node, the time on its own clock of the first tick after its latest vote for another node. */
    private final Map<Integer, Long> ticksFrom = new TreeMap<>();

    PatienceOracle(GlobalView view, Knobs knobs) {
        this.view = view;
        tickNanos = knobs.nanos(Knob.TICK_MILLIS);
        electionTicks = knobs.get(Knob.ELECTION_TICKS);
    }

    void votedFor(int node, RaftEvent.VoteCast e) {
        RaftNode raft = view.cluster().raft(node);
        if (raft != null && e.candidate().value() != node) {
            ticksFrom.put(node, raft.nextWake());
        }
    }

    /**
     * Lifts the requirement to wait. Called when the node has a reason to campaign other than a timeout, or when a
     * restart has discarded its election timer.
     */
    void excused(int node) {
        ticksFrom.remove(node);
    }

    /** Called during the tick in which a node starts to campaign. */
    void campaigns(int node) {
        RaftNode raft = view.cluster().raft(node);
        Long from = ticksFrom.remove(node);
        if (raft != null && from != null) {
            long ticks = (raft.nextWake() - from) / tickNanos + 1;
            view.require(
                    ticks >= electionTicks,
                    "Patience",
                    node,
                    "campaigns %s ticks after voting for another node, but must wait at least %s",
                    ticks,
                    electionTicks);
        }
    }
}
