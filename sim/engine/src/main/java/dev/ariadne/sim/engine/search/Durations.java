package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.StepFaults;
import dev.ariadne.sim.nemesis.StepFaults.Choice;
import dev.ariadne.sim.schedule.Timeouts.Timeout;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * The durations of the outages that the sweep tries, in nanoseconds.
 *
 * @param usual the duration that each outage gets first
 * @param veryLong outlasts the sessions and retention times that a program checks against its clock, which the simulator cannot see; 0 for none
 * @param above durations just above the program's timeouts and timers
 * @param below durations just below them
 */
record Durations(long usual, long veryLong, List<Long> above, List<Long> below) {
    private static final long VERY_LONG_NANOS = 400_000_000_000L;

    /** Each timeout adds two durations to every outage at every step, so only the most frequent ones count. */
    private static final int TIMEOUTS_MAX = 4;

    static Durations of(FaultSpace.Timing timing, long usual, Collection<Timeout> observed) {
        List<Long> chosen = new ArrayList<>();
        // A wait that does not expire without faults is a timeout. The other waits are timers, which matter less.
        observed.stream()
                .filter(timeout -> justAbove(timeout.nanos()) <= timing.outageLimit())
                .sorted(Comparator.comparing(Timeout::hasExpired)
                        .thenComparing(timeout -> timeout.line() == null)
                        .thenComparingLong(timeout -> -timeout.waits()))
                .map(Timeout::nanos)
                .forEachOrdered(nanos -> {
                    if (chosen.size() < TIMEOUTS_MAX && chosen.stream().noneMatch(other -> isClose(nanos, other))) {
                        chosen.add(nanos);
                    }
                });
        return new Durations(
                usual,
                timing.outageLimit() > timing.outage() ? Math.min(VERY_LONG_NANOS, timing.outageLimit()) : 0,
                chosen.stream().map(Durations::justAbove).toList(),
                chosen.stream().map(nanos -> nanos - nanos / 10).toList());
    }

    /**
     * Returns a fault with its usual duration, and with the others if they can make a difference.
     *
     * @param longDelay is added to the rank of the very long outage
     */
    List<Choice> variantsOf(Choice choice, int longDelay) {
        List<Choice> all = new ArrayList<>(List.of(choice));
        boolean isOutage = List.of(StepFaults.PAUSE, StepFaults.PARTITION).contains(choice.label());
        if (isOutage || choice.label().equals(StepFaults.LATE_DELIVERY)) {
            above.forEach(nanos -> all.add(choice.lasting(nanos, choice.rank() + Ranks.ABOVE_TIMEOUT)));
        }
        if (isOutage) {
            below.forEach(nanos -> all.add(choice.lasting(nanos, choice.rank() + Ranks.BELOW_TIMEOUT)));
        }
        if ((isOutage || choice.label().equals(StepFaults.RECEIVER_PAUSE)) && veryLong > 0) {
            all.add(choice.lasting(veryLong, Ranks.ofVeryLong(choice.rank()) + longDelay));
        }
        return all;
    }

    /** Returns the rule that has chosen one of the {@linkplain #variantsOf variants} of a fault. */
    Rule ruleOf(Choice variant, Choice choice, Rule ofUsual) {
        return variant.equals(choice) ? ofUsual : variant.nanos() == veryLong ? Rule.VERY_LONG : Rule.AROUND_TIMEOUT;
    }

    private static long justAbove(long nanos) {
        return nanos + nanos / 10;
    }

    private static boolean isClose(long one, long other) {
        return Math.abs(one - other) < Math.max(one, other) / 5;
    }
}
