package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.sim.nemesis.Plan;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Groups failures by message, so that a bug that many seeds find is reported once. Two failures are of the same kind if
 * they have the same oracle and nearly the same words. Words with a digit, such as names, values and times, are
 * ignored.
 */
final class FailureKinds {
    private static final Pattern SPACE = Pattern.compile("\\s+");
    private static final Pattern DIGIT = Pattern.compile(".*\\d.*");

    /** The fraction of their words that two messages of the same kind must share. */
    private static final double ALIKE = 0.6;

    private static final int TEXT_SHOWN = 240;
    private static final int SEEDS_SHOWN = 12;

    private final List<Kind> kinds = new ArrayList<>();

    /** The failures of one kind, represented by the one with the smallest seed. */
    static final class Kind {
        private final TreeSet<Long> seeds = new TreeSet<>();
        private Plan plan;
        private Violation violation;

        private Kind(Plan plan, Violation violation) {
            this.plan = plan;
            this.violation = violation;
        }

        private void add(Plan another, Violation found) {
            seeds.add(another.seed());
            if (another.seed() == seeds.first()) {
                plan = another;
                violation = found;
            }
        }

        long seed() {
            return seeds.first();
        }

        Violation violation() {
            return violation;
        }

        private String seedsText() {
            return seeds.stream().limit(SEEDS_SHOWN).map(String::valueOf).collect(Collectors.joining(", "))
                    + (seeds.size() > SEEDS_SHOWN ? ", …" : "");
        }
    }

    /** Returns whether two failures are of the same kind; false if the first is null. */
    static boolean areAlike(@Nullable Violation one, Violation other) {
        if (one == null || !one.oracle().equals(other.oracle())) {
            return false;
        }
        Set<String> common = words(one.what());
        Set<String> all = new HashSet<>(common);
        Set<String> words = words(other.what());
        all.addAll(words);
        common.retainAll(words);
        return common.size() >= ALIKE * all.size();
    }

    private static Set<String> words(String text) {
        return SPACE.splitAsStream(text)
                .filter(word -> !DIGIT.matcher(word).matches())
                .collect(Collectors.toCollection(HashSet::new));
    }

    /** Adds a failure, and returns how many of its kind there are now. */
    int add(Plan plan, Violation violation) {
        Kind kind = kinds.stream()
                .filter(one -> areAlike(one.violation, violation))
                .findFirst()
                .orElseGet(() -> {
                    Kind fresh = new Kind(plan, violation);
                    kinds.add(fresh);
                    return fresh;
                });
        kind.add(plan, violation);
        return kind.seeds.size();
    }

    /** Returns the kinds, the most frequent first. */
    List<Kind> kinds() {
        return kinds.stream()
                .sorted(Comparator.comparingInt((Kind kind) -> -kind.seeds.size())
                        .thenComparing(Kind::seed))
                .toList();
    }

    /** Prints the kinds, the most frequent first, each with the smallest seed that shows it. */
    void print(PrintWriter out) {
        if (kinds.isEmpty()) {
            return;
        }
        out.printf(Locale.ROOT, "%n  %-6s %s%n", "seeds", "what failed");
        kinds().forEach(kind -> {
            String what = kind.violation.oracle() + "  " + kind.violation.what();
            out.printf(
                    Locale.ROOT,
                    "  %,6d %s%n         seeds %s%n         again: %s%n",
                    kind.seeds.size(),
                    what.length() > TEXT_SHOWN ? what.substring(0, TEXT_SHOWN) + "…" : what,
                    kind.seedsText(),
                    Reproduction.line(kind.plan));
        });
    }
}
