package dev.ariadne.sim.nemesis;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import java.util.Map;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The costs of the parts of a run. The unit is a thread's pass through a switch point, so the search decides in the same way on every computer.
 * A Spring service makes about two million passes in a CPU-second. The loading of classes does not count.
 *
 * @param boots the cost of one start of each machine
 * @param operation the mean cost of an operation in a fault window, including the background work meanwhile; 0 if the clients report none
 * @param second the mean cost of a simulated second in a fault window
 * @param hasLightLoad whether a workload has reduced its default load
 * @param infrastructure the databases and brokers that Ariadne supplies, whose own steps are least worth their cost
 */
@Internal
public record Costs(
        Map<Integer, Long> boots, long operation, long second, boolean hasLightLoad, Set<Integer> infrastructure) {
    public static final Costs UNKNOWN = new Costs(ImmutableMap.of(), 0, 0, false, ImmutableSet.of());

    /** A test is costly if the boot of its own servers costs this much, which is about one CPU-second. */
    private static final long COSTLY_BOOT = 1_500_000;

    /** A limited window is usually short, so a lighter load saves little there, and leaves it few operations. */
    private static final long VERY_COSTLY_BOOT = 5_000_000;

    /** A simulated second of this cost takes about a tenth of a CPU-second. */
    private static final long BUSY_SECOND = 300_000;

    /** The default load runs this many operations in the default window. */
    private static final int DEFAULT_OPERATIONS = 360;

    /** A fault in a series takes about this many operations: those that it hits, and those that show the recovery. */
    private static final int OPERATIONS_PER_FAULT = 4;

    private static final double NANOS_PER_SECOND = 1e9;

    /** Returns the cost of starting all machines. */
    public long boot() {
        return boots.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns whether the healthy seconds of a fault window are the expensive part of a run, so that the sweep should waste few of them. */
    public boolean isBusy() {
        return second >= BUSY_SECOND && !isCostly();
    }

    public boolean isCostly() {
        return ownBoot() >= COSTLY_BOOT;
    }

    /** Returns whether the boot is very costly. The search then begins with the faults that need no restart. */
    public boolean isVeryCostly() {
        return ownBoot() >= VERY_COSTLY_BOOT;
    }

    /** Returns whether the boot is expensive compared with a fault window. A run may then use a lighter load and a longer window than the defaults. */
    public boolean outweighs(FaultSpace.Timing window) {
        return ownBoot() >= (window.isUnlimited() ? COSTLY_BOOT : VERY_COSTLY_BOOT);
    }

    /** Returns the cost of starting the machines that are not infrastructure. */
    public long ownBoot() {
        return boots.entrySet().stream()
                .filter(each -> !infrastructure.contains(each.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    /** Returns whether the default load would cost less than the boot. */
    public boolean affordsDefaultLoad() {
        return DEFAULT_OPERATIONS * operation < boot();
    }

    /** Estimates how much a fault adds to the cost of a series. */
    public long ofFault(int machine, boolean needsRestart, long spanNanos) {
        long restart = needsRestart ? boots.getOrDefault(machine, boot()) : 0;
        long outage = hasLightLoad ? 0 : (long) (second * (spanNanos / NANOS_PER_SECOND));
        return restart + outage + OPERATIONS_PER_FAULT * operation;
    }
}
