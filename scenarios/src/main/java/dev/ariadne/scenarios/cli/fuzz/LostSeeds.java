package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.scenarios.cli.support.ProgressLine;
import dev.ariadne.scenarios.embedded.PowerLoss;
import dev.ariadne.scenarios.run.Launcher;
import dev.ariadne.sim.check.Violation;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the seeds in which a store loses data, and groups the losses by kind. */
final class LostSeeds {
    private static final Pattern NUMBER = Pattern.compile("@\\p{XDigit}+|\\d+");

    private final String store;
    private final LongFunction<@Nullable Violation> runs;
    private final ProgressLine progress;

    /** @param runs returns the loss for a seed, or null */
    LostSeeds(String store, LongFunction<@Nullable Violation> runs, ProgressLine progress) {
        this.store = store;
        this.runs = runs;
        this.progress = progress;
    }

    /** One kind of loss, represented by its first seed. */
    private static final class Kind {
        private final long seed;
        private final Violation violation;
        private int seeds;

        private Kind(long seed, Violation violation) {
            this.seed = seed;
            this.violation = violation;
        }
    }

    /** Runs seeds until one loses data. Returns true if no seed did. */
    boolean first(long first, long last, PrintWriter out) {
        for (long seed = first; seed <= last; seed++) {
            Violation lost = runs.apply(seed);
            if (lost != null) {
                progress.clear();
                out.println("  " + lost);
                out.println("  " + again(seed));
                return false;
            }
            progress.done(0);
        }
        progress.clear();
        printNothing(first, last, out);
        return true;
    }

    /**
     * Runs all seeds, and prints each kind of loss once, the most frequent first. Returns true if there was no loss.
     */
    boolean all(long first, long last, PrintWriter out) {
        Map<String, Kind> kinds = new LinkedHashMap<>();
        int failed = 0;
        for (long seed = first; seed <= last; seed++) {
            Violation lost = runs.apply(seed);
            if (lost != null) {
                failed++;
                long number = seed;
                kinds.computeIfAbsent(words(lost), words -> new Kind(number, lost)).seeds++;
            }
            progress.done(failed);
        }
        progress.clear();
        if (failed == 0) {
            printNothing(first, last, out);
            return true;
        }
        out.printf(Locale.ROOT, "  %,d of %,d seeds lost data%n", failed, last - first + 1);
        List<Kind> sorted = kinds.values().stream()
                .sorted(Comparator.comparingInt((Kind kind) -> -kind.seeds))
                .toList();
        for (Kind kind : sorted) {
            out.printf(Locale.ROOT, "%n  %,6d  %s%n          %s%n", kind.seeds, kind.violation, again(kind.seed));
        }
        return false;
    }

    /** Returns the key that distinguishes kinds of loss: the message up to the first comma, without numbers. */
    private static String words(Violation lost) {
        String detail = lost.detail();
        int comma = detail.indexOf(',');
        return lost.check() + " "
                + NUMBER.matcher(comma < 0 ? detail : detail.substring(0, comma))
                        .replaceAll("#");
    }

    private static void printNothing(long first, long last, PrintWriter out) {
        out.println("  no data was lost in " + (last - first + 1) * PowerLoss.FAILURES + " power failures");
    }

    private String again(long seed) {
        return "again: " + Launcher.command() + " power-loss " + store + " --seed " + seed;
    }
}
