package dev.ariadne.sim.story;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;

/**
 * The interval in which a fault is active.
 *
 * @param event the {@code nemesis} event with which the fault begins
 * @param endNanos the planned end, or the time at which all faults were healed if that is earlier
 */
record FaultSpan(Event event, Fault fault, long endNanos) {
    static List<FaultSpan> allOf(Chronicle chronicle) {
        TreeSet<Long> heals = new TreeSet<>(List.of(Long.MAX_VALUE));
        chronicle.events().stream().filter(event -> event.is(EventKind.HEAL)).forEach(event -> heals.add(event.time()));
        List<FaultSpan> spans = new ArrayList<>();
        for (Event event : chronicle.events()) {
            if (event.is(EventKind.NEMESIS) && event.value() instanceof Fault fault) {
                long untilHealed = Objects.requireNonNull(heals.ceiling(event.time())) - event.time();
                spans.add(new FaultSpan(
                        event, fault, event.time() + Math.min(fault.duration().orElse(0), untilHealed)));
            }
        }
        return spans;
    }
}
