package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dev.ariadne.sim.engine.cause.Section;
import dev.ariadne.sim.observe.Contradiction;
import dev.ariadne.sim.observe.Contradiction.Operation;
import dev.ariadne.sim.observe.Contradiction.Position;
import dev.ariadne.sim.observe.Contradiction.Step;
import dev.ariadne.sim.story.TimelineEntry.EntryKey;
import dev.ariadne.sim.story.TimelineEntry.EventKey;
import dev.ariadne.sim.story.TimelineEntry.OfActivity;
import dev.ariadne.sim.story.TimelineEntry.OfEvent;
import dev.ariadne.sim.text.Abbreviation;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The steps that led to the violation of a history: the contradicting operations, their messages and disk calls, and the last faults before them. A test
 * checks its history at the end, when the run's last events are only healthy traffic.
 */
public final class ContradictionSteps {
    /** The checker's page has all operations of a larger contradiction. */
    private static final int OPERATIONS_MAX = 8;

    /** The operations share this many messages and disk calls, so that the list fits on a screen. */
    private static final int DETAILS_MAX = 32;

    private static final int DISRUPTIONS_MAX = 10;
    private static final int TEXT_MAX = 160;

    private final Chronicle run;
    private final Sentences sentences;
    private final Map<EntryKey, Placed> placed = new LinkedHashMap<>();
    private final int omittedOperations;
    private @Nullable EntryKey impossible;

    /**
     * @param order orders the entries of one instant; an operation's step lies between two events
     * @param historyOrder orders the steps between the same two events
     */
    private record Placed(TimelineEntry entry, double order, int historyOrder) {}

    private ContradictionSteps(Chronicle run, List<Operation> all, Operation failing, Position end) {
        this.run = run;
        sentences = new Sentences(run::nameOf);
        List<Operation> shown = new ArrayList<>(
                last(all.stream().filter(each -> !each.equals(failing)).toList(), OPERATIONS_MAX - 1));
        shown.add(failing);
        omittedOperations = all.size() - shown.size();
        OperationEvents details = new OperationEvents(run, end.events());
        int detailsMax = DETAILS_MAX / shown.size();
        for (Operation operation : shown) {
            Position invoked = operation.invoked().position();
            Step completion = operation.completed();
            Position completed = completion == null ? null : completion.position();
            if (hasMachines()) {
                Iterables.limit(details.activities(invoked, completed), detailsMax)
                        .forEach(this::add);
            } else {
                Iterables.limit(details.events(invoked, completed), detailsMax).forEach(this::add);
            }
            add(operation.invoked(), 0);
            if (completion != null) {
                add(completion, completion.position().cause());
            }
        }
        addDisruptions(end);
    }

    /** Returns nothing unless the run has failed because the checker has rejected its history. */
    public static Optional<ContradictionSteps> of(Chronicle run) {
        for (Contradiction contradiction : run.attachments(Contradiction.class)) {
            for (Operation operation : contradiction.operations()) {
                Step end = operation.completed();
                if (end != null && end.isImpossible()) {
                    return Optional.of(
                            new ContradictionSteps(run, contradiction.operations(), operation, end.position()));
                }
            }
        }
        return Optional.empty();
    }

    private boolean hasMachines() {
        return !run.activities().isEmpty();
    }

    private void add(Event event) {
        String text = event.is(EventKind.NEMESIS) && hasMachines()
                ? "FAULT " + ProgramTimeline.describeFault(event, run)
                : sentences.what(event);
        place(new OfEvent(event, text), hasMachines() ? 0 : event.number(), 0);
    }

    private void add(Activity activity) {
        place(new OfActivity(activity, null, activity.time(), activity.description()), activity.number(), 0);
    }

    /** The run has no event for a step, so the step gets a number after those of the run. */
    private void add(Step step, int cause) {
        Position at = step.position();
        String text = step.text() + (step.isImpossible() ? ": impossible" : "");
        int number = run.events().size() + 1 + step.number();
        TimelineEntry entry = new OfEvent(
                new Event(
                        number,
                        hasMachines() ? 0 : cause,
                        at.time(),
                        EventKind.OPERATION.label(),
                        at.process(),
                        at.process(),
                        text),
                text);
        place(entry, (hasMachines() ? at.activities() : at.events()) + 0.5, step.number());
        impossible = step.isImpossible() ? entry.key() : impossible;
    }

    private void place(TimelineEntry entry, double order, int historyOrder) {
        placed.put(entry.key(), new Placed(entry, order, historyOrder));
    }

    private void addDisruptions(Position end) {
        List<Event> events = run.events().subList(0, end.events()).stream()
                .filter(event -> event.isAnyOf(
                                EventKind.NEMESIS,
                                EventKind.CRASH,
                                EventKind.POWER_LOSS,
                                EventKind.HALT,
                                EventKind.FAIL)
                        || (event.is(EventKind.START) && !event.isFirstStart())
                        || (event.is(EventKind.LOST) && !hasMachines()))
                .toList();
        last(events, DISRUPTIONS_MAX).forEach(this::add);
        List<Activity> losses = run.activities().subList(0, end.activities()).stream()
                .filter(activity -> activity.kind().isLoss())
                .toList();
        last(losses, DISRUPTIONS_MAX / 2).forEach(this::add);
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private List<TimelineEntry> entries() {
        return placed.values().stream()
                .sorted(Comparator.comparingLong((Placed each) -> each.entry.time())
                        .thenComparingDouble(Placed::order)
                        .thenComparingInt(Placed::historyOrder))
                .map(Placed::entry)
                .toList();
    }

    /** Returns the key of the first completion that no order explains. */
    @Nullable
    EntryKey impossible() {
        return impossible;
    }

    /** Returns the steps as a section of a report. */
    public Section section() {
        List<TimelineEntry> entries = entries();
        int width = entries.stream().mapToInt(entry -> who(entry).length()).reduce(1, Math::max);
        List<String> lines = new ArrayList<>();
        if (omittedOperations > 0) {
            lines.add("... " + Quantities.count(omittedOperations, "earlier operation"));
        }
        for (TimelineEntry entry : entries) {
            String line = entry.origin().line();
            lines.add(String.format(
                    Locale.ROOT,
                    "%3d.%06d s  %-" + width + "s  %s",
                    entry.time() / 1_000_000_000,
                    entry.time() / 1_000 % 1_000_000,
                    who(entry),
                    Abbreviation.middle(entry.text(), TEXT_MAX) + (line.isEmpty() ? "" : " at " + line)));
        }
        List<Activity> activities = entries.stream()
                .flatMap(entry -> entry instanceof OfActivity shown ? Stream.of(shown.activity()) : Stream.empty())
                .toList();
        return new Section(
                Section.Kind.EVENTS, "The contradicting operations, and what led to them:", lines, activities);
    }

    private String who(TimelineEntry entry) {
        return entry instanceof OfEvent shown ? sentences.who(shown.event()) : run.nameOf(entry.subject());
    }

    /** Makes these the steps of a timeline. A run with machines also keeps the steps of its other evidence. */
    Timeline addTo(Timeline timeline) {
        Map<EntryKey, TimelineEntry> all = new LinkedHashMap<>();
        timeline.entries().forEach(entry -> all.put(entry.key(), entry));
        entries().forEach(entry -> all.putIfAbsent(entry.key(), entry));
        Set<EntryKey> kept = hasMachines()
                ? timeline.steps().keySet()
                : ImmutableSet.of(new EventKey(run.violation().orElseThrow().number()));
        Map<EntryKey, List<EntryKey>> steps = new LinkedHashMap<>();
        Stream.concat(entries().stream().map(TimelineEntry::key), kept.stream())
                .flatMap(key -> Stream.ofNullable(all.get(key)))
                .sorted(Comparator.comparingLong(TimelineEntry::time))
                .forEach(entry -> steps.putIfAbsent(
                        entry.key(),
                        Stream.ofNullable(causeOf(entry))
                                .filter(steps::containsKey)
                                .toList()));
        List<TimelineEntry> sorted = all.values().stream()
                .sorted(Comparator.comparingLong(TimelineEntry::time))
                .toList();
        return new Timeline(sorted, steps);
    }

    /** Returns the cause of an entry, skipping sends and timers. */
    private @Nullable EntryKey causeOf(TimelineEntry entry) {
        EntryKey cause = entry.cause();
        while (cause instanceof EventKey key) {
            Event event = run.events().get(key.number() - 1);
            if (!event.isAnyOf(EventKind.SEND, EventKind.TIMER)) {
                break;
            }
            cause = event.cause() == 0 ? null : new EventKey(event.cause());
        }
        return cause;
    }
}
