package dev.ariadne.sim.harness;

import com.sun.management.OperatingSystemMXBean;
import dev.ariadne.sim.agent.Jdwp;
import java.lang.management.ManagementFactory;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Measures time for limits that must not depend on how busy the computer is. It counts the time during which this JVM was running or idle, and
 * excludes the time during which it waited for a processor.
 */
@Internal
public final class FairClock {
    /** A JVM that uses less than 1/n of a processor counts as idle. */
    private static final int IDLE = 50;

    /** A longer gap between updates means that the JVM was suspended, for example by a signal, and not idle. */
    private static final long LOOK_NANOS_MAX = 1_000_000_000;

    private static final OperatingSystemMXBean SYSTEM =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private long real = System.nanoTime();
    private long used = SYSTEM.getProcessCpuTime();
    private volatile long now;

    /** Returns the counted time at the last update. */
    long now() {
        return now;
    }

    /** Returns the counted time in nanoseconds. Only one thread may call this method. */
    public long update() {
        long nextReal = System.nanoTime();
        long nextUsed = SYSTEM.getProcessCpuTime();
        long passed = nextReal - real;
        long computed = nextUsed - used;
        // Under a debugger, an idle JVM is probably waiting at a breakpoint.
        long counted = now + (Jdwp.isLoaded() ? Math.min(passed, computed) : counted(passed, computed));
        now = counted;
        real = nextReal;
        used = nextUsed;
        return counted;
    }

    static long counted(long passed, long used) {
        return used < passed / IDLE ? Math.min(passed, LOOK_NANOS_MAX) : Math.min(passed, used);
    }
}
