package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.story.TimelineEntry.ActivityKey;
import dev.ariadne.sim.story.TimelineEntry.EntryKey;
import dev.ariadne.sim.story.TimelineEntry.EventKey;
import dev.ariadne.sim.story.TimelineEntry.OfActivity;
import dev.ariadne.sim.story.TimelineEntry.OfEvent;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the timeline of a run with machines. It shows what the programs did, instead of the packets and disk jobs that simulate it. */
final class ProgramTimeline {
    /** The kinds of simulator events that are shown for machines, because no activity of a program represents them. */
    private static final ImmutableSet<EventKind> SHOWN = Sets.immutableEnumSet(
            EventKind.START,
            EventKind.CRASH,
            EventKind.HALT,
            EventKind.FAIL,
            EventKind.BOOT_FAIL,
            EventKind.PAUSE,
            EventKind.RESUME,
            EventKind.POWER_LOSS,
            EventKind.ROLE);

    /** The number of activities of a run that is shown for comparison. */
    static final int COMPARED_MAX = 20_000;

    private static final int FAULTS_MAX = 8;
    private static final int LAST_ACTIVITIES = 8;
    private static final int TEXT_MAX = 300;

    private final Chronicle chronicle;

    /** The data that each end of a connection has sent, by its position in the stream. */
    private final Map<Sender, TreeMap<Long, Activity>> sent = new LinkedHashMap<>();

    /** The starts and crashes of each machine, by time. */
    private final Map<Long, TreeMap<Long, Event>> startsAndCrashes = new LinkedHashMap<>();

    /** The exits of processes, by machine and time. */
    private final Map<List<Long>, Event> exits = new LinkedHashMap<>();

    private record Sender(int machine, int peer, long connection) {}

    private ProgramTimeline(Chronicle chronicle) {
        this.chronicle = chronicle;
        chronicle.events().stream()
                .filter(event -> event.isAnyOf(EventKind.START, EventKind.CRASH))
                .forEach(event -> startsAndCrashes
                        .computeIfAbsent(event.subject(), any -> new TreeMap<>())
                        .put(event.time(), event));
        chronicle.events().stream()
                .filter(event -> event.isAnyOf(EventKind.HALT, EventKind.FAIL))
                .forEach(exit -> exits.putIfAbsent(List.of(exit.subject(), exit.time()), exit));
    }

    /** See {@link Timeline#of}. */
    static Timeline of(Chronicle chronicle, List<Activity> reported, String title, @Nullable EntryKey keptKey) {
        ProgramTimeline timeline = new ProgramTimeline(chronicle);
        List<Activity> key = timeline.keyActivities(reported);
        Set<EntryKey> kept = new LinkedHashSet<>(Stream.ofNullable(keptKey).toList());
        key.forEach(activity -> kept.add(keyOf(activity)));
        List<Activity> shown = Timeline.limit(chronicle.activities(), activity -> kept.contains(keyOf(activity)));
        return timeline.build(shown, key, keptKey, title);
    }

    /** Returns the timeline of a run that is shown for comparison. It has only the activities around the first one that differs. */
    static Timeline around(Chronicle chronicle, @Nullable EntryKey differenceKey, String title) {
        List<Activity> all = chronicle.activities();
        int centre = differenceKey instanceof ActivityKey activity ? activity.number() - 1 : all.size();
        int from = Math.max(0, Math.min(centre - COMPARED_MAX / 2, all.size() - COMPARED_MAX));
        List<Activity> shown = all.subList(from, Math.min(all.size(), from + COMPARED_MAX));
        return new ProgramTimeline(chronicle).build(shown, List.of(), differenceKey, title);
    }

    private Timeline build(
            List<Activity> activities, List<Activity> keyActivities, @Nullable EntryKey keptKey, String title) {
        Sentences sentences = new Sentences(chronicle::nameOf);
        List<TimelineEntry> entries = new ArrayList<>();
        Set<EntryKey> keys = new LinkedHashSet<>();
        keyActivities.forEach(activity -> keys.add(keyOf(activity)));
        for (Activity activity : activities) {
            EntryKey key = keyOf(activity);
            // A normal exit needs no entry, because the machine's lane already shows it.
            if (!activity.isNormalExit() || keys.contains(key) || key.equals(keptKey)) {
                entries.add(entry(activity));
            }
        }
        List<Event> events = chronicle.events().stream().filter(this::isShown).toList();
        keyEvents(events).forEach(event -> keys.add(new EventKey(event.number())));
        for (Event event : Timeline.limit(events, Chronicle::isChange)) {
            entries.add(
                    switch (event.type()) {
                        case VIOLATION -> global(event, title);
                        case NEMESIS -> global(event, "FAULT " + describeFault(event, chronicle));
                        default -> new OfEvent(event, sentences.what(event));
                    });
        }
        entries.sort(Comparator.comparingLong(TimelineEntry::time).thenComparingInt(this::rank));
        Map<EntryKey, List<EntryKey>> steps = new LinkedHashMap<>();
        entries.stream()
                .filter(entry -> keys.contains(entry.key()))
                .forEach(entry -> steps.put(
                        entry.key(),
                        Stream.ofNullable(entry.cause()).filter(keys::contains).toList()));
        return new Timeline(entries, steps);
    }

    private static EntryKey keyOf(Activity activity) {
        return new ActivityKey(activity.number());
    }

    /** Shows an event above the lanes, and without its cause. */
    private static TimelineEntry global(Event event, String text) {
        return new OfEvent(
                new Event(event.number(), 0, event.time(), event.kind(), 0, 0, event.text(), event.value()), text);
    }

    static String describeFault(Event event, Chronicle chronicle) {
        return FaultDescription.of(event, fault -> FaultDescription.of(new TimedFault(event.time(), fault), chronicle));
    }

    /** Orders the entries of one instant: faults and their effects, then activities, then the end of the process, the start of its successor, and the end of the run. */
    private int rank(TimelineEntry entry) {
        if (!(entry instanceof OfEvent shown)) {
            return 1;
        }
        return switch (shown.event().type()) {
            case VIOLATION -> 3;
            case HALT, FAIL -> 2;
            default -> followsExit(shown.event()) ? 2 : 0;
        };
    }

    /** For example, a server starts in the instant in which its setup step exits. */
    private boolean followsExit(Event event) {
        Event exit = exits.get(List.of(event.subject(), event.time()));
        return exit != null && exit.number() < event.number();
    }

    private boolean isShown(Event event) {
        return SHOWN.contains(event.type())
                || event.subject() == 0
                || (!chronicle.isMachine(event.subject()) && (event.isOfMessage() || Chronicle.isChange(event)));
    }

    /** Returns the activities that the report describes, or else the last activities of a failed run other than its reads of files and routine closes. */
    private List<Activity> keyActivities(List<Activity> reported) {
        if (chronicle.violation().isEmpty()) {
            return List.of();
        } else if (!reported.isEmpty()) {
            // A report has only a few exceptions, which its long lists of calls must not displace.
            return reported.stream()
                    .sorted(Comparator.comparing(each -> each.kind() != Activity.Kind.EXCEPTION))
                    .limit(Timeline.STEPS_MAX - FAULTS_MAX - 1)
                    .toList();
        }
        return last(
                chronicle.activities().stream()
                        .filter(each -> each.kind() != Activity.Kind.READ && each.kind() != Activity.Kind.STAT)
                        .filter(each -> !isRoutineClose(each))
                        .toList(),
                LAST_ACTIVITIES);
    }

    /** A database closes all connections of a pool at once, without any line of the user's code. */
    private static boolean isRoutineClose(Activity activity) {
        return (activity.kind() == Activity.Kind.CLOSE || activity.kind() == Activity.Kind.DISCONNECT)
                && activity.origin().frames().isEmpty();
    }

    /** Returns the last faults and the violation. */
    private List<Event> keyEvents(List<Event> events) {
        List<Event> key = new ArrayList<>();
        List<ScriptedFault> scripted = chronicle.attachments(ScriptedFault.class);
        chronicle.violation().ifPresent(end -> {
            key.addAll(last(
                    events.stream().filter(event -> isFault(event, scripted)).toList(), FAULTS_MAX));
            key.add(end);
        });
        return key;
    }

    /** A scripted fault has no event of its own, so the crash or pause that it causes represents it. */
    private static boolean isFault(Event event, List<ScriptedFault> scripted) {
        return event.is(EventKind.NEMESIS)
                || (event.isAnyOf(EventKind.CRASH, EventKind.PAUSE)
                        && scripted.stream()
                                .anyMatch(fault -> fault.time() == event.time() && fault.machine() == event.subject()));
    }

    private TimelineEntry entry(Activity activity) {
        String text = Abbreviation.middle(describe(activity), TEXT_MAX);
        Event crash = crashDuring(activity);
        if (crash != null) {
            return new OfActivity(activity, null, crash.time(), "interrupted: " + text);
        }
        EntryKey cause = activity.kind() == Activity.Kind.RECEIVE ? sendOf(activity) : null;
        TimelineEntry entry = new OfActivity(activity, cause, activity.time(), text);
        if (entry.isSend()) {
            sent.computeIfAbsent(new Sender(activity.machine(), activity.peer(), activity.id()), any -> new TreeMap<>())
                    .put(activity.position(), activity);
        }
        return entry;
    }

    /** Returns the activity that sent the first of the received bytes, or null if the timeline does not show it. */
    private @Nullable EntryKey sendOf(Activity received) {
        TreeMap<Long, Activity> stream =
                sent.get(new Sender(/* machine= */ received.peer(), /* peer= */ received.machine(), received.id()));
        Map.Entry<Long, Activity> send = stream == null ? null : stream.floorEntry(received.position());
        return send == null ? null : keyOf(send.getValue());
    }

    /** Returns the crash that interrupted a file operation, or null. The operation's own time is the time at which it would have completed. */
    private @Nullable Event crashDuring(Activity activity) {
        TreeMap<Long, Event> changes = startsAndCrashes.get((long) activity.machine());
        if (changes == null
                || changes.containsKey(activity.time())
                || activity.kind().category() != Activity.Category.FILE
                || activity.kind().isLoss()) {
            return null;
        }
        Map.Entry<Long, Event> last = changes.lowerEntry(activity.time());
        return last != null && last.getValue().is(EventKind.CRASH) ? last.getValue() : null;
    }

    /** A lane displays only the start of a text, so a statement or its result is placed before the address. */
    private String describe(Activity activity) {
        return chronicle.isDecoded(activity)
                ? activity.text() + " (" + activity.action() + ")"
                : activity.description();
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
