package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.network.SimNetwork;
import java.util.List;
import java.util.OptionalInt;

/**
 * Holds back the messages to a node, and shortly afterwards also the messages from that node. When the fault ends, the
 * node receives outdated responses to its earlier requests. A deposed leader may mistake them for proof that it still
 * has a quorum.
 */
final class Hang {
    /** The interval at which the fault checks whether another node has taken over the role. */
    private static final long LOOK_NANOS = 1_000_000;

    private final Agenda agenda;
    private final SimNetwork network;
    private final Targets targets;
    private final FaultCase it;
    private final Fault.Hang fault;
    private final int node;
    private final List<Integer> others;
    private boolean isHeard = true;
    private boolean isOver;

    Hang(
            Agenda agenda,
            SimNetwork network,
            Targets targets,
            FaultCase it,
            Fault.Hang fault,
            int node,
            List<Integer> others) {
        this.agenda = agenda;
        this.network = network;
        this.targets = targets;
        this.it = it;
        this.fault = fault;
        this.node = node;
        this.others = others;
    }

    void begin() {
        others.forEach(other -> network.clog(other, node));
        agenda.after(fault.heardNanos(), this::silence);
        agenda.after(fault.nanos(), this::end);
        look();
    }

    private void silence() {
        if (!isOver) {
            isHeard = false;
            others.forEach(other -> network.clog(node, other));
        }
    }

    private void look() {
        OptionalInt meant = targets.node(fault.target());
        if (meant.isPresent() && meant.getAsInt() != node) {
            agenda.after(fault.thenNanos(), this::end);
        } else if (!isOver) {
            agenda.after(LOOK_NANOS, this::look);
        }
    }

    private void end() {
        if (isOver) {
            return;
        }
        isOver = true;
        it.close();
        others.forEach(other -> network.unclog(other, node));
        if (!isHeard) {
            others.forEach(other -> network.unclog(node, other));
        }
    }
}
