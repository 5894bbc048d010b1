package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.catalog.PlanSource;
import dev.ariadne.scenarios.oracle.Violation;
import dev.ariadne.scenarios.run.Reproduction;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.search.FailureRate;
import java.io.PrintWriter;
import java.nio.file.Path;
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

    /** Two messages are of the same kind if they share at least this fraction of their words. */
    private static final double ALIKE = 0.6;

    private static final int TEXT_SHOWN = 240;
    private static final int SEEDS_SHOWN = 12;

    private final List<Kind> kinds = new ArrayList<>();

    /** The failures of one kind, represented by the one with the smallest seed. */
    static final class Kind {
        private final TreeSet<Long> seeds = new TreeSet<>();

        /**
         * The file that holds the first failing plan. Only a guided search sets it, because a seed does not identify a
         * guided run.
         */
        private final @Nullable Path file;

        private Plan plan;
        private Violation violation;
        private int count;

        private Kind(Plan plan, Violation violation, @Nullable Path file) {
            this.file = file;
            this.plan = plan;
            this.violation = violation;
        }

        private void add(Plan another, Violation found) {
            seeds.add(another.seed());
            count = file == null ? seeds.size() : count + 1;
            if (file == null && another.seed() == seeds.first()) {
                plan = another;
                violation = found;
            }
        }

        long seed() {
            return seeds.first();
        }

        Plan plan(PlanSource scenario) {
            return file == null ? scenario.plan(seed()) : plan;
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
        return add(plan, violation, null);
    }

    /** @param file the file with the plan of a guided run, or null for an ordinary seed */
    int add(Plan plan, Violation violation, @Nullable Path file) {
        Kind kind = kinds.stream()
                .filter(one -> areAlike(one.violation, violation))
                .findFirst()
                .orElseGet(() -> {
                    Kind fresh = new Kind(plan, violation, file);
                    kinds.add(fresh);
                    return fresh;
                });
        kind.add(plan, violation);
        return kind.count;
    }

    /** Returns the kinds, the most frequent first. */
    List<Kind> kinds() {
        return kinds.stream()
                .sorted(Comparator.comparingInt((Kind kind) -> -kind.count).thenComparing(Kind::seed))
                .toList();
    }

    /** Prints the kinds, the most frequent first, each with the smallest seed that shows it. */
    void print(PrintWriter out, long runs) {
        if (kinds.isEmpty()) {
            return;
        }
        out.printf(Locale.ROOT, "%n  %-6s %s%n", kinds.get(0).file == null ? "seeds" : "runs", "what failed");
        kinds().forEach(kind -> {
            String what = kind.violation.oracle() + "  " + kind.violation.what();
            String shown = what.length() > TEXT_SHOWN ? what.substring(0, TEXT_SHOWN) + "…" : what;
            out.printf(Locale.ROOT, "  %,6d %s%n", kind.count, shown);
            if (kind.file == null) {
                out.println("         seeds " + kind.seedsText() + "; " + new FailureRate(kind.count, runs).advice());
            }
            out.println("         again: "
                    + (kind.file == null ? Reproduction.line(kind.plan) : Reproduction.line(kind.file)));
        });
    }
}
