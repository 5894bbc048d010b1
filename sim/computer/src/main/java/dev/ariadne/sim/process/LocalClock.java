package dev.ariadne.sim.process;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Verify.verify;

/**
 * A monotonic clock that can run fast, run slow or freeze. Local time is a linear function of world time since the last change of speed. The
 * clock uses only integer arithmetic, so that results are the same on every platform.
 */
final class LocalClock {
    private static final long MILLION = 1_000_000;

    private long worldOrigin;
    private long localOrigin;
    private long ppm;

    /** Returns the local time at the given world time, which must not precede the last change of speed. */
    long at(long worldTime) {
        long elapsed = worldTime - worldOrigin;
        verify(elapsed >= 0, "clock asked for %s, before its last change at %s", worldTime, worldOrigin);
        return localOrigin + elapsed + scaled(elapsed);
    }

    /** Returns the earliest world time at which this clock shows the given local time, or {@code Long.MAX_VALUE} if it never will. */
    long worldTimeOf(long localTime) {
        long ahead = localTime - localOrigin;
        if (ahead <= 0) {
            return worldOrigin;
        }
        if (ppm == -MILLION) {
            return Long.MAX_VALUE;
        }
        long speed = MILLION + ppm;
        long elapsed = ahead / speed * MILLION + ahead % speed * MILLION / speed;
        while (elapsed + scaled(elapsed) < ahead) {
            elapsed++;
        }
        return worldOrigin + elapsed;
    }

    /** Sets the drift, in parts per million, from the given world time on. A drift of −1,000,000 freezes the clock. */
    void drift(long worldTime, long newPpm) {
        checkArgument(newPpm >= -MILLION && newPpm <= MILLION, "drift of %s ppm is not in ±1,000,000", newPpm);
        localOrigin = at(worldTime);
        worldOrigin = worldTime;
        ppm = newPpm;
    }

    /** Moves the clock forward. */
    void skip(long worldTime, long nanos) {
        checkArgument(nanos >= 0, "a monotonic clock cannot jump by %s", nanos);
        drift(worldTime, ppm);
        localOrigin += nanos;
    }

    /** Sets the clock to the uptime of a computer that has just booted. */
    void restart(long worldTime, long uptime) {
        worldOrigin = worldTime;
        localOrigin = uptime;
    }

    private long scaled(long elapsed) {
        return elapsed / MILLION * ppm + Math.floorDiv(elapsed % MILLION * ppm, MILLION);
    }
}
