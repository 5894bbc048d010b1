package dev.ariadne.sim.socket;

import dev.ariadne.sim.thread.Stacks;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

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
        private final List<Series> series = new ArrayList<>();

        Kind(Exchange example) {
            this.example = example;
        }
    }

    private final class Series {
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

        List<Series> open = kind.series;
        open.removeIf(series -> exchange.start.nanos() - series.start.nanos() >= INTERVAL_NANOS);
        Series series = open.stream()
                .filter(each -> each.end.nanos() <= exchange.start.nanos())
                .max(Comparator.comparingLong(each -> each.end.nanos()))
                .orElse(null);
        if (series == null || !series.canContinueWith(exchange)) {
            open.remove(series);
            series = new Series(exchange);
            open.add(series);
        } else {
            series.add(exchange);
        }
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
