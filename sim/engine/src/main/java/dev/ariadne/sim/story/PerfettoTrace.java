package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.story.TimelineEntry.ActivityKey;
import dev.ariadne.sim.story.TimelineEntry.EntryKey;
import dev.ariadne.sim.story.TimelineEntry.OfEvent;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Converts a run to Chrome's trace event format, which Perfetto reads. A machine is a process, with a track for its state and one for each
 * thread. Faults are slices of an extra process, and messages are flows.
 */
public final class PerfettoTrace {
    /** The subject of the faults and of other entries that belong to no machine. */
    private static final long SIMULATION = 0;

    private static final int NAME_MAX = 120;

    /** The state that each kind of event begins. */
    private static final ImmutableMap<EventKind, String> STATES = ImmutableMap.of(
            EventKind.START, "up",
            EventKind.RESUME, "up",
            EventKind.PAUSE, "paused",
            EventKind.CRASH, "down",
            EventKind.FAIL, "down",
            EventKind.BOOT_FAIL, "down",
            EventKind.HALT, "ended");

    private final Chronicle chronicle;
    private final List<TimelineEntry> entries;
    private final long endNanos;
    private final UnaryOperator<String> masker = Secrets.masker();
    private final List<String> events = new ArrayList<>();

    /** The IDs of the processes and threads. They come from one sequence, as on Linux. */
    private final Map<Track, Integer> ids = new LinkedHashMap<>();

    /** @param name empty for the process itself */
    private record Track(long subject, String name) {}

    private PerfettoTrace(Chronicle chronicle, Timeline timeline) {
        this.chronicle = chronicle;
        entries = timeline.entries().stream()
                .sorted(Comparator.comparingLong(TimelineEntry::time))
                .toList();
        endNanos = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).time();
    }

    /**
     * Returns the JSON of a run, with the same entries as its page.
     *
     * @param title describes the violation
     */
    public static String of(Chronicle chronicle, List<Activity> reported, String title) {
        PerfettoTrace trace = new PerfettoTrace(chronicle, Timeline.of(chronicle, reported, title, null));
        trace.addFaults();
        trace.addStates();
        trace.addEntries();
        return "{\"displayTimeUnit\":\"ns\",\"traceEvents\":[\n" + String.join(",\n", trace.events) + "\n]}\n";
    }

    /** The slices of a track must nest, so overlapping faults get separate tracks. */
    private void addFaults() {
        List<Long> trackEnds = new ArrayList<>();
        for (FaultSpan span : FaultSpan.allOf(chronicle)) {
            long start = span.event().time();
            int track = 0;
            while (track < trackEnds.size() && trackEnds.get(track) >= start) {
                track++;
            }
            if (track == trackEnds.size()) {
                trackEnds.add(0L);
            }
            trackEnds.set(track, span.endNanos());
            String name = ProgramTimeline.describeFault(span.event(), chronicle);
            long end = Math.max(start, Math.min(span.endNanos(), endNanos));
            add(slice(new Track(SIMULATION, "faults " + (track + 1)), "fault", name, start, end));
        }
    }

    private void addStates() {
        Map<Long, Event> current = new LinkedHashMap<>();
        for (TimelineEntry entry : entries) {
            Event before = entry instanceof OfEvent shown
                            && STATES.containsKey(shown.event().type())
                    ? current.put(shown.subject(), shown.event())
                    : null;
            if (before != null) {
                addState(before, entry.time());
            }
        }
        current.values().forEach(last -> addState(last, endNanos));
    }

    private void addState(Event first, long end) {
        add(slice(
                new Track(first.subject(), "(state)"),
                "state",
                STATES.getOrDefault(first.type(), ""),
                first.time(),
                end));
    }

    private void addEntries() {
        // A flow has one end, so it leads to the first read of a message that is read in parts.
        Map<EntryKey, EntryKey> arrivals = new LinkedHashMap<>();
        Map<EntryKey, TimelineEntry> sends = new LinkedHashMap<>();
        for (TimelineEntry entry : entries) {
            TimelineEntry send = entry.isArrival() ? sends.get(entry.cause()) : null;
            if (send != null && send.subject() == entry.subject() && send.object() == entry.object()) {
                arrivals.putIfAbsent(send.key(), entry.key());
            } else if (entry.isSend()) {
                sends.put(entry.key(), entry);
            }
        }
        for (TimelineEntry entry : entries) {
            if (entry.isEvent(EventKind.NEMESIS)) {
                continue;
            }
            long subject = entry.isArrival() ? entry.object() : entry.subject();
            String thread = entry.origin().thread();
            Track track = new Track(subject, thread.isEmpty() ? "(events)" : thread);
            String name = Abbreviation.middle(entry.text(), NAME_MAX);
            Map<String, Object> slice = slice(track, entry.style(), name, entry.time(), entry.time());
            Map<String, String> arguments = new LinkedHashMap<>();
            if (!name.equals(entry.text())) {
                arguments.put("text", entry.text());
            }
            String source = entry.source();
            if (!source.isEmpty()) {
                arguments.put("source", source);
            }
            slice.put("args", arguments);
            EntryKey cause = entry.cause();
            if (arrivals.containsKey(entry.key())) {
                slice.putAll(ImmutableMap.of("bind_id", flowId(entry.key()), "flow_out", true));
            } else if (cause != null && entry.key().equals(arrivals.get(cause))) {
                slice.putAll(ImmutableMap.of("bind_id", flowId(cause), "flow_in", true));
            }
            add(slice);
        }
    }

    /** The flows of events and of activities share one range of IDs, so they count from its opposite ends. */
    private static String flowId(EntryKey key) {
        return "0x" + Integer.toHexString(key instanceof ActivityKey ? -key.number() : key.number());
    }

    private Map<String, Object> slice(Track track, String category, String name, long startNanos, long stopNanos) {
        Map<String, Object> slice = new LinkedHashMap<>();
        slice.put("ph", "X");
        slice.put("pid", id(new Track(track.subject, "")));
        slice.put("tid", id(track));
        slice.put("ts", micros(startNanos));
        slice.put("dur", micros(stopNanos - startNanos));
        slice.put("cat", category);
        slice.put("name", name);
        return slice;
    }

    /** Returns the ID of a process or thread, and declares its name when it is first used. */
    private int id(Track track) {
        Integer known = ids.get(track);
        if (known != null) {
            return known;
        }
        int id = ids.size() + 1;
        ids.put(track, id);
        boolean isProcess = track.name.isEmpty();
        String machine = track.subject == SIMULATION ? "simulation" : chronicle.nameOf(track.subject);
        add(ImmutableMap.of(
                "ph",
                "M",
                "pid",
                id(new Track(track.subject, "")),
                "tid",
                id,
                "name",
                isProcess ? "process_name" : "thread_name",
                "args",
                ImmutableMap.of("name", isProcess ? machine : track.name)));
        return id;
    }

    private static BigDecimal micros(long nanos) {
        return nanos == 0 ? BigDecimal.ZERO : BigDecimal.valueOf(nanos, 3);
    }

    private void add(Map<String, Object> event) {
        events.add(JsonText.masked(event, masker));
    }
}
