package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.SourceLine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records how close the counters of the user's code come to the thresholds with which the code compares them. */
public final class Thresholds {
    /** A value counts as a counter if it has grown this often, and {@link #RISES_PER_FALL} times as often as it has fallen. */
    private static final int RISES_MIN = 8;

    private static final int RISES_PER_FALL = 4;

    /** A larger limit is usually a time, or a guard against an overflow. */
    private static final long LIMIT_MAX = 1_000_000_000;

    private @Nullable Comparison[] byLine = new Comparison[0];
    private final List<Comparison> all = new ArrayList<>();

    /** The comparisons of one source line. */
    public static final class Comparison {
        public final SourceLine line;
        public final long limit;
        private long last = Long.MIN_VALUE;
        private long peak = Long.MIN_VALUE;
        private long rises;
        private long falls;
        private boolean hasOtherLimit;

        private Comparison(SourceLine line, long limit) {
            this.line = line;
            this.limit = limit;
        }

        public void add(long value, long currentLimit) {
            rises += value > last ? 1 : 0;
            falls += value < last ? 1 : 0;
            last = value;
            peak = Math.max(peak, value);
            hasOtherLimit |= currentLimit != limit;
        }

        public long peak() {
            return peak;
        }

        public boolean staysBelowFixedLimit() {
            return !hasOtherLimit && peak < limit && limit <= LIMIT_MAX;
        }

        public boolean isOfCounter() {
            return rises >= Math.max(RISES_MIN, RISES_PER_FALL * falls);
        }
    }

    /** Returns null if the line with the given index has not compared anything yet. */
    public @Nullable Comparison find(int line) {
        return line < byLine.length ? byLine[line] : null;
    }

    public Comparison add(int line, long limit) {
        byLine = line < byLine.length ? byLine : Arrays.copyOf(byLine, 2 * line + 1);
        Comparison added = new Comparison(SourceLine.at(line), limit);
        byLine[line] = added;
        all.add(added);
        return added;
    }

    public List<Comparison> all() {
        return Collections.unmodifiableList(all);
    }
}
