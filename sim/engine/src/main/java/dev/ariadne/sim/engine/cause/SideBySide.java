package dev.ariadne.sim.engine.cause;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.text.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The steps of two concurrent actors, such as two transactions, in the order in which they happened.
 *
 * @param left the heading of the left column
 * @param right the heading of the right column
 */
public record SideBySide(String left, String right, List<Step> steps) {
    /** Precedes the text of a marked step. */
    public static final String MARK = "CONFLICT";

    private static final int COLUMN_WIDTH = 46;

    /**
     * One row of the table.
     *
     * @param time nanoseconds of simulated time
     * @param source the source line, or an empty string
     * @param isMarked whether the step is one of two that conflict
     */
    public record Step(long time, boolean isLeft, String text, String source, boolean isMarked) {
        public Step(long time, boolean isLeft, String text, String source) {
            this(time, isLeft, text, source, /* isMarked= */ false);
        }

        public String timeText() {
            return String.format(Locale.ROOT, "%d.%06d s", time / 1_000_000_000, time / 1_000 % 1_000_000);
        }
    }

    public SideBySide {
        steps = List.copyOf(steps);
    }

    /** Renders the table as plain text. */
    public List<String> lines() {
        int timeWidth =
                steps.stream().mapToInt(step -> step.timeText().length()).max().orElse(1);
        String format = "%" + timeWidth + "s | %-" + COLUMN_WIDTH + "s | %s";
        List<String> lines = new ArrayList<>();
        List<String> leftHeading = wrap(left, COLUMN_WIDTH);
        List<String> rightHeading = wrap(right, COLUMN_WIDTH);
        for (int i = 0; i < Math.max(leftHeading.size(), rightHeading.size()); i++) {
            lines.add(format.formatted("", Iterables.get(leftHeading, i, ""), Iterables.get(rightHeading, i, "")));
        }
        String rule = "-".repeat(COLUMN_WIDTH);
        lines.add("-".repeat(timeWidth) + "-+-" + rule + "-+-" + rule);
        for (Step step : steps) {
            List<String> cell = new ArrayList<>(step.isMarked() ? List.of(MARK) : List.of());
            step.text().lines().forEach(line -> cell.addAll(wrap(line, COLUMN_WIDTH)));
            if (!step.source().isEmpty()) {
                wrap("at " + step.source(), COLUMN_WIDTH - 2).forEach(line -> cell.add("  " + line));
            }
            for (int i = 0; i < cell.size(); i++) {
                String time = i == 0 ? step.timeText() : "";
                lines.add(format.formatted(time, step.isLeft() ? cell.get(i) : "", step.isLeft() ? "" : cell.get(i)));
            }
        }
        return lines.stream().map(String::stripTrailing).toList();
    }

    /** Wraps at spaces, and splits a word that is wider than the column, such as a generated list of column names. */
    private static List<String> wrap(String text, int width) {
        return Lines.wrap(text, width, 0);
    }
}
