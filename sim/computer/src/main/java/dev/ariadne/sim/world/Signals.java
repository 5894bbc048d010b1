package dev.ariadne.sim.world;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Records when a run first reached each situation, code site and log statement, so that a search can continue from there. Recording does
 * not affect the run.
 */
@Internal
public final class Signals {
    /** The maximum number of log statements to record. It bounds the memory use of a run whose log lines all differ. */
    private static final int STATEMENTS_MAX = 2_000;

    private static final int WORDS_MAX = 12;

    private final Map<String, Long> first = new LinkedHashMap<>();
    private int statements;
    private long horizon = Long.MAX_VALUE;

    /** Records that the run has reached the signal with the given name. */
    public void reach(long time, String name) {
        first.putIfAbsent(name, time);
    }

    /** Records the log statement that printed a line. Indented lines, such as stack frames, are ignored. */
    public void logged(long time, String line) {
        if (statements < STATEMENTS_MAX && !line.isEmpty() && !Character.isWhitespace(line.charAt(0))) {
            statements += first.putIfAbsent(statement(line), time) == null ? 1 : 0;
        }
    }

    /** Identifies a log statement by its first words. A word with a digit is probably a time, an id or another value, and is left out. */
    private static String statement(String line) {
        StringBuilder name = new StringBuilder("log");
        int words = 0;
        int begin = 0;
        boolean hasDigit = false;
        for (int i = 0; i <= line.length() && words < WORDS_MAX; i++) {
            if (i < line.length() && line.charAt(i) != ' ') {
                hasDigit |= Character.isDigit(line.charAt(i));
                continue;
            }
            if (i > begin && !hasDigit) {
                name.append(' ').append(line, begin, i);
                words++;
            }
            begin = i + 1;
            hasDigit = false;
        }
        return name.toString();
    }

    /**
     * Discards the signals from the given time on, because a run that continued from such a signal would have no faults. If
     * this method is called several times, the last call applies.
     */
    public void faultsEnd(long time) {
        horizon = time;
    }

    /** Returns the time at which each signal was first reached. */
    public Map<String, Long> firstTimes() {
        Map<String, Long> times = new LinkedHashMap<>(first);
        times.values().removeIf(time -> time >= horizon);
        return times;
    }
}
