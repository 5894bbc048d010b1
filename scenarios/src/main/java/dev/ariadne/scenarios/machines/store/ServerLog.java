package dev.ariadne.scenarios.machines.store;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The lines that the processes of one machine have logged, with their simulated times. */
public final class ServerLog {
    private record Line(long time, String text) {}

    private final List<Line> lines = new ArrayList<>();

    /** @param text begins with the level */
    void add(long time, String text) {
        lines.add(new Line(time, text));
    }

    /** Returns the lines since the given time in which a regular expression is found. */
    public List<String> find(long since, String regex) {
        return lines.stream()
                .filter(line -> line.time >= since)
                .map(Line::text)
                .filter(Pattern.compile(regex).asPredicate())
                .toList();
    }

    /** Returns whether a regular expression is found in a warning or an error since the given time. */
    public boolean hasWarned(long since, String regex) {
        return !find(since, "^(WARN|ERROR).*(" + regex + ")").isEmpty();
    }
}
