package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.schedule.StepVisits;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Collects from the families those requested faults that can make a difference at a step or on a machine. */
@Internal
public final class StepFaults {
    /** The plainest faults, a kill and a pause. Every program must survive them, and they interrupt it at any step. */
    public static final int FIRST = 0;

    /** The faults that attack the operation itself, such as a late message or a failed write, and so lead to its retry or its error handler. */
    public static final int EARLY = 1;

    /** The variants of earlier faults, and the faults that only some programs notice, such as a change of the clock. */
    public static final int LATE = 2;

    /** The faults whose effect an earlier fault usually includes, as a disk stall includes a pause at a disk call. */
    public static final int LAST = 3;

    /** Most crashes are short, so that several fit into one run. */
    private static final long SHORT_DOWN_NANOS = 100_000_000;

    public static final String KILL = "kill";
    public static final String POWER_LOSS = "power loss";
    public static final String PAUSE = "pause";
    public static final String RECEIVER_PAUSE = "pause of the receiver";
    public static final String PARTITION = "partition";
    public static final String LATE_DELIVERY = "late delivery";

    final FaultSpace space;
    final int machine;
    final long outage;
    private final List<Choice> choices = new ArrayList<>();

    /**
     * A fault to try.
     *
     * @param kind the requested kind that permits it
     * @param label its name in the coverage report
     * @param rank the sweep tries lower ranks first
     */
    public record Choice(String kind, String label, Fault fault, int rank) {
        public Choice lasting(long nanos, int otherRank) {
            return new Choice(kind, label, FaultVariants.withDuration(fault, nanos), otherRank);
        }

        public Line at(long offset) {
            return new Line(offset, kind, fault);
        }

        public long nanos() {
            return fault.duration().orElse(0);
        }
    }

    private StepFaults(FaultSpace space, int machine, long outage) {
        this.space = space;
        this.machine = machine;
        this.outage = outage;
    }

    /**
     * Returns the faults that suit a step.
     *
     * @param outage the duration of the faults that are not short by nature
     */
    public static List<Choice> at(StepVisits visits, FaultSpace space, long outage) {
        StepFaults faults = new StepFaults(space, visits.machine(), outage);
        if (!visits.step().isDisk()) {
            ProcessFamily.placeCrashes(faults, LATE);
            faults.addAtSend(visits.peer());
        } else if (visits.hasEffect()) {
            // A crash at a read has the same effect as a crash at the next change.
            ProcessFamily.placeCrashes(faults, EARLY);
            if (faults.isVictim()) {
                FaultFamilies.ALL.forEach(family -> family.placeAtChange(faults, visits));
            }
        } else if (visits.makes(DiskCall.READ) && space.canCrash(visits.machine())) {
            FaultFamilies.ALL.forEach(family -> family.placeAtRead(faults));
        }
        return faults.choices;
    }

    /** Returns the outages of a victim that need no step. The first is the one that most programs notice. */
    public static List<Choice> outagesOf(int machine, FaultSpace space, long outage) {
        StepFaults faults = new StepFaults(space, machine, outage);
        FaultFamilies.ALL.forEach(family -> family.placeOutages(faults));
        ProcessFamily.placeDowntimes(faults);
        return faults.choices;
    }

    /** Returns the short crashes of a victim. */
    public static List<Choice> crashesOf(int machine, FaultSpace space, long outage) {
        StepFaults faults = new StepFaults(space, machine, outage);
        ProcessFamily.placeCrashes(faults, LATE);
        return faults.choices;
    }

    private void addAtSend(int peer) {
        if (isVictim()) {
            FaultFamilies.ALL.forEach(family -> family.placeOutages(this));
            FaultFamilies.ALL.forEach(family -> family.placeAtSender(this));
        }
        FaultFamilies.ALL.forEach(family -> family.placeAtMessage(this, peer));
        for (String kind : space.customKinds()) {
            int target = space.customMachines().getOrDefault(kind, machine);
            boolean isTargeted =
                    space.customMachines().containsKey(kind) ? target == machine || target == peer : isVictim();
            if (isTargeted) {
                choices.add(new Choice(kind, kind, new Fault.Custom(kind, target, outage), LATE));
            }
        }
    }

    boolean isVictim() {
        return space.victims().contains(machine);
    }

    long shortDowntime() {
        return Math.min(SHORT_DOWN_NANOS, outage);
    }

    /** Adds a fault if the test has requested one of the kinds. */
    void add(String label, int rank, Fault fault, FaultKind... kinds) {
        Stream.of(kinds)
                .filter(space::has)
                .findFirst()
                .ifPresent(kind -> choices.add(new Choice(kind.name(), label, fault, rank)));
    }
}
