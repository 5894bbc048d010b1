package dev.ariadne.scenarios.cli.fuzz;

import dev.ariadne.kvstore.cli.CommandLines;
import dev.ariadne.scenarios.embedded.PowerLoss;
import dev.ariadne.sim.check.Violation;
import dev.ariadne.sim.engine.run.FailureKind;
import dev.ariadne.sim.engine.run.ProgressLine;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the seeds in which a store loses data, and prints the losses. */
final class LostSeeds {
    private static final Pattern NUMBER = Pattern.compile("@\\p{XDigit}+|\\d+");

    private final String store;
    private final LongFunction<@Nullable Violation> runs;
    private final ProgressLine progress;

    /** The seeds that lose data in the same way. */
    private record Group(Violation first, List<Long> seeds) {}

    /** @param runs returns the loss for a seed, or null */
    LostSeeds(String store, LongFunction<@Nullable Violation> runs, ProgressLine progress) {
        this.store = store;
        this.runs = runs;
        this.progress = progress;
    }

    /**
     * Runs seeds until one loses data, and prints the loss. Returns true if no seed did.
     *
     * @param keepsGoing whether to run all seeds, and print each kind of loss once, the most frequent first
     */
    boolean run(long first, long last, boolean keepsGoing, PrintWriter out) {
        Map<FailureKind, Group> groups = new LinkedHashMap<>();
        int failed = 0;
        for (long seed = first; seed <= last && (keepsGoing || failed == 0); seed++) {
            Violation lost = runs.apply(seed);
            if (lost != null) {
                failed++;
                groups.computeIfAbsent(
                                new FailureKind(lost.check(), summary(lost)), any -> new Group(lost, new ArrayList<>()))
                        .seeds()
                        .add(seed);
            }
            progress.done(failed);
        }
        progress.clear();
        if (failed == 0) {
            out.println("  no data was lost in " + (last - first + 1) * PowerLoss.FAILURES + " power failures");
        } else if (keepsGoing) {
            out.printf(Locale.ROOT, "  %,d of %,d seeds lost data%n", failed, last - first + 1);
        }
        for (Group group : groups.values().stream()
                .sorted(Comparator.comparingInt(each -> -each.seeds().size()))
                .toList()) {
            String again = "again: " + CommandLines.launcher() + " power-loss " + store + " --seed "
                    + group.seeds().get(0);
            if (keepsGoing) {
                out.printf(
                        Locale.ROOT,
                        "%n  %,6d  %s%n          %s%n",
                        group.seeds().size(),
                        group.first(),
                        again);
            } else {
                out.printf("  %s%n  %s%n", group.first(), again);
            }
        }
        return failed == 0;
    }

    /** Returns the text that distinguishes kinds of loss: the message up to the first comma, without numbers. */
    private static String summary(Violation lost) {
        return NUMBER.matcher(lost.detail().split(",", 2)[0]).replaceAll("#");
    }
}
