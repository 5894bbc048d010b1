package dev.ariadne.checker.transaction.report;

import dev.ariadne.checker.transaction.model.Reason;
import java.util.List;
import java.util.Locale;

/** Renders a cycle as SVG, with the transactions on a circle and an arrow from each to the next. */
final class CycleDrawing {
    private static final int NAMED_MAX = 12;
    private static final double CENTRE = 160;
    private static final double RADIUS = 112;
    private static final double NODE = 22;

    private final List<Reason> reasons;
    private final StringBuilder out = new StringBuilder();

    private CycleDrawing(List<Reason> reasons) {
        this.reasons = reasons;
    }

    /** Returns an SVG element. A long cycle is drawn without labels. */
    static String svg(List<Reason> reasons) {
        return new CycleDrawing(reasons).draw();
    }

    private String draw() {
        out.append("<svg viewBox=\"0 0 320 320\" role=\"img\" aria-label=\"The cycle\"><defs>");
        List.of("ww", "wr", "rw", "process", "realtime")
                .forEach(kind -> add(
                        "<marker id=\"%1$s\" viewBox=\"0 0 8 8\" refX=\"7\" refY=\"4\" markerWidth=\"6\""
                                + " markerHeight=\"6\" orient=\"auto\"><path class=\"%1$s\""
                                + " style=\"stroke-dasharray:none\" d=\"M1 1L7 4L1 7\"/></marker>",
                        kind));
        out.append("</defs>");
        int size = reasons.size();
        for (int i = 0; i < size; i++) {
            arrow(angle(i), angle(i + 1), reasons.get(i).kind().title());
        }
        for (int i = 0; i < size; i++) {
            double node = size > NAMED_MAX ? NODE / 2 : NODE;
            add(
                    "<circle class=\"node\" cx=\"%.1f\" cy=\"%.1f\" r=\"%.1f\"/>",
                    x(angle(i), RADIUS), y(angle(i), RADIUS), node);
            if (size <= NAMED_MAX) {
                add(
                        "<text x=\"%.1f\" y=\"%.1f\">%s</text>",
                        x(angle(i), RADIUS), y(angle(i), RADIUS), TransactionText.name(i));
            }
        }
        return out.append("</svg>").toString();
    }

    private void add(String format, Object... arguments) {
        out.append(String.format(Locale.ROOT, format, arguments));
    }

    private double angle(int index) {
        return 2 * Math.PI * index / reasons.size() - Math.PI / 2;
    }

    private static double x(double angle, double radius) {
        return CENTRE + radius * Math.cos(angle);
    }

    private static double y(double angle, double radius) {
        return CENTRE + radius * Math.sin(angle);
    }

    /** Draws an arc from the edge of one node to the edge of the next. */
    private void arrow(double from, double to, String kind) {
        double gap = (reasons.size() > NAMED_MAX ? NODE / 2 : NODE) / RADIUS * 1.12;
        double begin = from + gap;
        double end = to - gap;
        int large = end - begin > Math.PI ? 1 : 0;
        add(
                "<path class=\"%s\" marker-end=\"url(#%s)\" d=\"M%.1f %.1fA%.0f %.0f 0 %d 1 %.1f %.1f\"/>",
                kind, kind, x(begin, RADIUS), y(begin, RADIUS), RADIUS, RADIUS, large, x(end, RADIUS), y(end, RADIUS));
        if (reasons.size() <= NAMED_MAX) {
            double middle = (from + to) / 2;
            double width = 8.0 * kind.length() + 6;
            add(
                    "<rect class=\"plate\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"18\"/>",
                    x(middle, RADIUS) - width / 2, y(middle, RADIUS) - 9, width);
            add("<text class=\"%s\" x=\"%.1f\" y=\"%.1f\">%s</text>", kind, x(middle, RADIUS), y(middle, RADIUS), kind);
        }
    }
}
