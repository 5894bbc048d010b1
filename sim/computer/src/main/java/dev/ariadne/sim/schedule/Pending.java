package dev.ariadne.sim.schedule;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The planned switches and the armed faults of one site on one machine. */
final class Pending {
    /** The duration of each planned hold, by the number of its pass. */
    final Map<Long, Long> holds = new LinkedHashMap<>();

    /** The numbers of the waits that end spuriously. */
    final Set<Long> wakeUps = new LinkedHashSet<>();

    /** The numbers of the passes whose reads are stale, or whose weak compare-and-set fails. */
    final Set<Long> weakOutcomes = new LinkedHashSet<>();

    private final List<Trigger> triggers = new ArrayList<>();

    private static final class Trigger {
        final Runnable action;
        long passesLeft;

        Trigger(long passes, Runnable action) {
            this.action = action;
            passesLeft = passes;
        }
    }

    void add(long passes, Runnable action) {
        triggers.add(new Trigger(passes, action));
    }

    /** Counts a pass and runs the actions that are due. Returns whether any action ran. */
    boolean fire() {
        List<Trigger> due = new ArrayList<>(0);
        for (Trigger trigger : triggers) {
            if (--trigger.passesLeft == 0) {
                due.add(trigger);
            }
        }
        triggers.removeAll(due);
        due.forEach(trigger -> trigger.action.run());
        return !due.isEmpty();
    }
}
