package dev.ariadne.scenarios.production;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;

/**
 * The situations that one seed combines. Those that enlarge the state come last, because every later snapshot costs CPU time. Those that
 * {@link HandoverComparison} may repeat come first.
 */
enum Theme {
    DISASTER(Snapshots.FREQUENT, "backup", "restore founders=one", "relocate", "restore from=earlier"),
    UPGRADE(Snapshots.NONE, "format", "slow-commit", "divergence", "vanishing-files", "quota", "large-command"),
    MISTAKES(Snapshots.CONSTANT, "wrong-directory", "careless", "filling-disk"),
    /** The cluster usually has five nodes, so that a follower can be missing while a situation disables another node. */
    OUTAGES(Snapshots.USUAL, "failover", "handover", "outage", "rolling-restart"),
    MEMBERS(Snapshots.USUAL, "learner", "migrate", "catch-up"),
    SESSIONS(
            Snapshots.USUAL,
            "partial-restart",
            "rogue-client",
            "bad-starts",
            "slow nodes=leader|slow nodes=leader|slow nodes=follower",
            "blocked-forwarding",
            "dead-connections"),
    SLOWNESS(
            Snapshots.USUAL,
            "stalls|slow nodes=all",
            "handover",
            "failover|careless|restore|vanishing-files|divergence");

    private static final List<Situation.Kind> ONLY_IN_STORE = List.of(
            Situation.Kind.QUOTA, Situation.Kind.FORMAT, Situation.Kind.DIVERGENCE, Situation.Kind.BLOCKED_FORWARDING);
    private static final int NO_SNAPSHOT_ENTRIES = 10_000;

    private enum Snapshots {
        CONSTANT,
        FREQUENT,
        /** Most seeds take frequent snapshots, and the other seeds take none. */
        USUAL,
        NONE
    }

    private final Snapshots snapshots;

    /** Each step has a kind and its fixed parameters, or several such alternatives with bars between them. */
    private final ImmutableList<String> steps;

    Theme(Snapshots snapshots, String... steps) {
        this.snapshots = snapshots;
        this.steps = ImmutableList.copyOf(steps);
    }

    /** Returns whether ordinary faults precede the situations. */
    boolean hasBurst() {
        return this == DISASTER || this == MEMBERS;
    }

    int nodes(Draws draws) {
        return draws.nextInt(12) < (this == OUTAGES ? 9 : 1) ? 5 : 3;
    }

    /** Returns whether the cluster begins with one node. */
    boolean grows(Draws draws) {
        return !hasBurst() && this != UPGRADE && draws.nextInt(this == MISTAKES ? 2 : 8) == 0;
    }

    int snapshotEntries(Draws draws) {
        boolean takesNone = snapshots == Snapshots.NONE || (snapshots == Snapshots.USUAL && draws.nextInt(5) == 0);
        return takesNone ? NO_SNAPSHOT_ENTRIES : (snapshots == Snapshots.CONSTANT ? 6 : 12) << draws.nextInt(3);
    }

    /** Returns the plan lines of the situations, which end with a power loss. */
    List<String> generate(boolean runsStore, int nodes, Draws draws) {
        List<String> lines = new ArrayList<>();
        for (String step : steps) {
            List<String> alternatives = Splitter.on('|').splitToList(step);
            String[] words = (alternatives.get(draws.nextInt(alternatives.size())) + " ").split(" ", 2);
            Situation.Kind kind = Parameters.constant("the kind", Situation.Kind.class, words[0]);
            // The store has no route with which a leader chooses its successor.
            boolean abdicates = kind == Situation.Kind.HANDOVER && !runsStore && draws.nextInt(3) == 0;
            if (runsStore || !ONLY_IN_STORE.contains(kind)) {
                lines.add(kind.generate(abdicates ? "by=abdication" : words[1], nodes, draws));
            }
        }
        lines.add(Situation.Kind.POWER_LOSS.generate("", nodes, draws));
        return lines;
    }
}
