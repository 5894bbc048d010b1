package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.ariadne.sim.story.TimelineEntry.EntryKey;
import dev.ariadne.sim.story.TimelineEntry.EventKey;
import dev.ariadne.sim.story.TimelineEntry.OfEvent;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entries that a page shows for one run.
 *
 * @param entries in the order in which they were recorded
 * @param steps the keys of the entries that explain the failure or show the course of a passing run, in order of time; each key maps to the keys of the steps that caused it
 */
record Timeline(List<TimelineEntry> entries, Map<EntryKey, List<EntryKey>> steps) {
    static final int STEPS_MAX = 30;

    /** The number of entries that a browser can render without noticeable delay. */
    static final int ENTRIES_MAX = 120_000;

    /** A passing run with at most this many entries lists all of them as steps. */
    private static final int SHORT_RUN_ENTRIES = 300;

    /** A longer list of steps would delay the rendering. */
    private static final int PASSING_STEPS_MAX = 2_000;

    /** The kinds that are omitted first if there are too many entries. */
    private static final ImmutableSet<EventKind> DETAILS = Sets.immutableEnumSet(
            EventKind.CORE,
            EventKind.JOB,
            EventKind.BOOT,
            EventKind.DISK,
            EventKind.OPEN,
            EventKind.LIST,
            EventKind.SIZE,
            EventKind.READ);

    /**
     * @param title describes the violation of a run with machines
     * @param keptKey the key of an entry that must not be omitted, or null
     */
    static Timeline of(Chronicle chronicle, List<Activity> reported, String title, @Nullable EntryKey keptKey) {
        return chronicle.activities().isEmpty()
                ? ofEvents(chronicle)
                : ProgramTimeline.of(chronicle, reported, title, keptKey);
    }

    /** Returns a timeline of the simulator's own events. A run without machines has no other entries. */
    private static Timeline ofEvents(Chronicle chronicle) {
        Map<EntryKey, List<EntryKey>> steps = new LinkedHashMap<>();
        chronicle.violation().ifPresent(end -> {
            Slice slice = Slice.of(chronicle.events(), end, STEPS_MAX);
            Map<Integer, List<Integer>> causes = slice.causes();
            for (Event event : slice.events()) {
                List<Integer> numbers = causes.getOrDefault(event.number(), List.of());
                steps.put(
                        new EventKey(event.number()),
                        numbers.stream().<EntryKey>map(EventKey::new).toList());
            }
        });
        Predicate<Event> isStep = event -> steps.containsKey(new EventKey(event.number()));
        List<Event> events = chronicle.events();
        if (events.size() > ENTRIES_MAX) {
            events = events.stream()
                    .filter(event -> isStep.test(event) || !DETAILS.contains(event.type()))
                    .toList();
        }
        Sentences sentences = new Sentences(chronicle::nameOf);
        return new Timeline(
                limit(events, isStep.or(Chronicle::isChange)).stream()
                        .<TimelineEntry>map(event -> new OfEvent(event, sentences.what(event)))
                        .toList(),
                steps);
    }

    /** Returns this timeline with its first {@linkplain #mainEntries main entries} as the steps. */
    Timeline withStepsOfPassingRun() {
        Map<EntryKey, List<EntryKey>> main = new LinkedHashMap<>();
        for (TimelineEntry entry : Iterables.limit(mainEntries(), PASSING_STEPS_MAX)) {
            main.put(
                    entry.key(),
                    Stream.ofNullable(entry.cause()).filter(main::containsKey).toList());
        }
        return new Timeline(entries, main);
    }

    /**
     * Returns the faults and the changes of state in order of time. If the run is short, or if its processes only start, the list also has
     * everything else that they did.
     */
    List<TimelineEntry> mainEntries() {
        Predicate<TimelineEntry> isChange =
                entry -> entry instanceof OfEvent shown && Chronicle.isChange(shown.event());
        List<TimelineEntry> all = entries.stream()
                .filter(entry -> !entry.isEvent(EventKind.SEND) && !entry.isEvent(EventKind.TIMER))
                .sorted(Comparator.comparingLong(TimelineEntry::time))
                .toList();
        boolean isCalm = all.stream()
                .filter(isChange)
                .allMatch(entry -> Stream.of(EventKind.START, EventKind.HALT, EventKind.EXIT, EventKind.HEAL)
                        .anyMatch(entry::isEvent));
        return isCalm || all.size() <= SHORT_RUN_ENTRIES
                ? all
                : all.stream().filter(isChange).toList();
    }

    /** Returns as many of the last items as a page can show, and the earlier items that must be kept. */
    static <T> List<T> limit(List<T> items, Predicate<T> isKept) {
        int surplus = items.size() - ENTRIES_MAX;
        return IntStream.range(0, items.size())
                .filter(i -> i >= surplus || isKept.test(items.get(i)))
                .mapToObj(items::get)
                .toList();
    }
}
