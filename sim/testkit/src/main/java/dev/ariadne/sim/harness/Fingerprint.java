package dev.ariadne.sim.harness;

import dev.ariadne.sim.world.Trace;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A summary of a run, which is equal for two deterministic runs of one seed.
 *
 * @param hash the hash of the whole trace and the verdict
 * @param records the number of records in the trace
 * @param checkpoints the hash of the trace after each multiple of {@link #EVERY} records
 */
@Internal
public record Fingerprint(long seed, long hash, long records, List<Long> checkpoints) {
    /** The number of records between two checkpoints. The number is small enough that a stack can be captured for each record in between. */
    public static final int EVERY = 1_024;

    public static Fingerprint of(long seed, Trace trace, String verdict) {
        List<Long> checkpoints = Arrays.stream(trace.checkpoints()).boxed().toList();
        return new Fingerprint(seed, trace.hash() ^ verdict.hashCode(), trace.records(), checkpoints);
    }

    /** Returns the number of the first record after the last checkpoint that both runs share. */
    public long firstRecordOfDifference(Fingerprint other) {
        int differing = Arrays.mismatch(checkpoints.toArray(), other.checkpoints.toArray());
        return (long) (differing < 0 ? checkpoints.size() : differing) * EVERY + 1;
    }

    /** Returns one line that {@link #parse} reads. */
    public String toText() {
        Stream<Long> numbers = Stream.concat(Stream.of(seed, hash, records), checkpoints.stream());
        return String.join(" ", numbers.map(HexFormat.of()::toHexDigits).toList());
    }

    public static Fingerprint parse(String line) {
        List<Long> numbers = Arrays.stream(line.split(" ", -1))
                .map(HexFormat::fromHexDigitsToLong)
                .toList();
        return new Fingerprint(numbers.get(0), numbers.get(1), numbers.get(2), numbers.subList(3, numbers.size()));
    }
}
