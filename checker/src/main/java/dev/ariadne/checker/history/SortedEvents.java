package dev.ariadne.checker.history;

import dev.ariadne.checker.edn.EdnException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sorts events by time. Equal timestamps must not imply an order between processes. Events with the same time are
 * therefore arranged so that operations of different processes overlap as much as possible, while each process still
 * alternates between invocations and completions.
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
            } else if (Timestamps.of(event.time) == null) {
                throw source.error(event.position, "cannot sort by time: this event has no " + source.field("time"));
            }
            events.add(event);
            event = new RawEvent();
        } while (source.read(event));
        List<?> times = events.stream().map(each -> each.time).toList();
        double scale = Timestamps.commonScale(times.stream().anyMatch(Double.class::isInstance), times);
        events.forEach(each -> each.time = Timestamps.of(each.time, scale));
        events.sort(Comparator.comparingLong(SortedEvents::time));
        return new SortedEvents(source, new Ties().resolve(events));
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

    /** Orders events that have the same time. */
    private static final class Ties {
        /** The events of one process that have the timestamp that is being sorted. */
        private static final class Turn {
            final Deque<RawEvent> invocations = new ArrayDeque<>();
            final Deque<RawEvent> completions = new ArrayDeque<>();
            boolean open;

            @Nullable
            RawEvent next(boolean completes) {
                boolean completionIsNext = open ? !completions.isEmpty() : invocations.isEmpty();
                if (completes != completionIsNext) {
                    return null;
                }
                RawEvent next = (completes ? completions : invocations).poll();
                open = next == null ? open : !completes;
                return next;
            }
        }

        private final Map<Object, Turn> turns = new LinkedHashMap<>();
        private final List<RawEvent> ordered = new ArrayList<>();

        List<RawEvent> resolve(List<RawEvent> events) {
            int from = 0;
            for (int to = 1; to <= events.size(); to++) {
                if (to == events.size() || time(events.get(to)) != time(events.get(from))) {
                    group(events.subList(from, to));
                    from = to;
                }
            }
            return ordered;
        }

        private void group(List<RawEvent> events) {
            Map<Object, Turn> active = new LinkedHashMap<>();
            for (RawEvent event : events) {
                Object client = Clients.client(event.process);
                if (client == null) {
                    ordered.add(event);
                } else {
                    Turn turn = turns.computeIfAbsent(client, unused -> new Turn());
                    active.put(client, turn);
                    boolean invokes = Objects.equals(RawEvent.name(event.type), "invoke");
                    (invokes ? turn.invocations : turn.completions).add(event);
                }
            }
            List<Turn> rest = new ArrayList<>(active.values());
            while (!rest.isEmpty()) {
                take(rest, false);
                take(rest, true);
                rest.removeIf(turn -> turn.invocations.isEmpty() && turn.completions.isEmpty());
            }
        }

        private void take(List<Turn> rest, boolean completes) {
            for (Turn turn : rest) {
                RawEvent next = turn.next(completes);
                if (next != null) {
                    ordered.add(next);
                }
            }
        }
    }
}
