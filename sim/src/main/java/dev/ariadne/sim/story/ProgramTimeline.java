package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.story.Timeline.Entry;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Builds the timeline of a run with machines. It shows what the programs did, instead of the packets and disk jobs that simulate it. */
final class ProgramTimeline {
    /** The kinds of simulator events that are shown for machines, because no activity of a program represents them. */
    private static final ImmutableSet<String> SHOWN =
            ImmutableSet.of("start", "crash", "halt", "fail", "boot-fail", "pause", "resume", "power-loss", "role");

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

    private record Sender(int machine, int peer, long connection) {}

    private ProgramTimeline(Chronicle chronicle) {
        this.chronicle = chronicle;
        chronicle.events().stream()
                .filter(event -> event.kind().equals("start") || event.kind().equals("crash"))
                .forEach(event -> startsAndCrashes
                        .computeIfAbsent(event.subject(), any -> new TreeMap<>())
                        .put(event.time(), event));
    }

    /** See {@link Timeline#of}. */
    static Timeline of(Chronicle chronicle, List<Activity> reported, String title, int keptKey) {
        ProgramTimeline timeline = new ProgramTimeline(chronicle);
        List<Activity> key = timeline.keyActivities(reported);
        Set<Integer> kept = new TreeSet<>(List.of(-keptKey));
        key.forEach(activity -> kept.add(activity.number()));
        List<Activity> shown = Timeline.limit(chronicle.activities(), activity -> kept.contains(activity.number()));
        return timeline.build(shown, key, keptKey, title);
    }

    /** Returns the timeline of a run that is shown for comparison. It has only the activities around the first one that differs. */
    static Timeline around(Chronicle chronicle, int differenceKey, String title) {
        List<Activity> all = chronicle.activities();
        int centre = differenceKey < 0 ? -differenceKey - 1 : all.size();
        int from = Math.max(0, Math.min(centre - COMPARED_MAX / 2, all.size() - COMPARED_MAX));
        List<Activity> shown = all.subList(from, Math.min(all.size(), from + COMPARED_MAX));
        return new ProgramTimeline(chronicle).build(shown, List.of(), differenceKey, title);
    }

    private Timeline build(List<Activity> activities, List<Activity> keyActivities, int keptKey, String title) {
        Sentences sentences = new Sentences(chronicle::nameOf);
        List<Entry> entries = new ArrayList<>();
        TreeSet<Integer> keys = new TreeSet<>();
        keyActivities.forEach(activity -> keys.add(-activity.number()));
        activities.stream()
                .filter(activity ->
                        keys.contains(-activity.number()) || -activity.number() == keptKey || !isNormalExit(activity))
                .forEach(activity -> entries.add(entry(activity)));
        List<Event> events = chronicle.events().stream().filter(this::isShown).toList();
        keyEvents(events).forEach(event -> keys.add(event.number()));
        for (Event event : Timeline.limit(events, Chronicle::isChange)) {
            entries.add(
                    switch (event.kind()) {
                        case "violation" -> global(event, title);
                        case "nemesis" -> global(event, "FAULT " + describeFault(event, chronicle));
                        default -> Entry.of(event, sentences);
                    });
        }
        entries.sort(Comparator.comparingLong(Entry::time).thenComparingInt(ProgramTimeline::rank));
        Map<Integer, List<Integer>> steps = new LinkedHashMap<>();
        entries.stream()
                .filter(entry -> keys.contains(entry.key()))
                .forEach(entry ->
                        steps.put(entry.key(), keys.contains(entry.cause()) ? List.of(entry.cause()) : List.of()));
        return new Timeline(entries, steps);
    }

    private static Entry global(Event event, String text) {
        return new Entry(event.number(), 0, event.time(), event.kind(), 0, 0, text, "", "");
    }

    static String describeFault(Event event, Chronicle chronicle) {
        return FaultDescription.of(event, fault -> FaultDescription.of(new TimedFault(event.time(), fault), chronicle));
    }

    /** Orders the entries of one instant: faults and their effects, then activities, then the end of the process and of the run. */
    private static int rank(Entry entry) {
        if (entry.kind().equals("violation")) {
            return 3;
        }
        return entry.key() < 0 ? 1 : List.of("halt", "fail").contains(entry.kind()) ? 2 : 0;
    }

    /** Returns whether an activity is a normal exit. It needs no entry, because the machine's lane already shows it. */
    private static boolean isNormalExit(Activity activity) {
        return activity.kind() == Activity.Kind.EXIT && activity.target().equals("0");
    }

    private boolean isShown(Event event) {
        return SHOWN.contains(event.kind())
                || event.subject() == 0
                || (!chronicle.isMachine(event.subject())
                        && (event.isOfMessage() || Chronicle.isChange(event)));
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
        return event.kind().equals("nemesis")
                || (List.of("crash", "pause").contains(event.kind())
                        && scripted.stream()
                                .anyMatch(fault -> fault.time() == event.time() && fault.machine() == event.subject()));
    }

    private Entry entry(Activity activity) {
        int key = -activity.number();
        String text = Abbreviation.middle(describe(activity), TEXT_MAX);
        String source = source(activity.origin());
        String thread = activity.origin().thread();
        String kind = kind(activity.kind());
        int machine = activity.machine();
        int peer = activity.peer();
        if (kind.equals("arrive")) {
            TreeMap<Long, Activity> stream = sent.get(new Sender(peer, machine, activity.id()));
            Map.Entry<Long, Activity> origin = stream == null ? null : stream.floorEntry(activity.position());
            int cause = origin == null ? 0 : -origin.getValue().number();
            return new Entry(key, cause, activity.time(), kind, peer, machine, text, source, thread);
        } else if (kind.equals("send")) {
            sent.computeIfAbsent(new Sender(machine, peer, activity.id()), any -> new TreeMap<>())
                    .put(activity.position(), activity);
            return new Entry(key, 0, activity.time(), kind, machine, peer, text, source, thread);
        }
        Event crash = crashDuring(activity);
        return crash == null
                ? new Entry(key, 0, activity.time(), kind, machine, 0, text, source, thread)
                : new Entry(key, 0, crash.time(), kind, machine, 0, "interrupted: " + text, source, thread);
    }

    /** Returns the crash that interrupted a file operation, or null. The operation's own time is the time at which it would have completed. */
    private @Nullable Event crashDuring(Activity activity) {
        TreeMap<Long, Event> changes = startsAndCrashes.get((long) activity.machine());
        if (changes == null
                || changes.containsKey(activity.time())
                || activity.kind().category() != Activity.Category.FILE
                || kind(activity.kind()).equals("lost")) {
            return null;
        }
        Map.Entry<Long, Event> last = changes.lowerEntry(activity.time());
        return last != null && last.getValue().kind().equals("crash") ? last.getValue() : null;
    }

    /** A lane displays only the start of a text, so a statement or its result is placed before the address. */
    private String describe(Activity activity) {
        String full = activity.description();
        return chronicle.isDecoded(activity)
                ? activity.text() + " (" + full.substring(0, full.indexOf(',')) + ")"
                : full;
    }

    /** Returns the name by which the page's script chooses a track and a symbol. */
    private static String kind(Activity.Kind kind) {
        return switch (kind) {
            case REQUEST, RESPONSE -> "send";
            case RECEIVE -> "arrive";
            case WRITE, TRUNCATE, RENAME, DELETE, CREATE -> "write";
            case SYNC -> "sync";
            case LOST_DATA, LEFT_EMPTY, LOST_NAME, LOST_BUFFER -> "lost";
            case TIMEOUT -> "timeout";
            default ->
                switch (kind.category()) {
                    case FILE, NETWORK, LOG, PROCESS -> kind.category().name().toLowerCase(Locale.ROOT);
                    default -> "thread";
                };
        };
    }

    /** Returns the source line and the thread, followed by one line for each caller. */
    private static String source(Origin origin) {
        StringBuilder text = new StringBuilder(origin.toString());
        origin.frames().stream()
                .skip(1)
                .forEach(frame -> text.append("\ncalled from ").append(Origin.line(frame)));
        return text.toString();
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }
}
