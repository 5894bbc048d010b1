package dev.ariadne.sim.engine.settings;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * The real time or the CPU time at which a test must end. Without {@code -Dsim.time} and {@code -Dsim.cpu}, it is never reached, so nothing depends on
 * the speed of the computer.
 */
public final class Deadline {
    private final List<Limit> limits;

    private record Limit(LongSupplier clock, long end) {
        long leftNanos() {
            return Math.max(0, end - clock.getAsLong());
        }

        Limit share(int percent) {
            long left = leftNanos();
            return new Limit(clock, clock.getAsLong() + left / 100 * percent + left % 100 * percent / 100);
        }
    }

    /** @param clock returns nanoseconds */
    public Deadline(LongSupplier clock, Duration left) {
        this(List.of(new Limit(
                clock,
                clock.getAsLong() + Comparators.min(left, Options.UNLIMITED).toNanos())));
    }

    private Deadline(List<Limit> limits) {
        this.limits = limits;
    }

    public static Deadline after(Duration time) {
        return new Deadline(System::nanoTime, time);
    }

    public static Deadline afterCpuTime(Duration time) {
        return time.equals(Options.UNLIMITED)
                ? none()
                : new Deadline(() -> cpuTime().toNanos(), time);
    }

    public static Deadline none() {
        return after(Options.UNLIMITED);
    }

    /** Returns the CPU time of this JVM, or a real time if the system does not report it. */
    public static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseGet(() -> Duration.ofNanos(System.nanoTime()));
    }

    /** Returns the deadline that has passed as soon as this one or the other has. */
    public Deadline or(Deadline other) {
        return new Deadline(
                Stream.concat(limits.stream(), other.limits.stream()).toList());
    }

    public Duration left() {
        return Duration.ofNanos(
                limits.stream().mapToLong(Limit::leftNanos).min().orElseThrow());
    }

    public boolean hasPassed() {
        return left().isZero();
    }

    /** Returns the deadline after a share of the remaining time. */
    public Deadline share(int percent) {
        return new Deadline(limits.stream().map(limit -> limit.share(percent)).toList());
    }
}
