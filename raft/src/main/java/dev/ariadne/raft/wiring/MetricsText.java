package dev.ariadne.raft.wiring;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Writes metrics in the Prometheus text format, so that the users of this library need no Prometheus client. Names,
 * descriptions and labels must not need escaping.
 */
public final class MetricsText {
    private final StringBuilder text = new StringBuilder();

    public void gauge(String name, String help, long value) {
        describe(name, "gauge", help);
        line(name, (double) value);
    }

    public void gauges(String name, String help, String label, Map<String, Long> values) {
        labelled(name, "gauge", help, label, values);
    }

    public void counter(String name, String help, long value) {
        describe(name + "_total", "counter", help);
        line(name + "_total", (double) value);
    }

    void counters(String name, String help, String label, Map<String, Long> values) {
        labelled(name + "_total", "counter", help, label, values);
    }

    /** Writes a histogram that has one count for each upper bound, and a last count for larger values. */
    void histogram(String name, String help, List<Double> bounds, AtomicLongArray counts, double sum) {
        describe(name, "histogram", help);
        long total = 0;
        for (int i = 0; i <= bounds.size(); i++) {
            total += counts.get(i);
            line(name + "_bucket{le=\"" + (i < bounds.size() ? bounds.get(i).toString() : "+Inf") + "\"}", total);
        }
        line(name + "_count", total);
        line(name + "_sum", sum);
    }

    private void labelled(String name, String type, String help, String label, Map<String, Long> values) {
        if (!values.isEmpty()) {
            describe(name, type, help);
            values.forEach((key, value) -> line(name + "{" + label + "=\"" + key + "\"}", value.doubleValue()));
        }
    }

    private void describe(String name, String type, String help) {
        line("# HELP " + name, help);
        line("# TYPE " + name, type);
    }

    private void line(String name, Object value) {
        text.append(name).append(' ').append(value).append('\n');
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
