package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sorts events by time. At equal times, each process alternates between invocations and completions, and the order of
 * different processes is arbitrary. {@link Timeline#retimed} removes that order.
 */
final class SortedEvents implements EventSource {
    private final EventSource source;
    private final Iterator<RawEvent> events;

    private SortedEvents(EventSource source, List<RawEvent> events) {
        this.source = source;
        this.events = events.iterator();
    }

    /** Sorts the events of {@code source}, from which {@code first} has already been read. */
    static EventSource of(EventSource source, RawEvent first) {
        List<RawEvent> events = new ArrayList<>();
        RawEvent event = first;
        do {
            if (event.time == null && Clients.client(event.process) == null) {
                event.time = events.isEmpty() ? null : events.get(events.size() - 1).time;
            } else if (Timestamps.of(event.time) == null || Timestamps.number(event.time) == null) {
                throw source.error(event.position, "cannot sort by time: this event has no " + source.field("time"));
            }
            events.add(event);
            event = new RawEvent();
        } while (source.read(event));
        makeTimesIntegers(events);
        Comparator<RawEvent> byTime = Comparator.comparingLong(SortedEvents::time);
        events.sort(byTime.thenComparing(each -> !isInvocation(each)));
        Map<@Nullable Object, Progress> processes = new HashMap<>();
        for (RawEvent each : events) {
            each.turn = processes
                    .computeIfAbsent(Clients.client(each.process), any -> new Progress())
                    .turn(each);
        }
        events.sort(byTime.thenComparingInt(each -> each.turn));
        return new SortedEvents(source, events);
    }

    private static void makeTimesIntegers(List<RawEvent> events) {
        List<Number> numbers = events.stream()
                .filter(event -> !(event.time instanceof String))
                .flatMap(event -> Stream.ofNullable(Timestamps.number(event.time)))
                .toList();
        boolean hasFractions = numbers.stream().anyMatch(BigDecimal.class::isInstance);
        double largest = numbers.stream()
                .mapToDouble(time -> Math.abs(time.doubleValue()))
                .max()
                .orElse(0);
        List<Number> times = new ArrayList<>();
        for (RawEvent event : events) {
            Number time = Timestamps.number(event.time);
            if (time != null) {
                time = hasFractions && event.time instanceof String
                        ? Timestamps.inUnitOf(time.longValue(), largest)
                        : time;
                times.add(time);
            }
            event.time = time;
        }
        if (hasFractions) {
            ToLongFunction<Number> integers = Timestamps.integers(times.stream(), largest);
            for (RawEvent event : events) {
                if (event.time instanceof Number time) {
                    event.time = integers.applyAsLong(time);
                }
            }
        }
    }

    private static boolean isInvocation(RawEvent event) {
        return "invoke".equals(RawEvent.name(event.type));
    }

    private static long time(RawEvent event) {
        Long time = Timestamps.of(event.time);
        return time == null ? Long.MIN_VALUE : time;
    }

    @Override
    public boolean read(RawEvent event) {
        if (!events.hasNext()) {
            return false;
        }
        event.copyOf(events.next());
        event.index = null; // the index reflects the file's order
        return true;
    }

    @Override
    public EdnException error(long position, String cause) {
        return source.error(position, cause);
    }

    @Override
    public String field(String name) {
        return source.field(name);
    }

    /** Counts the events of one process. */
    private static final class Progress {
        private int invocations;
        private int completions;

        /** Returns 2n for the nth invocation, and 2n + 1 for its completion or for a later informational event. */
        int turn(RawEvent event) {
            if (isInvocation(event)) {
                return 2 * ++invocations;
            }
            completions = Math.min(completions + 1, invocations);
            return 2 * completions + 1;
        }
    }
}
