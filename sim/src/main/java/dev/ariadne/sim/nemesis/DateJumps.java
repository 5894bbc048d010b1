package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Generates the {@link Fault.AdvanceDate} lines of one fault window. Each line jumps to shortly before a boundary, such as midnight.
 *
 * <p>All wall clocks jump together, as if the machines had been suspended, because correct programs may assume that clocks roughly agree. As on Linux,
 * the monotonic clocks do not count that time, so no timeout expires and no periodic task has to catch up.
 *
 * <p>The jump of months comes first, when the clients have written nothing that could expire. The last jump comes at the end of the window, so that no
 * later restart hides its effect.
 */
final class DateJumps {
    private static final int EXPIRY_HOURS_MAX = 12;

    private final World world;
    private final Supervisor supervisor;
    private final Faults faults;
    private final Draws draws;

    /** The boundaries are those of this machine's clock and time zone. */
    private final Machine observer;

    private final ZoneId zone;

    DateJumps(World world, Supervisor supervisor, Faults faults, List<Machine> machines, FaultScope scope) {
        this.world = world;
        this.supervisor = supervisor;
        this.faults = faults;
        draws = world.draws("faults.dates", world.now());
        List<Machine> zoned = machines.stream()
                .filter(each -> !Services.zone(each).getRules().isFixedOffset())
                .toList();
        List<Machine> victims = machines.stream()
                .filter(each -> scope.victims().contains(each.id()))
                .toList();
        observer = RandomFault.any(!zoned.isEmpty() ? zoned : !victims.isEmpty() ? victims : machines, draws);
        zone = Services.zone(observer);
    }

    /** Returns whether the run has this variation, and the test lets the clocks of all servers jump. */
    static boolean areEnabled(World world, Faults faults, FaultScope scope) {
        return (faults.kinds().contains(FaultKind.WALL_CLOCK) || faults.kinds().contains(FaultKind.CLOCK_JUMP))
                && scope.victims().containsAll(scope.servers())
                && world.variations().use(Variation.DATES);
    }

    /** Spreads the jumps from now until the given time. The sink receives each line just before the line's time. */
    void schedule(long endNanos, Consumer<TimedFault> sink) {
        List<UnaryOperator<Instant>> boundaries = boundaries();
        long gap = (endNanos - world.now()) / 100 * 99 / (boundaries.size() - 1);
        for (int i = 0; i < boundaries.size() && gap > 0; i++) {
            UnaryOperator<Instant> boundary = boundaries.get(i);
            // The clients need only a few seconds to recover, and must still be working at the last boundary.
            long lead = i == boundaries.size() - 1 ? Math.min(gap / 2, 1_000_000_000) : gap / 2;
            world.schedule(world.now() + i * gap, () -> jump(boundary, lead - draws.nextLong(lead / 2 + 1), sink));
        }
    }

    /** Returns functions that find the next boundary after a time. */
    private List<UnaryOperator<Instant>> boundaries() {
        List<UnaryOperator<Instant>> all = new ArrayList<>();
        if (supervisor.dateAhead() == 0) { // otherwise a test with many windows would advance by centuries
            if (!zone.getRules().getTransitionRules().isEmpty()) {
                all.add(this::nextChangeOfOffset);
                all.add(this::nextChangeOfOffset);
            }
            // The end of a year is also the end of a month, so most runs choose it.
            all.add(startOf(
                    draws.chance(0.75)
                            ? TemporalAdjusters.firstDayOfNextYear()
                            : TemporalAdjusters.firstDayOfNextMonth()));
        }
        Duration expiry = Duration.ofHours(draws.nextInt(2, EXPIRY_HOURS_MAX + 1));
        all.add(now -> now.truncatedTo(ChronoUnit.HOURS).plus(expiry));
        all.add(startOf(day -> day.plus(1, ChronoUnit.DAYS)));
        return all;
    }

    private UnaryOperator<Instant> startOf(TemporalAdjuster day) {
        return now ->
                LocalDate.ofInstant(now, zone).with(day).atStartOfDay(zone).toInstant();
    }

    private Instant nextChangeOfOffset(Instant now) {
        ZoneOffsetTransition change = zone.getRules().nextTransition(now);
        return change == null ? now : change.getInstant();
    }

    private void jump(UnaryOperator<Instant> boundary, long leadNanos, Consumer<TimedFault> sink) {
        Instant now = Instant.EPOCH.plusNanos(Services.epochNanos(observer));
        // If another fault has set the clock back, the previous boundary is still ahead.
        Instant next = boundary.apply(now.plus(Duration.ofMinutes(10)));
        long nanos = Duration.between(now, next).toNanos() - leadNanos;
        if (nanos > 0 && (!faults.hasExplicitOutages() || nanos <= faults.outageMaxNanos())) {
            sink.accept(new TimedFault(world.now() + 1, new Fault.AdvanceDate(supervisor.date() + nanos)));
        }
    }
}
