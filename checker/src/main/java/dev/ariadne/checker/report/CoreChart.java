package dev.ariadne.checker.report;

import static dev.ariadne.checker.report.EventColumns.hasEnd;

import dev.ariadne.checker.history.Moment;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Renders a few operations as SVG, with one row per process and events from left to right. The core is highlighted. */
final class CoreChart {
    private static final int LEFT = 96;
    private static final int TOP = 26;
    private static final int ROW = 58;
    private static final int BAR = 32;
    private static final int EVENT_GAP = 30;
    private static final int EVENT_GAP_MAX = 190;
    private static final int EVENT_GAP_STEP = 10;
    private static final int WIDTH_MIN = 1080;
    private static final int TAIL = 56;

    /** The maximum number of operations shown. The latest ones are kept. */
    static final int OPERATIONS_MAX = 40;

    /** The largest core that gets arrows. More arrows would obscure the chart. */
    private static final int ARROWS_CORE_MAX = 10;

    /** The margin of a standalone chart. */
    private static final int MARGIN = 14;

    /** A page shrinks the chart to its width, and scrolls it if the text would become smaller than this. */
    private static final double SCALE_MIN = 0.55;

    private static final double CHAR = 7.9;
    private static final double AXIS_CHAR = 6.4;
    private static final int LABEL_CHARS_MAX = 34;

    private final List<Operation> shown = new ArrayList<>();
    private final List<Operation> core;
    private final @Nullable Operation failing;
    private final EventColumns columns;
    private final Map<Row, Integer> rows = new TreeMap<>();
    private final StringBuilder out = new StringBuilder();
    private final int width;

    private CoreChart(List<Operation> core, List<Operation> others, @Nullable Operation failing) {
        this.core = core;
        this.failing = failing;
        shown.addAll(others);
        shown.addAll(core);
        shown.sort(Comparator.comparingInt(operation -> operation.invoked().event()));
        shown.subList(0, Math.max(0, shown.size() - OPERATIONS_MAX)).clear();
        shown.stream()
                .map(operation -> Row.of(operation, shown))
                .sorted()
                .forEach(row -> rows.putIfAbsent(row, rows.size()));
        columns = layOut(shown);
        width = columns.extent + TAIL;
    }

    /** Returns the chart. A standalone chart includes its own style sheet. */
    static String of(List<Operation> core, List<Operation> others, @Nullable Operation failing, boolean standalone) {
        CoreChart chart = new CoreChart(core, others, failing);
        chart.draw(standalone);
        return chart.out.toString();
    }

    /** Returns the chart as an HTML list for a narrow window. Each operation has its label above its interval. */
    static String narrow(List<Operation> core, List<Operation> others, Operation failing) {
        CoreChart chart = new CoreChart(core, others, failing);
        List<Integer> events = List.copyOf(chart.columns.positions.keySet());
        int last = events.size() - (chart.shown.stream().allMatch(EventColumns::hasEnd) ? 1 : 0);
        chart.add("<ol class=\"intervals\">");
        for (Operation operation : chart.shown) {
            Moment completed = operation.completed();
            int from = events.indexOf(operation.invoked().event());
            int to = completed != null && hasEnd(operation) ? events.indexOf(completed.event()) : last;
            chart.add(
                    "<li><b>%s</b><small>%s</small><i class=\"%s\" style=\"margin-left:%.1f%%;width:%.1f%%\"></i></li>",
                    Markup.escape(Labels.subject(operation).replace("->", "→")),
                    Markup.escape(interval(operation)),
                    operation.equals(failing) ? "l-failing" : core.contains(operation) ? "l-core" : "l-other",
                    100.0 * from / last,
                    100.0 * (to - from) / last);
        }
        chart.add("</ol>");
        return chart.out.toString();
    }

    /** Widens the gap between events until the chart fills the page. */
    private static EventColumns layOut(List<Operation> shown) {
        for (int gap = EVENT_GAP; ; gap += EVENT_GAP_STEP) {
            EventColumns columns = new EventColumns(shown, LEFT + 8, gap, CoreChart::labelWidth);
            if (columns.extent + TAIL >= WIDTH_MIN || gap >= EVENT_GAP_MAX) {
                return columns;
            }
        }
    }

    private int end(Operation operation) {
        return columns.end(operation, width - 14);
    }

    private int middle(Operation operation) {
        return TOP + Objects.requireNonNull(rows.get(Row.of(operation, shown))) * ROW + ROW / 2;
    }

    private static String label(Operation operation) {
        return Labels.shorten(Labels.label(operation), LABEL_CHARS_MAX).replace("->", "→");
    }

    private static int labelWidth(Operation operation) {
        return (int) (label(operation).length() * CHAR) + 26;
    }

    private void draw(boolean standalone) {
        int bottom = TOP + rows.size() * ROW;
        int height = bottom + 34;
        int margin = standalone ? MARGIN : 0;
        add(
                "<svg class=\"chart\" xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"%d %d %d %d\" width=\"%d\""
                        + " height=\"%d\" style=\"min-width:%dpx\" role=\"img\" aria-label=\"The operations of the core over time\">",
                -margin,
                -margin,
                width + 2 * margin,
                height + 2 * margin,
                width + 2 * margin,
                height + 2 * margin,
                (int) (width * SCALE_MIN));
        if (standalone) {
            add("<style>%s</style>", Markup.resource("chart.css"));
            add("<rect class=\"c-ground\" x=\"%d\" y=\"%d\" width=\"100%%\" height=\"100%%\"/>", -margin, -margin);
        }
        rows.forEach((name, row) -> {
            int y = TOP + row * ROW;
            add("<line class=\"c-row\" x1=\"0\" x2=\"%d\" y1=\"%d\" y2=\"%d\"/>", width, y, y);
            add(
                    "<text class=\"c-process\" x=\"2\" y=\"%d\">process %s</text>",
                    y + ROW / 2 + 4, Markup.escape(Labels.clean(name.client())));
        });
        add("<line class=\"c-row\" x1=\"0\" x2=\"%d\" y1=\"%d\" y2=\"%d\"/>", width, bottom, bottom);
        columns.positions.forEach((event, x) ->
                add("<line class=\"c-event\" x1=\"%d\" x2=\"%d\" y1=\"%d\" y2=\"%d\"/>", x, x, TOP, bottom));
        add("<text class=\"c-axis\" x=\"2\" y=\"%d\">event</text>", bottom + 20);
        int free = 0;
        for (Map.Entry<Integer, Integer> event : columns.positions.entrySet()) {
            int x = event.getValue();
            if (x >= free) {
                add("<text class=\"c-axis c-mid\" x=\"%d\" y=\"%d\">%d</text>", x, bottom + 20, event.getKey());
                free = x + 10 + (int) (String.valueOf(event.getKey()).length() * AXIS_CHAR);
            }
        }
        if (failing != null) {
            int x = end(failing);
            add("<line class=\"c-limit\" x1=\"%d\" x2=\"%d\" y1=\"%d\" y2=\"%d\"/>", x, x, TOP - 8, bottom + 4);
            boolean left = x > 250;
            add(
                    "<text class=\"c-limit-label%s\" x=\"%d\" y=\"%d\">no valid order from here</text>",
                    left ? " c-end" : "", left ? x + 4 : x - 4, TOP - 13);
        }
        if (core.size() <= ARROWS_CORE_MAX) {
            order();
        }
        shown.forEach(this::bar);
        add("</svg>");
    }

    private void bar(Operation operation) {
        int x = columns.start(operation);
        int y = middle(operation) - BAR / 2;
        int length = Math.max(end(operation) - x, 6);
        String kind = core.contains(operation) ? "c-core" : "c-other";
        if (operation.equals(failing)) {
            kind = "c-core c-failing";
        }
        if (operation.outcome() == Outcome.FAIL) {
            kind += " c-failed";
        }
        add(
                "<g class=\"%s\"><title>%s</title>",
                kind, Markup.escape(Labels.subject(operation) + "\n" + interval(operation)));
        if (hasEnd(operation)) {
            add("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"6\"/>", x, y, length, BAR);
        } else {
            add(
                    "<path d=\"M%d %dH%da6 6 0 0 0 -6 6v%da6 6 0 0 0 6 6H%d\"/>",
                    x + length, y, x + 6, BAR - 12, x + length);
        }
        int textX = hasEnd(operation) ? x + length / 2 : x + 12;
        add(
                "<text class=\"c-label%s\" x=\"%d\" y=\"%d\">%s</text>",
                hasEnd(operation) ? " c-mid" : "", textX, y + BAR / 2 + 5, Markup.escape(label(operation)));
        if (operation.outcome() == Outcome.FAIL) {
            add("<text class=\"c-mark c-mid\" x=\"%d\" y=\"%d\">failed</text>", textX, y + BAR + 11);
        } else if (!hasEnd(operation)) {
            add("<text class=\"c-mark\" x=\"%d\" y=\"%d\">outcome unknown</text>", textX, y + BAR + 11);
        }
        add("</g>");
    }

    /**
     * Draws the real-time order as arrows, from the completion of each core operation to the operations that directly
     * follow it.
     */
    private void order() {
        for (Operation before : core) {
            core.stream()
                    .filter(after -> before.deadline() < after.invoked().event())
                    .filter(after -> core.stream()
                            .noneMatch(between -> before.deadline()
                                            < between.invoked().event()
                                    && between.deadline() < after.invoked().event()))
                    .forEach(after -> arrow(before, after));
        }
    }

    private void arrow(Operation before, Operation after) {
        int fromX = end(before);
        int fromY = middle(before);
        int toX = columns.start(after);
        int toY = middle(after);
        if (fromY == toY) {
            add("<path class=\"c-arrow\" d=\"M%d %dH%d\"/>", fromX + 2, fromY, toX - 8);
        } else {
            int middleX = (fromX + toX) / 2;
            add(
                    "<path class=\"c-arrow\" d=\"M%d %dC%d %d %d %d %d %d\"/>",
                    fromX + 2, fromY, middleX + 12, fromY, middleX - 12, toY, toX - 8, toY);
        }
        add("<path class=\"c-head\" d=\"M%d %dl-7 -4v8z\"/>", toX - 2, toY);
    }

    private static String interval(Operation operation) {
        Moment completed = operation.completed();
        String ended = completed == null ? "never completed" : "completed at event " + completed.event();
        return "invoked at event "
                + operation.invoked().event() + ", " + ended
                + (operation.ok() ? "" : operation.outcome() == Outcome.FAIL ? " as failed" : ", outcome unknown");
    }

    /** Appends a line, independently of the locale. Text arguments must already be escaped. */
    private void add(String format, Object... arguments) {
        out.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }
}
