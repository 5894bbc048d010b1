package dev.ariadne.scenarios.machines.store;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Determines from a plan which machines and links have a fault at a given time. It omits crashes, because a machine shows whether it is up. */
public final class FaultTimeline {
    /** A fault with the machines and links that it affects. */
    public record Outage(Fault fault, long start, long end, List<Integer> machines, List<Fault.Direction> links) {
        public boolean affectsLinkWithin(Collection<Integer> group) {
            return links.stream().anyMatch(link -> group.contains(link.from()) && group.contains(link.to()));
        }

        /** Returns whether the fault affects the machine or any of its links. */
        public boolean touches(int machine) {
            return machines.contains(machine)
                    || links.stream().anyMatch(link -> link.from() == machine || link.to() == machine);
        }
    }

    private final List<Outage> outages = new ArrayList<>();
    private final List<Integer> all;
    private final List<TimedFault> planned;
    private long end;

    /** @throws IllegalArgumentException if the scenario does not support one of the faults */
    public FaultTimeline(List<TimedFault> faults, List<Integer> machines) {
        all = machines;
        planned = faults;
        faults.forEach(this::add);
    }

    /** Adds the fault of a line that has waited for a step, whose time the plan does not give. */
    public void begun(FaultHistory.Begun fault) {
        if (fault.line().fault() instanceof Fault.AtSite) {
            add(new TimedFault(fault.time(), fault.fault()));
        }
    }

    private void add(TimedFault timed) {
        Fault fault = timed.fault();
        end = Math.max(end, timed.at() + downtime(fault));
        if (fault instanceof Fault.Partition f) {
            onLinks(timed, f.nanos(), across(f.sides()));
        } else if (fault instanceof Fault.Cut f) {
            onLinks(timed, f.nanos(), f.links());
        } else if (fault instanceof Fault.Clog f) {
            onLinks(timed, f.nanos(), f.links());
        } else if (fault instanceof Fault.CutLink f) {
            onLinks(timed, f.nanos(), List.of(new Fault.Direction(f.from(), f.to())));
        } else if (fault instanceof Fault.LateDelivery f) {
            onLinks(timed, f.nanos(), List.of(new Fault.Direction(f.from(), f.to())));
        } else if (fault instanceof Fault.StallConnection f) {
            onLinks(timed, f.nanos(), List.of(new Fault.Direction(f.from(), f.to())));
        } else if (fault instanceof Fault.BadLink f) {
            onLinks(timed, f.nanos(), List.of(new Fault.Direction(f.from(), f.to())));
        } else if (fault instanceof Fault.Network f) {
            onMachines(timed, f.nanos(), all);
        } else if (fault instanceof Fault.Isolate f) { // the plan does not say which machine has the role
            onMachines(timed, f.nanos(), all);
        } else if (fault instanceof Fault.StopTarget f) {
            onMachines(timed, f.downNanos(), all);
        } else if (fault instanceof Fault.Stop f) {
            onMachines(timed, f.downNanos(), List.of(f.node()));
        } else if (fault instanceof Fault.Pause f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.SlowCpu f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.Drift f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.SlowDisk f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.StallDisk f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.FillDisk f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.FailDisk f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.ShortTransfers f) {
            onMachines(timed, f.nanos(), List.of(f.node()));
        } else if (fault instanceof Fault.Hang
                || fault instanceof Fault.Wipe
                || fault instanceof Fault.BitRot
                || fault instanceof Fault.MisdirectedWrite
                || fault instanceof Fault.MisdirectedReads) {
            throw new IllegalArgumentException(
                    "this scenario does not support the fault '" + PlanText.write(fault) + "'; remove that line");
        }
    }

    private long downtime(Fault fault) {
        if (fault instanceof Fault.Crash crash) {
            return crash.downNanos();
        } else if (fault instanceof Fault.RollingRestart roll) {
            return all.size() * (roll.downNanos() + roll.gapNanos());
        }
        return fault instanceof Fault.PowerLoss loss ? loss.downNanos() : 0;
    }

    private static List<Fault.Direction> across(List<List<Integer>> sides) {
        List<Fault.Direction> links = new ArrayList<>();
        for (int i = 0; i < sides.size(); i++) {
            for (List<Integer> other : sides.subList(0, i)) {
                sides.get(i).forEach(from -> other.forEach(to -> links.add(new Fault.Direction(from, to))));
            }
        }
        return links;
    }

    private void onLinks(TimedFault timed, long nanos, List<Fault.Direction> links) {
        outages.add(new Outage(timed.fault(), timed.at(), timed.at() + nanos, List.of(), links));
    }

    private void onMachines(TimedFault timed, long nanos, List<Integer> machines) {
        outages.add(new Outage(timed.fault(), timed.at(), timed.at() + nanos, machines, List.of()));
    }

    /** Returns the faults that are active at some time in the interval. */
    public Stream<Outage> during(long from, long to) {
        return outages.stream().filter(outage -> outage.start <= to && outage.end >= from);
    }

    /** Returns the start of the first fault, including a crash, that lasts at least the given time. */
    public OptionalLong firstLasting(Duration time) {
        return LongStream.concat(
                        outages.stream()
                                .filter(outage -> outage.end - outage.start >= time.toNanos())
                                .mapToLong(Outage::start),
                        planned.stream()
                                .filter(timed -> downtime(timed.fault()) >= time.toNanos())
                                .mapToLong(TimedFault::at))
                .min();
    }

    /** Returns the time at which the last fault ends. */
    public long end() {
        return outages.stream().mapToLong(Outage::end).reduce(end, Math::max);
    }
}
