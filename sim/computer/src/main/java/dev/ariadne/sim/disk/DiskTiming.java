package dev.ariadne.sim.disk;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Draws;

/**
 * The durations of disk calls. Each call takes a base time plus a random fraction of that base time. Reads and writes
 * take additional time for each byte.
 *
 * @param spikeChance the probability that a sync takes longer by a uniformly random fraction of {@code spikeNanos}
 */
public record DiskTiming(
        long metaNanos,
        long readNanos,
        long writeNanos,
        long nanosPerKib,
        long syncNanos,
        double spikeChance,
        long spikeNanos) {
    /**
     * A solid-state disk. A write to the page cache takes 10 µs. A sync takes 0.2 to 0.4 ms, and one sync in fifty
     * takes up to 10 ms longer.
     */
    public static final DiskTiming SSD = new DiskTiming(5_000, 5_000, 7_000, 500, 200_000, 0.02, 10_000_000);

    public DiskTiming {
        checkArgument(
                metaNanos >= 0
                        && readNanos >= 0
                        && writeNanos >= 0
                        && nanosPerKib >= 0
                        && syncNanos >= 0
                        && spikeNanos >= 0,
                "a duration is negative");
        checkArgument(spikeChance >= 0 && spikeChance <= 1, "spikeChance must be from 0 to 1, is %s", spikeChance);
    }

    long draw(DiskCall call, int bytes, Draws draws) {
        long base = base(call) + ((bytes * nanosPerKib) >> 10);
        double share = draws.nextDouble();
        long nanos = base + (long) (share * base);
        if (call == DiskCall.SYNC && draws.chance(spikeChance)) {
            nanos += (long) (draws.nextDouble() * spikeNanos);
        }
        return nanos;
    }

    private long base(DiskCall call) {
        return switch (call) {
            case READ -> readNanos;
            case WRITE -> writeNanos;
            case SYNC -> syncNanos;
            case META -> metaNanos;
        };
    }
}
