package dev.ariadne.sim.settings;

import java.time.Duration;
import java.util.function.LongSupplier;

/** The real time at which a test must end. Without {@code -Dsim.time}, it is never reached, so nothing depends on the speed of the computer. */
public final class Deadline {
    private final LongSupplier clock;
    private final long end;

    /** @param clock returns nanoseconds */
    public Deadline(LongSupplier clock, Duration left) {
        this.clock = clock;
        end = clock.getAsLong() + (left.compareTo(Options.UNLIMITED) < 0 ? left : Options.UNLIMITED).toNanos();
    }

    public static Deadline after(Duration time) {
        return new Deadline(System::nanoTime, time);
    }

    public static Deadline none() {
        return after(Options.UNLIMITED);
    }

    public Duration left() {
        return Duration.ofNanos(Math.max(0, end - clock.getAsLong()));
    }

    public boolean hasPassed() {
        return left().isZero();
    }

    /** Returns the deadline after a share of the remaining time. */
    public Deadline share(int percent) {
        return new Deadline(clock, left().multipliedBy(percent).dividedBy(100));
    }
}
