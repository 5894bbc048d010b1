package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.process.Supervisor;
import java.util.List;
import java.util.function.Supplier;

/**
 * Limits disk corruption to what a replicated system can survive: a majority of every voter group must keep an intact disk. Then every
 * committed entry has an intact copy, and the intact nodes can make progress without the other nodes. The nemesis consults the atlas
 * when a fault begins, because groups change over time, and because overwriting or replacing a disk removes its corruption.
 */
public final class FaultAtlas {
    private final Supervisor supervisor;
    private final Supplier<List<List<Integer>>> voterGroups;

    /** @param voterGroups returns the members of the current voter group, or of each group during a membership change */
    public FaultAtlas(Supervisor supervisor, Supplier<List<List<Integer>>> voterGroups) {
        this.supervisor = supervisor;
        this.voterGroups = voterGroups;
    }

    /** Returns whether the fault may begin now. A fault that corrupts no data is always permitted. */
    boolean permits(Fault fault) {
        boolean corrupts = fault instanceof Fault.BitRot
                || fault instanceof Fault.MisdirectedWrite
                || fault instanceof Fault.MisdirectedReads
                || fault instanceof Fault.Wipe;
        return !corrupts || permits(FaultVariants.nodeOf(fault).orElseThrow());
    }

    private boolean permits(int victim) {
        for (List<Integer> group : voterGroups.get()) {
            long whole = group.stream()
                    .filter(node -> node != victim && isWhole(node))
                    .count();
            if (group.contains(victim) && whole <= group.size() / 2) {
                return false;
            }
        }
        return true;
    }

    private boolean isWhole(int node) {
        return supervisor.process(node).disk().damage().isEmpty();
    }
}
