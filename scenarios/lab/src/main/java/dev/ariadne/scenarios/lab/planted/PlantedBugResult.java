package dev.ariadne.scenarios.lab.planted;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import dev.ariadne.scenarios.lab.planted.PlantedBug.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of running a planted bug.
 *
 * @param seeds the number of seeds in each range
 * @param ranges the first failure of each range, in order
 */
record PlantedBugResult(PlantedBug bug, long seeds, List<First> ranges) {
    /**
     * The first failure of a range.
     *
     * @param ordinal the position of its seed within the range, from 1; zero if no seed failed
     * @param oracle the oracle that failed; empty if no seed failed
     * @param cpuMillis the processor time of the range's runs up to the failure
     */
    record First(long ordinal, String oracle, long cpuMillis) {
        static final First NONE = new First(0, "");

        First(long ordinal, String oracle) {
            this(ordinal, oracle, 0);
        }

        /** Returns text such as {@code 17:Recovery:850}, or {@code -} if no seed failed. */
        @Override
        public String toString() {
            return this.equals(NONE) ? "-" : ordinal + ":" + oracle + (cpuMillis == 0 ? "" : ":" + cpuMillis);
        }

        /** @throws IllegalArgumentException if the text is malformed */
        static First parse(String text) {
            if (text.equals("-")) {
                return NONE;
            }
            List<String> parts = Splitter.on(':').splitToList(text);
            if (parts.size() != 2 && parts.size() != 3) {
                throw new IllegalArgumentException("'" + text + "' is neither '-' nor ORDINAL:ORACLE");
            }
            return new First(
                    Long.parseLong(parts.get(0)), parts.get(1), parts.size() == 2 ? 0 : Long.parseLong(parts.get(2)));
        }

        boolean isNone() {
            return ordinal == 0;
        }
    }

    PlantedBugResult {
        ranges = List.copyOf(ranges);
    }

    /** Returns the number of ranges with a failure. */
    long found() {
        return ranges.stream().filter(first -> !first.isNone()).count();
    }

    /** Returns the number of ranges in which an expected oracle failed. */
    long foundAsExpected() {
        List<String> expected = bug.kind() == Kind.LEAK ? List.of(BugHunt.PROOF) : bug.expected();
        return ranges.stream()
                .filter(first -> expected.contains(first.oracle()))
                .count();
    }

    /** Returns whether this is the expected result for the change. */
    boolean isAsExpected() {
        return bug.kind() == Kind.BENIGN ? found() == 0 : foundAsExpected() > 0;
    }

    /**
     * Returns the median number of seeds until the first failure of a range. A range without a failure is sorted after
     * all other ranges.
     */
    String median() {
        List<Long> ordinals = ranges.stream()
                .map(first -> first.isNone() ? Long.MAX_VALUE : first.ordinal())
                .sorted()
                .toList();
        long median = ordinals.get(ordinals.size() / 2);
        return median == Long.MAX_VALUE
                ? String.format(Locale.ROOT, "> %,d", seeds)
                : String.format(Locale.ROOT, "%,d", median);
    }

    /** Returns the median processor time until the first failure of a range, in seconds, or a dash if it is unknown. */
    String medianCpuSeconds() {
        List<Long> millis = ranges.stream()
                .map(first -> first.cpuMillis() == 0 ? Long.MAX_VALUE : first.cpuMillis())
                .sorted()
                .toList();
        long median = millis.get(millis.size() / 2);
        return median == Long.MAX_VALUE ? "-" : String.format(Locale.ROOT, "%.1f", median / 1e3);
    }

    /** Returns the oracle that failed in the most ranges, or null if no oracle failed. */
    @Nullable
    String oracle() {
        Map<String, Integer> counts = new TreeMap<>();
        for (First first : ranges) {
            if (!first.isNone()) {
                counts.merge(first.oracle(), 1, Integer::sum);
            }
        }
        return counts.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /** Describes in a word or two whether an expected oracle found the bug. */
    String verdict() {
        if (bug.kind() == Kind.BENIGN) {
            return found() == 0 ? "passes" : "false alarm";
        } else if (found() == 0) {
            return "not found";
        } else if (foundAsExpected() == found()) {
            return "yes";
        }
        String expected = "not by " + Joiner.on(" or ").join(bug.expected());
        return foundAsExpected() == 0 ? expected : foundAsExpected() + " of " + found() + " times";
    }
}
