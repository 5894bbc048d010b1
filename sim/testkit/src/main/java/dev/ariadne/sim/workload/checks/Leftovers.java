package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.Resources;
import dev.ariadne.sim.check.Usage;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * The resources of which an idle system has had too many. Before they count as leaks, this class gives the program each usual opportunity to let them
 * expire: time for a timer, operations for a cleanup on access, and failures for a cleanup on insertion. It observes only the amounts.
 */
final class Leftovers {
    /** An entry that expires after ten minutes may remain for ten more, until the next sweep. */
    private static final Duration WAIT = Duration.ofMinutes(20);

    private static final Duration WAIT_STEP = Duration.ofSeconds(10);

    /** This suffices for about 1,000 fast operations, because a program may clean up only at every thousandth access. */
    private static final Duration ACCESS_TIME = Duration.ofSeconds(15);

    private static final Duration OUTAGE_TIME = Duration.ofSeconds(5);

    /** The samples are as frequent as the operations, because new entries soon replace the expired ones. */
    private static final Duration SAMPLE_STEP = Duration.ofMillis(10);

    /** Each step ends after this many events, because some systems are costly to simulate even if they are idle. */
    private static final long EVENTS_MAX = 2_000_000;

    private final Harness harness;
    private final List<Leftover> all = new ArrayList<>();
    private boolean isProbing;

    /** One resource of one process. */
    private static final class Leftover {
        final Machine machine;
        final int incarnation;
        final Usage usage;

        /** The lowest amount that is a surplus. */
        final double limit;

        long lowest;

        Leftover(Machine machine, Usage usage, double limit) {
            this.machine = machine;
            this.usage = usage;
            this.limit = limit;
            incarnation = Services.incarnation(machine);
            lowest = usage.amount();
        }

        boolean isInLiveProcess() {
            return RunningProcess.of(machine).isPresent() && Services.incarnation(machine) == incarnation;
        }

        long amount() {
            return (usage.kind() == Usage.Kind.ELEMENTS ? Resources.collections(machine) : Resources.handles(machine))
                    .filter(each -> each.kind() == usage.kind() && each.name().equals(usage.name()))
                    .mapToLong(Usage::amount)
                    .sum();
        }

        boolean hasExpired() {
            return isInLiveProcess() && amount() < limit;
        }

        /** A collection that is only emptied when its connection closes gets no new entries, and has not let the old ones expire. */
        boolean hasReplacedEntries() {
            if (!isInLiveProcess() || usage.kind() != Usage.Kind.ELEMENTS) {
                return false;
            }
            long amount = amount();
            lowest = Math.min(lowest, amount);
            return lowest < limit && amount > lowest;
        }
    }

    Leftovers(Harness harness) {
        this.harness = harness;
    }

    /** @param limit the lowest amount that is a surplus */
    void add(Machine machine, Usage usage, double limit) {
        all.add(new Leftover(machine, usage, limit));
    }

    Stream<Usage> usages() {
        return all.stream().map(leftover -> leftover.usage);
    }

    boolean areOnAnyOf(List<Machine> machines) {
        return all.stream().anyMatch(leftover -> machines.contains(leftover.machine));
    }

    /** Returns whether a process that could still release its resources is running. */
    boolean canExpire() {
        return all.stream().anyMatch(Leftover::isInLiveProcess);
    }

    /** Removes the resources that the program releases after some time, or during the operations after that time. The loads must be paused. */
    void awaitExpiry(List<Load> loads) {
        BooleanSupplier isOver = () -> {
            all.removeIf(Leftover::hasExpired);
            return !canExpire();
        };
        if (!sample(WAIT, WAIT_STEP, isOver)) {
            probe(loads, ACCESS_TIME, isOver);
        }
    }

    /** Removes the collections whose old entries are replaced by those of new failures. This kills servers, so the test must have ended. */
    void provokeExpiry(List<Load> loads) {
        List<Machine> holders = all.stream()
                .filter(leftover -> leftover.usage.kind() == Usage.Kind.ELEMENTS && leftover.isInLiveProcess())
                .map(leftover -> leftover.machine)
                .toList();
        if (holders.isEmpty()) {
            return;
        }
        harness.machines().stream()
                .filter(machine -> Services.isServer(machine) && !holders.contains(machine))
                .filter(machine -> loads.stream().map(Load::machine).noneMatch(machine::equals))
                .forEach(Services::discard);
        probe(loads, OUTAGE_TIME, () -> {
            all.removeIf(Leftover::hasReplacedEntries);
            return !canExpire();
        });
    }

    private void probe(List<Load> loads, Duration time, BooleanSupplier isOver) {
        isProbing = true;
        loads.stream().filter(Load::isOpen).forEach(load -> load.startProbeThread(() -> isProbing));
        sample(time, SAMPLE_STEP, isOver);
        isProbing = false;
    }

    /** Advances simulated time in steps until a condition holds, and returns whether it holds. It uses at most half of the run's remaining time. */
    private boolean sample(Duration time, Duration step, BooleanSupplier condition) {
        long end = harness.world().now() + Math.min(time.toNanos(), harness.nanosLeft() / 2);
        long lastEvent = harness.world().steps() + EVENTS_MAX;
        while (!condition.getAsBoolean()) {
            if (harness.world().now() >= end || harness.world().steps() >= lastEvent) {
                return false;
            }
            harness.renewTimeLimit(); // the user has chosen that limit for the test without this wait
            harness.idle(step);
        }
        return true;
    }
}
