package dev.ariadne.sim.harness;

import dev.ariadne.sim.harness.DivergenceFinder.Runner;
import dev.ariadne.sim.harness.Excerpt.Line;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Formats the result of a {@link DivergenceFinder} in full detail, including the simulator's own stack frames. */
@Internal
public final class Parting {
    private static final int ATTEMPTS = 12;
    private static final int CONTEXT_SHOWN = 10;

    private final List<String> text = new ArrayList<>();

    private Parting() {}

    /**
     * Describes where two runs begin to differ: their last common records, the next record of each, and the calls that led to it.
     *
     * @param guess the result of {@link Fingerprint#firstRecordOfDifference}
     * @return the lines of the description, or null if the runs no longer differ
     */
    public static @Nullable List<String> find(long seed, long guess, Runner left, Runner right) throws IOException {
        DivergenceFinder finder = new DivergenceFinder(left, right);
        Divergence records = finder.inRecords(guess, ATTEMPTS);
        if (records == null) {
            return null;
        }
        Line different = records.either();
        if (different == null) {
            return List.of("seed " + seed + ": the records are the same, but the verdicts differ");
        }
        Parting parting = new Parting();
        parting.add("seed " + seed + ": the last records that both runs share", records);
        Divergence details = finder.inDetails(different.record());
        Line earlier = details == null ? null : details.first();
        if (details != null && earlier != null && earlier.record() < different.record()) {
            parting.text.add("");
            parting.add(
                    "the runs diverge earlier, in a step without a record; the last steps that both share", details);
        }
        return parting.text;
    }

    private void add(String heading, Divergence divergence) {
        text.add(heading);
        List<Line> common = divergence.common();
        common.stream().skip(Math.max(0, common.size() - CONTEXT_SHOWN)).forEach(this::add);
        Line first = divergence.first();
        add("the first run", first, List.of());
        add("the second run", divergence.second(), first == null ? List.of() : first.stack());
    }

    private void add(String run, @Nullable Line line, List<String> otherStack) {
        if (line == null) {
            text.add(run + " ends here");
            return;
        }
        text.add("then " + run);
        add(line);
        if (line.stack().equals(otherStack)) {
            text.add("      recorded by the same calls");
        } else {
            line.stack().forEach(frame -> text.add("      at " + frame));
        }
    }

    private void add(Line line) {
        text.add(String.format(Locale.ROOT, "  %,9d  %s", line.record(), line.text()));
    }
}
