package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.SimThread;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.util.TimeZone;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Finds the boundaries of the calendar in the time zone of a machine. Times are nanoseconds since the epoch. */
@Internal
public final class LocalCalendar {
    private final ZoneId zone;

    /** Uses the time zone that the test has given to the machine, or else UTC. */
    public LocalCalendar(Machine machine) {
        String name = machine.properties()
                .getOrDefault("user.timezone", machine.environment().getOrDefault("TZ", "UTC"));
        zone = SimThread.simulate(() -> TimeZone.getTimeZone(name).toZoneId());
    }

    public static String format(long time) {
        return Instant.ofEpochMilli(time / 1_000_000).toString();
    }

    public boolean hasFixedOffset() {
        return zone.getRules().isFixedOffset();
    }

    public boolean hasSummerTime() {
        return !zone.getRules().getTransitionRules().isEmpty();
    }

    public long nextChangeOfOffset(long time) {
        ZoneOffsetTransition change = zone.getRules().nextTransition(Instant.EPOCH.plusNanos(time));
        return change == null ? time : nanosOf(change.getInstant());
    }

    public long nextYear(long time) {
        return startOf(TemporalAdjusters.firstDayOfNextYear(), time);
    }

    public long nextMonth(long time) {
        return startOf(TemporalAdjusters.firstDayOfNextMonth(), time);
    }

    public long nextMidnight(long time) {
        return startOf(day -> day.plus(1, ChronoUnit.DAYS), time);
    }

    private long startOf(TemporalAdjuster day, long time) {
        return nanosOf(LocalDate.ofInstant(Instant.EPOCH.plusNanos(time), zone)
                .with(day)
                .atStartOfDay(zone)
                .toInstant());
    }

    private static long nanosOf(Instant time) {
        return Duration.between(Instant.EPOCH, time).toNanos();
    }
}
