package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.story.Timeline.Entry;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts a run to Chrome's trace event format, which Perfetto reads. A machine is a process, with a track for its state and one for each
 * thread. Faults are slices of an extra process, and messages are flows.
 */
public final class PerfettoTrace {
    /** The subject of the faults and of other entries that belong to no machine. */
    private static final long SIMULATION = 0;

    private static final int NAME_MAX = 120;

    /** The state that each kind of entry begins. */
    private static final ImmutableMap<String, String> STATES = ImmutableMap.of(
            "start", "up",
            "resume", "up",
            "pause", "paused",
            "crash", "down",
            "fail", "down",
            "boot-fail", "down",
            "halt", "ended");

    private final Chronicle chronicle;
    private final List<Entry> entries;
    private final long endNanos;
    private final List<String> events = new ArrayList<>();

    /** The IDs of the processes and threads. They come from one sequence, as on Linux. */
    private final Map<Track, Integer> ids = new LinkedHashMap<>();

    /** @param name empty for the process itself */
    private record Track(long subject, String name) {}

    private PerfettoTrace(Chronicle chronicle, Timeline timeline) {
        this.chronicle = chronicle;
        entries = timeline.entries().stream()
                .sorted(Comparator.comparingLong(Entry::time))
                .toList();
        endNanos = entries.isEmpty() ? 0 : entries.get(entries.size() - 1).time();
    }

    /**
     * Returns the JSON of a run, with the same entries as its page.
     *
     * @param title describes the violation
     */
    public static String of(Chronicle chronicle, List<Activity> reported, String title) {
        PerfettoTrace trace = new PerfettoTrace(chronicle, Timeline.of(chronicle, reported, title, 0));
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
        Map<Long, Entry> current = new LinkedHashMap<>();
        for (Entry entry : entries) {
            Entry before =
                    entry.key() > 0 && STATES.containsKey(entry.kind()) ? current.put(entry.subject(), entry) : null;
            if (before != null) {
                addState(before, entry.time());
            }
        }
        current.values().forEach(last -> addState(last, endNanos));
    }

    private void addState(Entry first, long end) {
        add(slice(
                new Track(first.subject(), "(state)"),
                "state",
                STATES.getOrDefault(first.kind(), ""),
                first.time(),
                end));
    }

    private void addEntries() {
        // A flow has one end, so it leads to the first read of a message that is read in parts.
        Map<Integer, Integer> arrivals = new LinkedHashMap<>();
        Map<Integer, Entry> sends = new LinkedHashMap<>();
        for (Entry entry : entries) {
            Entry send = entry.kind().equals("arrive") ? sends.get(entry.cause()) : null;
            if (send != null && send.subject() == entry.subject() && send.object() == entry.object()) {
                arrivals.putIfAbsent(send.key(), entry.key());
            } else if (entry.kind().equals("send")) {
                sends.put(entry.key(), entry);
            }
        }
        for (Entry entry : entries) {
            if (entry.kind().equals("nemesis")) {
                continue;
            }
            long subject = entry.kind().equals("arrive") ? entry.object() : entry.subject();
            Track track = new Track(subject, entry.thread().isEmpty() ? "(events)" : entry.thread());
            String name = Abbreviation.middle(entry.text(), NAME_MAX);
            Map<String, Object> slice = slice(track, entry.kind(), name, entry.time(), entry.time());
            Map<String, String> arguments = new LinkedHashMap<>();
            if (!name.equals(entry.text())) {
                arguments.put("text", entry.text());
            }
            if (!entry.source().isEmpty()) {
                arguments.put("source", entry.source());
            }
            slice.put("args", arguments);
            if (arrivals.containsKey(entry.key())) {
                slice.putAll(ImmutableMap.of("bind_id", flowId(entry.key()), "flow_out", true));
            } else if (arrivals.getOrDefault(entry.cause(), 0) == entry.key()) {
                slice.putAll(ImmutableMap.of("bind_id", flowId(entry.cause()), "flow_in", true));
            }
            add(slice);
        }
    }

    private static String flowId(int key) {
        return "0x" + Integer.toHexString(key);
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
        events.add(JsonText.of(event));
    }
}
