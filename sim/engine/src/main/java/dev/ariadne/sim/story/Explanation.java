package dev.ariadne.sim.story;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.engine.cause.ListedFault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.StalledThread;
import dev.ariadne.sim.text.Lines;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes the parts of a failure report that list the run's faults and operations, and the events that led to its violation. */
public final class Explanation {
    /** The maximum number of events in the text. The HTML page shows more. */
    private static final int EVENTS_MAX = 20;

    private static final int PLAN_LINES_MAX = 8;
    private static final int WHO_MAX = 20;

    private final Chronicle chronicle;
    private final Sentences sentences;
    private final Map<TimedFault, String> otherwise = new LinkedHashMap<>();
    private Map<ListedFault, List<String>> notes = ImmutableMap.of();

    /** @param chronicle the events of a run that ended with a violation */
    public Explanation(Chronicle chronicle) {
        this.chronicle = chronicle;
        sentences = new Sentences(chronicle::nameOf);
    }

    /**
     * Records that the run fails in a different way if the given fault is removed.
     *
     * @param broken describes that other failure
     */
    public Explanation otherwise(TimedFault fault, String broken) {
        otherwise.put(fault, broken);
        return this;
    }

    /** Adds lines below the faults. */
    public Explanation withNotes(Map<ListedFault, List<String>> lines) {
        notes = lines;
        return this;
    }

    /** Returns the events that led to the violation, ending with the violation itself, or nothing if there is no violation. */
    public List<Event> slice() {
        return chronicle
                .violation()
                .map(end -> Slice.of(chronicle.events(), end, EVENTS_MAX).events())
                .orElse(List.of());
    }

    /** Lists the given faults together with the run's scripted faults, in order of time. One further line describes its stalls. */
    public List<String> faultLines(List<TimedFault> faults) {
        List<String> lines =
                new ArrayList<>(last(ListedFault.allOf(faults, chronicle), PLAN_LINES_MAX, "fault", this::describe));
        List<StalledThread> stalls = chronicle.attachments(StalledThread.class);
        if (!stalls.isEmpty()) {
            StalledThread stall = stalls.get(stalls.size() - 1);
            lines.add(Lines.timed(
                    stall.time(),
                    "stall of thread \"" + stall.thread() + "\" on " + chronicle.nameOf(stall.machine()) + " at "
                            + Origin.line(stall.line())
                            + (stalls.size() == 1
                                    ? ""
                                    : ", after " + Quantities.count(stalls.size() - 1, "earlier stall"))));
        }
        return lines;
    }

    private Stream<String> describe(ListedFault fault) {
        Stream<String> without =
                Stream.ofNullable(otherwise.get(fault.planned())).map(other -> "without it: " + other);
        return Stream.concat(
                Stream.of(Lines.timed(
                        fault.time(), fault.description() + (fault.planned() == null ? " (scripted)" : ""))),
                Stream.concat(notes.getOrDefault(fault, List.of()).stream(), without)
                        .map(Lines.INDENT::concat));
    }

    public List<String> operationLines(Plan plan) {
        return operationLines(plan, PLAN_LINES_MAX);
    }

    /** Lists at most the given number of the plan's last operations. */
    public List<String> operationLines(Plan plan, int linesMax) {
        return last(
                plan.operations(), linesMax, "operation", line -> Stream.of(Lines.timed(line.at(), line.operation())));
    }

    private static <T> List<String> last(
            List<T> items, int linesMax, String noun, Function<T, Stream<String>> describe) {
        int omitted = Math.max(0, items.size() - linesMax);
        Stream<String> earlier =
                omitted == 0 ? Stream.empty() : Stream.of("... " + Quantities.count(omitted, "earlier " + noun));
        return Stream.concat(earlier, items.stream().skip(omitted).flatMap(describe))
                .toList();
    }

    /** Returns one line for each event of the {@link #slice}, or nothing if the slice has only the violation. */
    public List<String> eventLines() {
        List<Event> slice = slice();
        int width = slice.stream()
                .mapToInt(event -> Math.min(WHO_MAX, sentences.who(event).length()))
                .reduce(1, Math::max);
        return slice.size() > 1
                ? slice.stream().map(event -> line(event, width)).toList()
                : List.of();
    }

    /** Leaves two columns for the report's indentation. */
    private String line(Event event, int width) {
        String format = "%11s  %-" + width + "s  %s";
        String text = String.format(
                Locale.ROOT, format, Quantities.millis(event.time()), sentences.who(event), sentences.what(event));
        return text.length() <= Lines.WIDTH - 2 ? text : text.substring(0, Lines.WIDTH - 3) + "…";
    }
}
