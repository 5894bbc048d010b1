package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Renders a few operations as text, with one row per process and events from left to right. Horizontal positions show
 * only the order of events, not their times. Solid lines are the core, and dotted lines are related operations.
 */
final class TextChart {
    private static final int LABEL_CHARS_MAX = 28;
    private static final int WIDTH_MAX = 110;
    private static final int OPERATIONS_MAX = 24;

    private final List<Operation> shown;
    private final List<Operation> core;
    private final Operation failing;

    private final EventColumns columns;

    /** The column at which open operations end. */
    private final int width;

    private TextChart(List<Operation> shown, List<Operation> core, Operation failing) {
        this.shown = shown;
        this.core = core;
        this.failing = failing;
        columns = new EventColumns(
                shown, 1, 2, operation -> label(operation).length() + (EventColumns.hasEnd(operation) ? 3 : 1));
        width = columns.extent + 3;
    }

    /** Returns the chart of {@code core} and {@code others}. Every line ends with a line feed. */
    static String of(List<Operation> core, List<Operation> others, Operation failing) {
        List<Operation> shown = new ArrayList<>(others);
        shown.addAll(core);
        shown.sort(Comparator.comparingInt(operation -> operation.invoked().event()));
        int cut = Math.max(0, shown.size() - OPERATIONS_MAX);
        TextChart chart = new TextChart(shown.subList(cut, shown.size()), core, failing);
        while (chart.width > WIDTH_MAX && cut < shown.size() - 1) {
            cut++;
            chart = new TextChart(shown.subList(cut, shown.size()), core, failing);
        }
        return chart.draw() + (cut == 0 ? "" : "  and " + cut + " earlier\n");
    }

    private static String label(Operation operation) {
        return Labels.shorten(Labels.label(operation), LABEL_CHARS_MAX);
    }

    private String draw() {
        Map<Row, char[]> rows = new TreeMap<>();
        for (Operation operation : shown) {
            char[] row = rows.computeIfAbsent(
                    Row.of(operation, shown), unused -> " ".repeat(width + 2).toCharArray());
            int start = columns.start(operation);
            int end = columns.end(operation, width);
            boolean isCore = core.contains(operation);
            Arrays.fill(row, start, end + 1, isCore ? '-' : '.');
            row[start] = '|';
            row[end] = switch (operation.outcome()) {
                case OK -> '|';
                case FAIL -> 'x';
                case UNKNOWN -> '?';
            };
            if (operation.equals(failing)) {
                row[end + 1] = '!';
            }
            String label = label(operation);
            int at = start + (end - start - label.length() + 1) / 2;
            label.getChars(0, label.length(), row, at);
        }
        int margin =
                rows.keySet().stream().mapToInt(row -> name(row).length()).max().orElse(0);
        StringBuilder out = new StringBuilder();
        for (Map.Entry<Row, char[]> row : rows.entrySet()) {
            line(out, margin, name(row.getKey()), row.getValue());
        }
        line(out, margin, "event", ruler());
        return out.toString();
    }

    private static String name(Row row) {
        return "process " + Labels.clean(row.client());
    }

    /** Returns the axis, with as many event numbers as fit. */
    private char[] ruler() {
        char[] ruler = " ".repeat(width + 12).toCharArray();
        int free = 0;
        for (Map.Entry<Integer, Integer> event : columns.positions.entrySet()) {
            if (event.getValue() >= free) {
                String number = String.valueOf(event.getKey());
                number.getChars(0, number.length(), ruler, event.getValue());
                free = event.getValue() + number.length() + 1;
            }
        }
        return ruler;
    }

    private static void line(StringBuilder out, int margin, String name, char[] row) {
        String line = "  " + name + " ".repeat(margin - name.length()) + " " + new String(row);
        out.append(line.stripTrailing()).append('\n');
    }
}
