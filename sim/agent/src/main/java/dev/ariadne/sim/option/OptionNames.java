package dev.ariadne.sim.option;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the option that a system property or an environment variable names, or was probably meant to name. */
public final class OptionNames {
    /** A name with at least this many letters after its prefix may have two typing errors. */
    private static final int LONG_NAME = 8;

    private OptionNames() {}

    public static boolean hasPrefix(String name) {
        return name.startsWith("sim.") || name.startsWith("SIM_");
    }

    public static boolean isKnown(String name) {
        return Stream.of(SimOption.values())
                .anyMatch(option ->
                        option.property.equals(name) || option.variable().equals(name));
    }

    /** Returns the option whose name differs from the given one only by case, separators or a typing error. */
    public static Optional<SimOption> nearMiss(String name) {
        String given = letters(name);
        return Stream.of(SimOption.values())
                .filter(option -> option.scope != SimOption.Scope.INTERNAL)
                .min(Comparator.comparingInt(option -> distance(given, letters(option.property))))
                .filter(option -> distance(given, letters(option.property)) <= (given.length() < LONG_NAME ? 1 : 2));
    }

    private static String letters(String name) {
        return name.substring("sim.".length()).replaceAll("[._-]", "").toLowerCase(Locale.ROOT);
    }

    /** Counts the insertions, deletions, replacements and swaps of adjacent letters that turn one text into the other. */
    private static int distance(String one, String other) {
        int[][] costs = new int[one.length() + 1][];
        for (int i = 0; i <= one.length(); i++) {
            costs[i] = IntStream.rangeClosed(i, i + other.length()).toArray();
            for (int j = 1; i > 0 && j <= other.length(); j++) {
                int replaced = costs[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
                costs[i][j] = Math.min(replaced, 1 + Math.min(costs[i - 1][j], costs[i][j - 1]));
                if (i > 1
                        && j > 1
                        && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    costs[i][j] = Math.min(costs[i][j], 1 + costs[i - 2][j - 2]);
                }
            }
        }
        return costs[one.length()][other.length()];
    }
}
