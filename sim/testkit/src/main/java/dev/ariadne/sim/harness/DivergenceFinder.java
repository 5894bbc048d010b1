package dev.ariadne.sim.harness;

import dev.ariadne.sim.harness.Excerpt.Stretch;
import java.io.IOException;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Finds the point at which two runs of a seed begin to differ. It repeats both runs and traces only a range of their records. */
@Internal
public final class DivergenceFinder {
    /** The number of records before the suspected range that are traced as context. */
    private static final int CONTEXT = 16;

    /** How many records before the first differing record are searched for a difference in scheduling. */
    private static final int DETAILED_MAX = 4_096;

    private final Runner left;
    private final Runner right;

    /** Runs the seed and returns a range of its trace. */
    @FunctionalInterface
    public interface Runner {
        Excerpt play(Stretch stretch) throws IOException;
    }

    public DivergenceFinder(Runner left, Runner right) {
        this.left = left;
        this.right = right;
    }

    /**
     * Returns the first trace record that differs, or null if no attempt has found it.
     *
     * @param guess the result of {@link Fingerprint#firstRecordOfDifference}, or 1 if it is not known
     * @param attempts how often both runs may be repeated; some differences appear only occasionally, or at another record each time
     */
    public @Nullable Divergence inRecords(long guess, int attempts) throws IOException {
        long from = guess;
        for (int attempt = 0; attempt < attempts; attempt++) {
            Stretch stretch = new Stretch(from - CONTEXT, from + Fingerprint.EVERY, false);
            Excerpt one = left.play(stretch);
            Excerpt other = right.play(stretch);
            if (!one.whole().equals(other.whole())) {
                long found = one.whole().firstRecordOfDifference(other.whole());
                if (found == from) {
                    return Divergence.of(one, other, false);
                }
                from = found;
            }
        }
        return null;
    }

    /**
     * Compares the scheduling points, random numbers and clock reads up to a record that differs. A thread may have taken another branch long before
     * a record shows it. Returns null if the runs agree up to that record in this attempt, or if they already differ before the compared range.
     */
    public @Nullable Divergence inDetails(long record) throws IOException {
        for (long before = CONTEXT; before <= DETAILED_MAX; before *= 16) {
            Stretch stretch = new Stretch(record - before, record + 1, true);
            Divergence found = Divergence.of(left.play(stretch), right.play(stretch), true);
            if (!found.common().isEmpty() || stretch.from() <= 1) {
                return found.either() == null ? null : found;
            }
        }
        return null;
    }
}
