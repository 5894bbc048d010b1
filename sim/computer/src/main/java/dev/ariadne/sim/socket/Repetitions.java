package dev.ariadne.sim.socket;

import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds the requests that a process repeats without a pause, regardless of the threads that send them.
 *
 * <p>A <i>series</i> consists of equal exchanges within one second, each of which begins after the previous one has ended. Concurrent requests
 * therefore belong to different series. Independent requests can follow each other closely too, for example if they wait for the same connection. Such
 * a request has a reason of its own: a timer has just expired, or the process completes an operation, an incoming request, a task, a thread or a different
 * exchange for it. A series counts only if it has far more attempts than reasons.
 *
 * <p>The hooks must be disabled while exchanges are added.
 */
public final class Repetitions {
    /** A retry with a pause of 10 ms stays below this number. */
    public static final int STORM = 101;

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Independent requests have about one reason each. A higher value lets the unrelated work of a busy process hide a storm. */
    private static final int ATTEMPTS_PER_REASON = 10;

    /** Bounds the cost of a request. An exchange that recurs only after this many different ones is a part of useful work. */
    private static final int KINDS_MAX = 32;

    private static final int STORMS_MAX = 10;

    /** The kinds of the latest exchanges, with the most recent kind last. */
    private final List<Kind> kinds = new ArrayList<>();

    private final Map<String, Storm> storms = new LinkedHashMap<>();
    private long kindsSeen;
    private long seriesSeen;
    private int peak;

    /**
     * The longest series for one target.
     *
     * @param target the peer, and the method and the path of an HTTP request
     * @param stack the stack of the request that has first reached {@link #STORM}
     */
    public record Storm(String target, int attempts, List<StackTraceElement> stack) {}

    private static final class Kind {
        private final Exchange example;

        /** The open series in two orders. There is one series for each concurrent request. */
        private final TreeMap<Position, Series> byStart = new TreeMap<>();

        private final TreeMap<Position, Series> byEnd = new TreeMap<>();

        Kind(Exchange example) {
            this.example = example;
        }

        void open(Series series) {
            byStart.put(series.at(series.start), series);
            byEnd.put(series.at(series.end), series);
        }

        void close(Series series) {
            byStart.remove(series.at(series.start));
            byEnd.remove(series.at(series.end));
        }

        /** Closes and returns the series that has ended last before the given time, unless it has lasted for a whole interval. */
        @Nullable
        Series takeLatestBefore(long nanos) {
            while (!byStart.isEmpty() && nanos - byStart.firstKey().nanos >= INTERVAL_NANOS) {
                close(byStart.firstEntry().getValue());
            }
            Map.Entry<Position, Series> latest = byEnd.floorEntry(new Position(nanos, 0));
            if (latest == null) {
                return null;
            }
            close(latest.getValue());
            return latest.getValue();
        }
    }

    /** Orders series by a time. Among equal times, the oldest series comes last. */
    private record Position(long nanos, long number) implements Comparable<Position> {
        @Override
        public int compareTo(Position other) {
            return nanos != other.nanos ? Long.compare(nanos, other.nanos) : Long.compare(other.number, number);
        }
    }

    private final class Series {
        private final long number = ++seriesSeen;
        private final Exchange.Moment start;
        private final long kindsAtStart = kindsSeen;
        private Exchange.Moment end;
        private int attempts = 1;
        private int pauses;
        private long highestBacklog;

        Series(Exchange first) {
            start = first.start;
            end = first.end();
            highestBacklog = end.work().backlog();
        }

        Position at(Exchange.Moment moment) {
            return new Position(moment.nanos(), number);
        }

        /** A request that follows the completion of some work belongs to the next piece of work. */
        boolean canContinueWith(Exchange next) {
            return end.nanos() <= next.start.nanos()
                    && end.work().completions() == next.start.work().completions();
        }

        void add(Exchange next) {
            attempts++;
            pauses += next.start.work().timers() > end.work().timers() ? 1 : 0;
            end = next.end();
            highestBacklog = Math.max(highestBacklog, end.work().backlog());
        }

        long reasons() {
            long completions = end.work().completions() - start.work().completions();
            long finishedTasks = highestBacklog - end.work().backlog();
            return pauses + Math.max(completions, finishedTasks) + (kindsSeen - kindsAtStart);
        }
    }

    void add(Exchange exchange, Supplier<String> peer) {
        Kind kind = kindOf(exchange);

        Series series = kind.takeLatestBefore(exchange.start.nanos());
        if (series == null || !series.canContinueWith(exchange)) {
            series = new Series(exchange);
        } else {
            series.add(exchange);
        }
        kind.open(series);
        if (series.attempts > ATTEMPTS_PER_REASON * series.reasons()) {
            peak = Math.max(peak, series.attempts);
            // A correct program that works through a backlog gets equal responses too, but they are not errors.
            if (series.attempts >= STORM && exchange.reportsOutage()) {
                recordStorm((peer.get() + " " + exchange.route()).strip(), series.attempts);
            }
        }
    }

    private Kind kindOf(Exchange exchange) {
        for (int i = kinds.size() - 1; i >= 0; i--) {
            if (exchange.repeats(kinds.get(i).example)) {
                Kind known = kinds.remove(i);
                kinds.add(known);
                return known;
            }
        }
        if (kinds.size() == KINDS_MAX) {
            kinds.remove(0);
        }
        kindsSeen++;
        Kind kind = new Kind(exchange);
        kinds.add(kind);
        return kind;
    }

    private void recordStorm(String target, int attempts) {
        Storm known = storms.get(target);
        if (known != null) {
            storms.put(target, new Storm(target, Math.max(attempts, known.attempts), known.stack));
        } else if (storms.size() < STORMS_MAX) {
            storms.put(target, new Storm(target, attempts, List.of(Stacks.ofCurrentThread())));
        }
    }

    /** Returns the storms of the process. Without a storm, the result has only the length of the longest series. */
    public List<Storm> longest() {
        return storms.isEmpty() ? List.of(new Storm("", peak, List.of())) : List.copyOf(storms.values());
    }
}
