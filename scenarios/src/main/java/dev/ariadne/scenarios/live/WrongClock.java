package dev.ariadne.scenarios.live;

import dev.ariadne.kvstore.cli.AdjustableClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/**
 * The former name of {@link AdjustableClock}.
 *
 * @deprecated use {@link AdjustableClock}
 */
@Deprecated
public final class WrongClock implements LongSupplier {
    private final LongSupplier clock;

    private WrongClock(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns a clock that the given file controls. */
    public static LongSupplier ruledBy(Path file) throws IOException {
        return new WrongClock(AdjustableClock.controlledBy(file));
    }

    @Override
    public long getAsLong() {
        return clock.getAsLong();
    }
}
