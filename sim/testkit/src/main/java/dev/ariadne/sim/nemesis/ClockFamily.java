package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultDescription.lasting;
import static dev.ariadne.sim.nemesis.FaultDescription.percent;
import static dev.ariadne.sim.nemesis.KindInfo.Need.NOTHING;
import static dev.ariadne.sim.nemesis.KindInfo.Place.SEND;
import static dev.ariadne.sim.nemesis.KindInfo.Usual.NEVER;
import static dev.ariadne.sim.nemesis.KindInfo.row;
import static dev.ariadne.sim.nemesis.StepFaults.LATE;
import static dev.ariadne.sim.text.Quantities.duration;

import dev.ariadne.sim.machine.LocalCalendar;
import dev.ariadne.sim.nemesis.FaultVariants.Group;
import dev.ariadne.sim.world.Draws;
import java.util.List;
import java.util.function.LongFunction;

/** The faults of clocks. {@link ProcessNemesis} injects them. */
final class ClockFamily implements FaultFamily {
    @Override
    public List<KindInfo> kinds() {
        return List.of(
                row(FaultKind.DRIFT, "Changes the clocks' speed.", NOTHING, NEVER),
                row(FaultKind.CLOCK_JUMP, "Freezes or advances the clocks.", NOTHING, NEVER, SEND),
                row(FaultKind.WALL_CLOCK, "Moves the wall clock.", NOTHING, NEVER, SEND));
    }

    @Override
    public List<FaultForm> forms() {
        return List.of(
                new FaultForm("drift", Group.CLOCK, Fault.Drift.class, "node ppm for"),
                new FaultForm("advance-date", Group.CLOCK, Fault.AdvanceDate.class, "epoch"),
                new FaultForm("skip-clock", Group.CLOCK, Fault.SkipClock.class, "node by"),
                new FaultForm("set-clock", Group.CLOCK, Fault.SetClock.class, "node by"));
    }

    // Random faults.

    @Override
    public Fault generate(FaultKind kind, int node, long nanos, RandomFault random) {
        Draws draws = random.draws();
        return switch (kind) {
            case DRIFT ->
                new Fault.Drift(
                        node,
                        draws.nextLong(
                                -random.limits().driftMaxPpm(), random.limits().driftMaxPpm() + 1),
                        nanos);
            case CLOCK_JUMP ->
                draws.nextBoolean() ? new Fault.Drift(node, -1_000_000, nanos) : new Fault.SkipClock(node, nanos);
            case WALL_CLOCK -> new Fault.SetClock(node, draws.nextBoolean() ? nanos : -nanos);
            default -> throw new AssertionError(kind);
        };
    }

    // The faults of the sweep.

    @Override
    public void placeAtSender(StepFaults step) {
        step.add("clock jump", LATE, new Fault.SkipClock(step.machine, step.outage), FaultKind.CLOCK_JUMP);
        step.add("wall clock forward", LATE, new Fault.SetClock(step.machine, step.outage), FaultKind.WALL_CLOCK);
        step.add("wall clock back", LATE, new Fault.SetClock(step.machine, -step.outage), FaultKind.WALL_CLOCK);
    }

    // Descriptions.

    @Override
    public String describe(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.Drift f) {
            String rate = f.ppm() == -1_000_000
                    ? " stops"
                    : " runs " + percent(Math.abs(f.ppm()) / 1e6) + (f.ppm() < 0 ? " slow" : " fast");
            return "the clock of " + names.apply(f.node()) + rate + lasting(f.nanos());
        } else if (fault instanceof Fault.SkipClock f) {
            return "the clock of " + names.apply(f.node()) + " jumps forward by " + duration(f.nanos());
        } else if (fault instanceof Fault.SetClock f) {
            return "the wall clock of " + names.apply(f.node()) + " is set " + (f.nanos() < 0 ? "back" : "forward")
                    + " by " + duration(Math.abs(f.nanos()));
        } else if (fault instanceof Fault.AdvanceDate f) {
            return "the wall clocks of all machines advance to " + LocalCalendar.format(f.epochNanos());
        }
        throw new AssertionError(fault);
    }

    @Override
    public boolean isPermanent(Fault fault) {
        return fault instanceof Fault.SetClock || fault instanceof Fault.AdvanceDate;
    }
}
