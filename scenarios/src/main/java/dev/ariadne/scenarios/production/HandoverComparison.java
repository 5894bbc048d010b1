package dev.ariadne.scenarios.production;

import com.google.common.base.Suppliers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Compares the service of equally sick nodes with the same run without the automatic handover. The second run is needed only if a leader has
 * handed over, so most seeds do not pay for it.
 */
final class HandoverComparison {
    /** The runs diverge at the first handover, so one of them can meet one more stall than the other. */
    private static final Duration NOISE = Duration.ofMillis(1_500);

    /**
     * The service during one situation.
     *
     * @param lost the writes that were missed, as the length of a complete outage
     * @param catchUp the time in which a new node has caught up, or zero if the situation has no such node
     */
    record Service(Duration lost, Duration catchUp) {
        boolean isAsGoodAs(Service other) {
            return lost.compareTo(other.lost.plus(NOISE)) <= 0 && catchUp.compareTo(other.catchUp.plus(NOISE)) <= 0;
        }

        @Override
        public String toString() {
            return "the clients lost " + lost.toMillis() + " ms"
                    + (catchUp.isZero() ? "" : " and a new node waited " + catchUp.toMillis() + " ms for its data");
        }
    }

    private final Supplier<List<Service>> withoutHandover;
    private final List<Service> measured = new ArrayList<>();

    /** @param withoutHandover performs the second run, and returns its measurements */
    HandoverComparison(Supplier<List<Service>> withoutHandover) {
        this.withoutHandover = Suppliers.memoize(withoutHandover::get);
    }

    List<Service> measured() {
        return measured;
    }

    /** Checks the service of a situation that began at the given time. */
    void compare(Deployment cluster, long start, Service service) {
        measured.add(service);
        int handovers = cluster.members.stream()
                .mapToInt(node ->
                        node.log().find(start, "transfers its leadership").size())
                .sum();
        if (handovers == 0) {
            return;
        }
        cluster.check(
                "AutomaticHandover",
                cluster.settings.handover() == ProductionSettings.Switch.ON,
                () -> "a leader has handed over, although the handover is turned off");
        cluster.check(
                "AutomaticHandover",
                withoutHandover.get().size() >= measured.size(),
                () -> "the same plan fails with 'knob handover off'");
        Service reference = withoutHandover.get().get(measured.size() - 1);
        cluster.reached(Condition.HANDOVER_COMPARED, true);
        cluster.check(
                "AutomaticHandover",
                service.isAsGoodAs(reference),
                () -> "with " + handovers + " handovers, " + service + "; without handovers, " + reference);
    }
}
