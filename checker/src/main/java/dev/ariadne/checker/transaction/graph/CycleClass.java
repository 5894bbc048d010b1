package dev.ariadne.checker.transaction.graph;

import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The classes of cycles that isolation levels forbid, worst first. Each class is defined by the kinds of dependencies
 * in the cycle (Adya 1999).
 */
@Internal
public enum CycleClass {
    /** Only ww edges. */
    G0,
    /** Only ww and wr edges, with at least one wr. */
    G1C,
    /** Exactly one rw edge. */
    G_SINGLE,
    /** Several rw edges, none of them adjacent. */
    G_NONADJACENT,
    /** Several rw edges, with at least two adjacent. */
    G2;

    private static final int APART = 1;
    private static final int SEVERAL = 2;
    private static final int TIMED = 4;

    /** The number of states of the automaton that recognises a cycle's class. */
    static final int STATES = 8;

    /** Classifies a cycle by its edges. Process and real-time edges count as neither wr nor rw. */
    static CycleClass of(List<Dependency> cycle) {
        int antidependencies = 0;
        boolean adjacent = false;
        boolean reads = false;
        for (int i = 0; i < cycle.size(); i++) {
            if (cycle.get(i) == Dependency.RW) {
                antidependencies++;
                adjacent |= cycle.get((i + 1) % cycle.size()) == Dependency.RW;
            }
            reads |= cycle.get(i) == Dependency.WR;
        }
        if (antidependencies > 1) {
            return adjacent ? G2 : G_NONADJACENT;
        }
        return antidependencies == 1 ? G_SINGLE : reads ? G1C : G0;
    }

    /** Returns the kind of edge with which a search for this class starts. */
    Dependency first() {
        return switch (this) {
            case G0 -> Dependency.WW;
            case G1C -> Dependency.WR;
            case G_SINGLE, G_NONADJACENT, G2 -> Dependency.RW;
        };
    }

    /** Returns the automaton's state after the first edge. */
    int begin() {
        return this == G_NONADJACENT || this == G2 ? APART : 0;
    }

    /** Returns the state after another edge, or -1 if no cycle of this class continues that way. */
    int step(int state, int kind) {
        boolean apart = (state & APART) != 0;
        return switch (this) {
            case G0 -> kind == 0 ? state : kind > 2 ? state | TIMED : -1;
            case G1C, G_SINGLE -> kind < 2 ? state : kind > 2 ? state | TIMED : -1;
            case G_NONADJACENT -> {
                if (kind == 2) {
                    yield apart ? -1 : state | APART | SEVERAL;
                }
                yield (kind > 2 ? state | TIMED : state) & ~APART;
            }
            // The second edge must be the adjacent rw edge.
            case G2 -> apart && kind != 2 ? -1 : (kind > 2 ? state | TIMED : state) & ~APART;
        };
    }

    /**
     * Returns whether a closed path that leaves the automaton in {@code state} belongs to this class. If {@code timed}
     * is true, the path must also have a process or real-time edge.
     */
    boolean ends(int state, boolean timed) {
        if (timed && (state & TIMED) == 0) {
            return false;
        }
        return switch (this) {
            case G0, G1C, G_SINGLE -> true;
            case G_NONADJACENT -> (state & (APART | SEVERAL)) == SEVERAL;
            case G2 -> (state & APART) == 0;
        };
    }
}
