package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.observe.CompletedSetup;
import dev.ariadne.sim.story.TimelineEntry.EntryKey;
import dev.ariadne.sim.story.TimelineEntry.EventKey;
import dev.ariadne.sim.story.TimelineEntry.OfEvent;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts a run into the JSON that the page's script reads. Entries are stored in columns, and each distinct text is stored once. */
final class RunData {
    private final Chronicle chronicle;
    private final Timeline timeline;
    private final boolean hasPrograms;

    /** The index of each entry, by its key. */
    private final Map<EntryKey, Integer> indexes = new LinkedHashMap<>();

    private final Map<Long, Integer> lanes = new LinkedHashMap<>();
    private final Map<String, Integer> kinds = new LinkedHashMap<>();
    private final Map<String, Integer> texts = new LinkedHashMap<>();

    RunData(Chronicle chronicle, Timeline timeline) {
        this.chronicle = chronicle;
        hasPrograms = !chronicle.activities().isEmpty();
        this.timeline = timeline;
        TreeSet<Long> all = new TreeSet<>();
        for (TimelineEntry entry : timeline.entries()) {
            indexes.put(entry.key(), indexes.size());
            all.add(entry.subject());
            all.add(entry.object());
        }
        all.remove(0L);
        Stream.concat(all.stream().filter(this::isClient), all.stream().filter(number -> !isClient(number)))
                .forEach(number -> lanes.put(number, lanes.size()));
    }

    /** Returns whether a lane shows operations instead of a process. Such lanes come first. */
    private boolean isClient(long number) {
        String name = chronicle.nameOf(number);
        return !hasPrograms && (name.startsWith("client ") || name.equals("operator"));
    }

    /** @param difference the key of the first entry in which another run differs, or null */
    Map<String, Object> json(@Nullable EntryKey difference) {
        List<TimelineEntry> entries = timeline.entries();
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("programs", hasPrograms);
        json.put("lanes", lanes.keySet().stream().map(this::lane).toList());
        json.put(
                "t",
                IntStream.range(0, entries.size())
                        .mapToObj(i -> entries.get(i).time()
                                - (i == 0 ? 0 : entries.get(i - 1).time()))
                        .toList());
        json.put("k", column(entry -> number(kinds, entry.style())));
        json.put("s", column(entry -> lanes.getOrDefault(entry.subject(), -1)));
        json.put("o", column(entry -> lanes.getOrDefault(entry.object(), -1)));
        json.put("c", column(entry -> index(entry.cause()) + 1));
        json.put("x", column(entry -> number(texts, entry.text())));
        json.put("f", hasPrograms ? column(entry -> number(texts, entry.source())) : List.of());
        json.put("l", hasPrograms ? column(entry -> number(texts, entry.origin().line())) : List.of());
        json.put("kinds", List.copyOf(kinds.keySet()));
        json.put("texts", List.copyOf(texts.keySet()));
        json.put("incarnations", valuesOf(EventKind.START, this::incarnationWithoutSetup));
        json.put("faultLabels", valuesOf(EventKind.NEMESIS, this::describeFault));
        json.put("faults", faults());
        json.put("replication", Replication.json(chronicle, lanes));
        json.put("slice", timeline.steps().keySet().stream().map(this::index).toList());
        json.put(
                "why",
                timeline.steps().values().stream()
                        .map(all -> all.stream().map(this::index).toList())
                        .toList());
        json.put(
                "violation",
                chronicle
                        .violation()
                        .map(end -> index(new EventKey(end.number())))
                        .orElse(-1));
        json.put("difference", index(difference));
        return json;
    }

    private long incarnationWithoutSetup(Event start) {
        long incarnation = start.lifecycle().incarnation();
        return incarnation
                - chronicle.attachments(CompletedSetup.class).stream()
                        .filter(step -> step.machine() == start.subject() && step.incarnation() < incarnation)
                        .count();
    }

    private List<Integer> column(Function<TimelineEntry, Integer> value) {
        return timeline.entries().stream().map(value).toList();
    }

    /** Returns a value for each shown event of one kind, by the position of its entry. */
    private Map<Integer, Object> valuesOf(EventKind kind, Function<Event, Object> value) {
        Map<Integer, Object> values = new LinkedHashMap<>();
        for (TimelineEntry entry : timeline.entries()) {
            if (entry instanceof OfEvent shown && shown.event().is(kind)) {
                values.put(index(shown.key()), value.apply(shown.event()));
            }
        }
        return values;
    }

    private String describeFault(Event event) {
        return hasPrograms
                ? ProgramTimeline.describeFault(event, chronicle)
                : FaultDescription.of(event, fault -> FaultDescription.of(fault, chronicle::nameOf));
    }

    /** Returns the position of an entry in the columns, or -1 if it is not shown. */
    int index(@Nullable EntryKey key) {
        return indexes.getOrDefault(key, -1);
    }

    private Map<String, Object> lane(long number) {
        return new TreeMap<>(ImmutableMap.of("name", chronicle.nameOf(number), "client", isClient(number)));
    }

    private static int number(Map<String, Integer> all, String text) {
        return all.computeIfAbsent(text, any -> all.size());
    }

    /** Returns the beginning, the end, the lanes and the entry of each fault. A fault that lists no lanes affects all lanes. */
    private List<Object> faults() {
        List<Object> spans = new ArrayList<>();
        for (FaultSpan span : FaultSpan.allOf(chronicle)) {
            Event event = span.event();
            spans.add(List.of(event.time(), span.endNanos(), lanesOf(span), index(new EventKey(event.number()))));
        }
        return spans;
    }

    private List<Integer> lanesOf(FaultSpan span) {
        TreeSet<Integer> affected = new TreeSet<>();
        span.fault().nodes().stream()
                .map(node -> lanes.get((long) node))
                .filter(Objects::nonNull)
                .forEach(affected::add);
        if (hasPrograms && span.fault() instanceof Fault.PowerLoss) { // a power loss does not hit the clients
            timeline.entries().stream()
                    .filter(entry -> entry.isEvent(EventKind.CRASH)
                            && entry.time() == span.event().time())
                    .forEach(entry -> affected.add(lanes.get(entry.subject())));
        }
        return List.copyOf(affected);
    }
}
