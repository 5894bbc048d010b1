package dev.ariadne.sim.schedule;

import dev.ariadne.sim.agent.bytecode.MethodLines;
import dev.ariadne.sim.agent.bytecode.MethodLines.Line;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Matches the lines of a class with those of an earlier version of it, as a diff does. */
final class LineMatcher {
    /** A class file has no line number as high as this one. A new line gets a number above it, so that it is never mistaken for an old line. */
    private static final int NEW_LINES = 100_000;

    private LineMatcher() {}

    private record Candidate(MethodLines current, MethodLines earlier, double similarity) {}

    /** Returns each current method that has an earlier version, together with a copy that has the earlier names and line numbers. */
    static Map<MethodLines, MethodLines> match(List<MethodLines> current, List<MethodLines> earlier) {
        List<Candidate> candidates = new ArrayList<>();
        for (MethodLines method : current) {
            earlier.stream()
                    .filter(old -> mayBeSame(method, old))
                    .forEach(old -> candidates.add(new Candidate(method, old, similarity(method, old))));
        }
        // The sort is stable, so identical lambdas keep their order.
        candidates.sort(Comparator.comparingDouble(candidate -> -candidate.similarity));
        Map<MethodLines, MethodLines> matches = new LinkedHashMap<>();
        Set<MethodLines> taken = new LinkedHashSet<>();
        for (Candidate best : candidates) {
            if (!matches.containsKey(best.current) && taken.add(best.earlier)) {
                matches.put(best.current, renumber(best.current, best.earlier));
            }
        }
        return matches;
    }

    /** An anonymous class that has another number matches only if its code is unchanged. */
    private static boolean mayBeSame(MethodLines method, MethodLines old) {
        return MethodLines.withoutNumbers(method.method()).equals(MethodLines.withoutNumbers(old.method()))
                && (method.className().equals(old.className())
                        || method.fingerprints().equals(old.fingerprints()));
    }

    private static double similarity(MethodLines method, MethodLines old) {
        if (method.equals(old)) {
            return Double.MAX_VALUE;
        }
        double common = commonLengths(method.fingerprints(), old.fingerprints())[0][0];
        double share = common / Math.max(method.lines().size(), old.lines().size());
        return method.className().equals(old.className()) ? Math.nextUp(share) : share;
    }

    private static MethodLines renumber(MethodLines method, MethodLines old) {
        int[] positions = align(method.fingerprints(), old.fingerprints());
        int unused = (old.lines().stream().mapToInt(Line::number).max().orElse(0) / NEW_LINES + 1) * NEW_LINES;
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < positions.length; i++) {
            Line line = method.lines().get(i);
            lines.add(new Line(
                    positions[i] < 0
                            ? unused + line.number()
                            : old.lines().get(positions[i]).number(),
                    line.fingerprint()));
        }
        return new MethodLines(old.className(), old.method(), lines);
    }

    /** Returns the earlier position of each line, or -1 for a new line. */
    private static int[] align(List<Integer> now, List<Integer> old) {
        int[][] common = commonLengths(now, old);
        int[] positions = new int[now.size()];
        Arrays.fill(positions, -1);
        BitSet taken = new BitSet();
        for (int i = 0, j = 0; i < now.size() && j < old.size(); ) {
            if (now.get(i).equals(old.get(j))) {
                taken.set(j);
                positions[i++] = j++;
            } else if (common[i + 1][j] >= common[i][j + 1]) {
                i++;
            } else {
                j++;
            }
        }
        matchReordered(now, old, positions, taken);
        matchEdited(old.size(), positions, taken);
        return positions;
    }

    private static void matchReordered(List<Integer> now, List<Integer> old, int[] positions, BitSet taken) {
        for (int i = 0; i < positions.length; i++) {
            for (int j = 0; positions[i] < 0 && j < old.size(); j++) {
                if (!taken.get(j) && now.get(i).equals(old.get(j))) {
                    taken.set(j);
                    positions[i] = j;
                }
            }
        }
    }

    /** Matches a single line that was edited between two lines that were not. */
    private static void matchEdited(int oldLines, int[] positions, BitSet taken) {
        for (int i = 0; i < positions.length; i++) {
            int expected = i == 0 ? 0 : positions[i - 1] + 1;
            int next = i + 1 == positions.length ? oldLines : positions[i + 1];
            if (positions[i] < 0 && (i == 0 || expected > 0) && next == expected + 1 && !taken.get(expected)) {
                positions[i] = expected;
            }
        }
    }

    /** Returns the length of the longest common subsequence for each pair of suffixes. */
    private static int[][] commonLengths(List<Integer> one, List<Integer> other) {
        int[][] lengths = new int[one.size() + 1][other.size() + 1];
        for (int i = one.size() - 1; i >= 0; i--) {
            for (int j = other.size() - 1; j >= 0; j--) {
                lengths[i][j] = one.get(i).equals(other.get(j))
                        ? lengths[i + 1][j + 1] + 1
                        : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
            }
        }
        return lengths;
    }
}
