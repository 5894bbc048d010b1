package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.LocalCalendar;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Variation;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;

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
    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final World world;
    private final Supervisor supervisor;
    private final Faults faults;
    private final Draws draws;

    /** The boundaries are those of this machine's clock and time zone. */
    private final Machine observer;

    private final LocalCalendar calendar;

    DateJumps(World world, Supervisor supervisor, Faults faults, List<Machine> machines, FaultScope scope) {
        this.world = world;
        this.supervisor = supervisor;
        this.faults = faults;
        draws = world.draws("faults.dates", world.now());
        List<Machine> zoned = machines.stream()
                .filter(each -> !new LocalCalendar(each).hasFixedOffset())
                .toList();
        List<Machine> victims = machines.stream()
                .filter(each -> scope.victims().contains(each.id()))
                .toList();
        observer = RandomFault.any(!zoned.isEmpty() ? zoned : !victims.isEmpty() ? victims : machines, draws);
        calendar = new LocalCalendar(observer);
    }

    /** Returns whether the run has this variation, and the test lets the clocks of all servers jump. */
    static boolean areEnabled(World world, Faults faults, FaultScope scope) {
        return (faults.kinds().contains(FaultKind.WALL_CLOCK) || faults.kinds().contains(FaultKind.CLOCK_JUMP))
                && scope.victims().containsAll(scope.servers())
                && world.variations().use(Variation.DATES);
    }

    /** Spreads the jumps from now until the given time. The sink receives each line just before the line's time. */
    void schedule(long endNanos, Consumer<TimedFault> sink) {
        List<LongUnaryOperator> boundaries = boundaries();
        long gap = (endNanos - world.now()) / 100 * 99 / (boundaries.size() - 1);
        for (int i = 0; i < boundaries.size() && gap > 0; i++) {
            LongUnaryOperator boundary = boundaries.get(i);
            // The clients need only a few seconds to recover, and must still be working at the last boundary.
            long lead = i == boundaries.size() - 1 ? Math.min(gap / 2, 1_000_000_000) : gap / 2;
            world.schedule(world.now() + i * gap, () -> jump(boundary, lead - draws.nextLong(lead / 2 + 1), sink));
        }
    }

    /** Returns functions that find the next boundary after a time. */
    private List<LongUnaryOperator> boundaries() {
        List<LongUnaryOperator> all = new ArrayList<>();
        if (supervisor.dateAhead() == 0) { // otherwise a test with many windows would advance by centuries
            if (calendar.hasSummerTime()) {
                all.add(calendar::nextChangeOfOffset);
                all.add(calendar::nextChangeOfOffset);
            }
            // A test's certificate may last only 90 days, so the year ends only if the changes of summer time have
            // advanced the date anyway.
            all.add(draws.chance(0.75) && calendar.hasSummerTime() ? calendar::nextYear : calendar::nextMonth);
        }
        int hours = draws.nextInt(2, EXPIRY_HOURS_MAX + 1);
        all.add(now -> (now / HOUR + hours) * HOUR);
        all.add(calendar::nextMidnight);
        return all;
    }

    private void jump(LongUnaryOperator boundary, long leadNanos, Consumer<TimedFault> sink) {
        long now = Services.epochNanos(observer);
        // If another fault has set the clock back, the previous boundary is still ahead.
        long next = boundary.applyAsLong(now + Duration.ofMinutes(10).toNanos());
        long nanos = next - now - leadNanos;
        if (nanos > 0 && (!faults.hasExplicitOutages() || nanos <= faults.outageMaxNanos())) {
            sink.accept(new TimedFault(world.now() + 1, new Fault.AdvanceDate(supervisor.date() + nanos)));
        }
    }
}
