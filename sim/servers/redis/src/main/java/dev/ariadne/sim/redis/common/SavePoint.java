package dev.ariadne.sim.redis.common;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A condition of the directive {@code save}: the server takes a snapshot when this much time has passed and this many writes have happened. */
public record SavePoint(long seconds, long changes) {
    static final List<SavePoint> DEFAULTS = parse("3600 1 300 100 60 10000").orElseThrow();

    /** Returns the save points in a value of the directive, or nothing if the value is malformed. */
    static Optional<List<SavePoint>> parse(String value) {
        String text = value.replaceAll("[\"']", "").strip();
        if (!text.matches("(\\d{1,9}\\s+\\d{1,9}(\\s+|$))*")) {
            return Optional.empty();
        }
        String[] numbers = text.split("\\s+", -1);
        List<SavePoint> points = new ArrayList<>();
        for (int i = 1; i < numbers.length; i += 2) {
            points.add(new SavePoint(Long.parseLong(numbers[i - 1]), Long.parseLong(numbers[i])));
        }
        return Optional.of(List.copyOf(points));
    }
}
