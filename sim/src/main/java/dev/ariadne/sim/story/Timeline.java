package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The entries that a page shows for one run.
 *
 * @param entries in the order in which they were recorded
 * @param steps the keys of the entries that explain the failure, in order of time; each key maps to the keys of the steps that caused it
 */
record Timeline(List<Entry> entries, Map<Integer, List<Integer>> steps) {
    static final int STEPS_MAX = 30;

    /** The number of entries that a browser can render without noticeable delay. */
    static final int ENTRIES_MAX = 120_000;

    /** The kinds that are omitted first if there are too many entries. */
    private static final ImmutableSet<String> DETAILS =
            ImmutableSet.of("core", "job", "boot", "disk", "open", "list", "size", "read");

    /**
     * An event or an activity.
     *
     * @param key the number of an event, or the negated number of an activity
     * @param cause the key of the entry that caused this one, or zero
     * @param object the receiver of a message, or zero
     * @param source the source lines and the thread, or an empty string
     * @param thread the name of the thread, or an empty string
     */
    record Entry(
            int key,
            int cause,
            long time,
            String kind,
            long subject,
            long object,
            String text,
            String source,
            String thread) {
        static Entry of(Event event, Sentences sentences) {
            return new Entry(
                    event.number(),
                    event.cause(),
                    event.time(),
                    event.kind(),
                    event.subject(),
                    event.isOfMessage() ? event.object() : 0,
                    sentences.what(event),
                    "",
                    "");
        }
    }

    /**
     * @param title describes the violation of a run with machines
     * @param keptKey the key of an entry that must not be omitted, or zero
     */
    static Timeline of(Chronicle chronicle, List<Activity> reported, String title, int keptKey) {
        return chronicle.activities().isEmpty()
                ? ofEvents(chronicle)
                : ProgramTimeline.of(chronicle, reported, title, keptKey);
    }

    /** Returns a timeline of the simulator's own events. A run without machines has no other entries. */
    private static Timeline ofEvents(Chronicle chronicle) {
        Map<Integer, List<Integer>> steps = new LinkedHashMap<>();
        chronicle.violation().ifPresent(end -> {
            Slice slice = Slice.of(chronicle.events(), end, STEPS_MAX);
            Map<Integer, List<Integer>> causes = slice.causes();
            slice.events().forEach(event -> steps.put(event.number(), causes.get(event.number())));
        });
        List<Event> events = chronicle.events();
        if (events.size() > ENTRIES_MAX) {
            events = events.stream()
                    .filter(event -> steps.containsKey(event.number()) || !DETAILS.contains(event.kind()))
                    .toList();
        }
        Sentences sentences = new Sentences(chronicle::nameOf);
        return new Timeline(
                limit(events, event -> steps.containsKey(event.number()) || Chronicle.isChange(event)).stream()
                        .map(event -> Entry.of(event, sentences))
                        .toList(),
                steps);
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
