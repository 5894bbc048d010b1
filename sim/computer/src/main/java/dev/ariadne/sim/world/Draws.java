package dev.ariadne.sim.world;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A keyed random stream. Its n-th value is a pure function of (seed, label, entity, n), and no stream is shared.
 * Removing one fault or process therefore does not change the random values of the other faults and processes.
 *
 * <p>Every call consumes exactly one value. The bounded methods are defined here rather than inherited, so that they
 * are the same on every JDK. Their bias is below 2<sup>-31</sup>.
 */
public final class Draws implements RandomGenerator {
    private final long key;

    /** Supplies the mask of the current {@link Reseed}; null if the stream never changes. */
    private final @Nullable LongSupplier mask;

    private long count;
    private long restartedAt = -1;

    Draws(long key, @Nullable LongSupplier mask) {
        this.key = key;
        this.mask = mask;
    }

    /** Creates a stream that needs no world, for example to generate a plan. See {@link World#draws}. */
    public static Draws of(long seed, String label, long... entity) {
        return new Draws(key(seed, label, entity), null);
    }

    static long key(long seed, String label, long... entity) {
        long key = Mixer.fold(Mixer.mix(seed), Mixer.hash(label));
        for (long part : entity) {
            key = Mixer.fold(key, Mixer.mix(part + Mixer.GOLDEN));
        }
        return Mixer.mix(key);
    }

    /** Continues at a position that depends only on a time, unless the stream has already done so for that time. */
    void restartAt(long time) {
        if (time != restartedAt) {
            restartedAt = time;
            count = Mixer.mix(time);
        }
    }

    @Override
    public long nextLong() {
        return Mixer.mix((mask == null ? key : key ^ mask.getAsLong()) + ++count * Mixer.GOLDEN);
    }

    @Override
    public int nextInt(int bound) {
        checkArgument(bound > 0, "bound %s is not positive", bound);
        return (int) (((nextLong() >>> 32) * bound) >>> 32);
    }

    @Override
    public int nextInt(int origin, int bound) {
        return (int) nextLong(origin, bound);
    }

    @Override
    public long nextLong(long bound) {
        checkArgument(bound > 0, "bound %s is not positive", bound);
        long x = nextLong() >>> 1;
        return (Math.multiplyHigh(x, bound) << 1) | ((x * bound) >>> 63);
    }

    @Override
    public long nextLong(long origin, long bound) {
        return origin + nextLong(Math.subtractExact(bound, origin));
    }

    /** Returns a value from 0 inclusive to 1 exclusive, in steps of 2<sup>-53</sup>. */
    @Override
    public double nextDouble() {
        return (nextLong() >>> 11) * 0x1.0p-53;
    }

    /** Returns true with the given probability. */
    public boolean chance(double probability) {
        return nextDouble() < probability;
    }
}
