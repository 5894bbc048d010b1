package dev.ariadne.sim.engine.cause;

import com.google.common.base.Suppliers;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Shortens and moves one fault that a failure needs, to find the duration and the place that decide the result. */
final class Experiment {
    private static final long SHORTEST_NANOS = 1_000_000;
    private static final long SUFFICIENT_NANOS_MIN = 10_000_000_000L;

    /** The search for the shortest failing duration ends when the passing and the failing duration differ by this factor. */
    private static final double PRECISION = 1.25;

    /** In a large system, any change can make a rare failure disappear. A window therefore needs this many variants that still fail. */
    private static final int FAILING_MIN = 2;

    final ListedFault listed;
    final InjectedFault fault;

    /** The passing run without the fault. */
    final Chronicle undisturbed;

    private final Reruns reruns;
    private final Consumer<Reruns.Rerun> listener;
    private HitWindow window = HitWindow.UNKNOWN;
    private Supplier<Conclusion.PassingRun> nearest = this::withoutFault;
    private int passed = 1;
    private int failed;

    /** The longest duration with which the run has passed, or 0, and the shortest with which it has failed. */
    private long passingNanos;

    private long failingNanos;

    /** @param listener receives each variant */
    Experiment(
            ListedFault listed,
            InjectedFault fault,
            Chronicle undisturbed,
            Reruns reruns,
            Consumer<Reruns.Rerun> listener) {
        this.listed = listed;
        this.fault = fault;
        this.undisturbed = undisturbed;
        this.reruns = reruns;
        this.listener = listener;
        failingNanos = plannedNanos();
    }

    private Conclusion.PassingRun withoutFault() {
        return new Conclusion.PassingRun("Without the fault at " + Quantities.seconds(fault.time()), undisturbed);
    }

    /** The variants have only outlines, so the nearest one runs again if a report needs its events. */
    private void setNearest(String title, TimedFault line, TimedFault changed) {
        nearest = Suppliers.memoize(() -> reruns.eventsOf(line, changed)
                .map(events -> new Conclusion.PassingRun(title, events))
                .orElseGet(this::withoutFault));
    }

    private long plannedNanos() {
        TimedFault line = listed.planned();
        return line == null ? 0 : line.fault().duration().orElse(0);
    }

    /** Finds the shortest failing duration. */
    void shorten() {
        TimedFault line = listed.planned();
        long next = Math.min(SHORTEST_NANOS, failingNanos / 2);
        while (line != null && next > passingNanos && failingNanos > PRECISION * passingNanos) {
            TimedFault shorter = new TimedFault(line.at(), FaultVariants.withDuration(line.fault(), next));
            Reruns.Rerun run = vary(line, shorter);
            if (run.fails()) {
                failingNanos = next;
            } else if (run.passes()) {
                passingNanos = next;
                setNearest("With the fault shortened to " + Quantities.duration(next), line, shorter);
            } else {
                return;
            }
            next = (long) Math.sqrt((double) passingNanos * failingNanos);
        }
    }

    /** Finds the calls between which the fault must begin. A very long fault is shortened for this, which makes the runs cheaper. */
    void move() {
        TimedFault line = listed.planned();
        if (line == null || !FaultVariants.isMovable(line.fault())) {
            return;
        }
        long sufficient = Math.min(plannedNanos(), Math.max(SUFFICIENT_NANOS_MIN, 2 * failingNanos));
        Fault moved = FaultVariants.withDuration(FaultVariants.immediate(line.fault()), sufficient);
        window = WindowSearch.find(fault.affectedIn(undisturbed), fault.time(), (time, isNear) -> {
            Reruns.Rerun run = vary(line, new TimedFault(time, moved));
            // A slightly shorter fault changes less than a moved one.
            if (run.passes() && isNear && passingNanos == 0) {
                setNearest("With the fault at " + Quantities.millis(time) + " ms", line, new TimedFault(time, moved));
            }
            return run.result();
        });
    }

    private Reruns.Rerun vary(TimedFault line, TimedFault changed) {
        Reruns.Rerun run = reruns.replacing(Reruns.Detail.OUTLINE, line, List.of(changed));
        passed += run.passes() ? 1 : 0;
        failed += run.fails() ? 1 : 0;
        listener.accept(run);
        return run;
    }

    /** Returns the passing variant that differs least from the failing run. */
    Conclusion.PassingRun nearest() {
        return nearest.get();
    }

    /** Returns the calls between which the fault causes the failure, if they are known and say something. */
    Optional<HitWindow> window() {
        return Optional.of(window).filter(found -> failed >= FAILING_MIN && found.isInformative());
    }

    /** Describes the decisive duration, if the duration matters. */
    Optional<String> threshold() {
        return passingNanos == 0
                ? Optional.empty()
                : Optional.of("the run passes if the fault lasts " + Quantities.duration(passingNanos)
                        + ", and fails if it lasts " + Quantities.duration(failingNanos));
    }

    String summary() {
        return fault.subject() + " at " + Quantities.seconds(fault.time()) + " was varied in "
                + Quantities.count(passed + failed, "run") + ", of which " + passed + " passed.";
    }
}
