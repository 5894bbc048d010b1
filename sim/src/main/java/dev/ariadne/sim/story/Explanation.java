package dev.ariadne.sim.story;

import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Explains a failure in 80 columns: the invariant, its violation, the faults, and the events that led to it. */
public final class Explanation {
    public static final int WIDTH = 80;

    /** The maximum number of events in the text. The HTML page shows more. */
    private static final int EVENTS_MAX = 20;

    private static final int SHOWN_OF_EACH = 6;
    private static final int WHO_MAX = 20;
    private static final int TEXT_LINES_MAX = 6;

    private final Chronicle chronicle;
    private final Sentences sentences;
    private final Map<TimedFault, String> otherwise = new LinkedHashMap<>();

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

    /** Returns the events that led to the violation, ending with the violation itself, or nothing if there is no violation. */
    public List<Event> slice() {
        return chronicle
                .violation()
                .map(end -> Slice.of(chronicle.events(), end, EVENTS_MAX).events())
                .orElse(List.of());
    }

    /**
     * Returns the explanation.
     *
     * @param promise the invariant as a sentence; may be empty
     * @param plan the plan of the run
     * @param whole the plan before shrinking, or the same plan
     */
    public List<String> lines(String promise, Plan plan, Plan whole) {
        List<String> lines = new ArrayList<>();
        if (!promise.isEmpty()) {
            lines.addAll(Sentences.wrap(promise, WIDTH));
        }
        chronicle.violation().ifPresent(end -> {
            String where = Sentences.time(end.time()) + " ms  " + sentences.who(end);
            String text = end.text().substring(end.text().indexOf(": ") + 1).strip();
            lines.addAll(shortened(indented((where.strip() + "  " + text).strip(), "  ")));
        });
        lines.add("");
        addFaults(lines, plan, whole);
        List<String> events = eventLines();
        if (!events.isEmpty()) {
            lines.add("");
            lines.add("Events that led to the failure (times in ms):");
            lines.addAll(events);
        }
        return lines;
    }

    /** Returns one line for each event of the {@link #slice}, or nothing if the slice has only the violation. */
    public List<String> eventLines() {
        List<Event> slice = slice();
        int width = slice.stream()
                .mapToInt(event -> Math.min(WHO_MAX, sentences.who(event).length()))
                .max()
                .orElse(0);
        return slice.size() > 1
                ? slice.stream().map(event -> line(event, width)).toList()
                : List.of();
    }

    /** Omits the middle of a long text. */
    private static List<String> shortened(List<String> lines) {
        if (lines.size() <= TEXT_LINES_MAX) {
            return lines;
        }
        List<String> some = new ArrayList<>(lines.subList(0, TEXT_LINES_MAX / 2));
        some.add("      …");
        some.addAll(lines.subList(lines.size() - TEXT_LINES_MAX / 2, lines.size()));
        return some;
    }

    private void addFaults(List<String> lines, Plan plan, Plan whole) {
        String operations = whole.operations().isEmpty()
                ? ""
                : " and " + count(plan.operations().size(), whole.operations().size(), "operation");
        List<String> needed = new ArrayList<>();
        plan.faults().stream().limit(SHOWN_OF_EACH).forEach(fault -> {
            String text = FaultDescription.of(fault.fault(), chronicle::nameOf);
            needed.addAll(indented(Sentences.time(fault.at()) + "  " + text, "  "));
            if (otherwise.containsKey(fault)) {
                needed.addAll(indented("without it " + otherwise.get(fault), "      "));
            }
        });
        addMore(needed, plan.faults().size());
        plan.operations().stream()
                .limit(SHOWN_OF_EACH)
                .forEach(operation ->
                        needed.addAll(indented(Sentences.time(operation.at()) + "  " + operation.operation(), "  ")));
        addMore(needed, plan.operations().size());
        lines.add((plan.equals(whole) ? "The run had " : "The failure needs ")
                + count(plan.faults().size(), whole.faults().size(), "fault")
                + operations
                + (needed.isEmpty() ? "." : ":"));
        lines.addAll(needed);
    }

    private static void addMore(List<String> lines, int all) {
        if (all > SHOWN_OF_EACH) {
            lines.add("  … and " + (all - SHOWN_OF_EACH) + " more");
        }
    }

    private static String count(int count, int all, String what) {
        String counted = count == 0 ? "no " + what : count + " " + what + (count == 1 ? "" : "s");
        return count == all ? counted : counted + " (of " + all + ")";
    }

    private String line(Event event, int width) {
        String who = sentences.who(event);
        String text = String.format(
                Locale.ROOT,
                "%13s  %-" + Math.max(1, width) + "s  %s",
                Sentences.time(event.time()),
                who,
                sentences.what(event));
        return text.length() <= WIDTH ? text : text.substring(0, WIDTH - 1) + "…";
    }

    private static List<String> indented(String text, String indent) {
        List<String> lines = new ArrayList<>();
        for (String line : Sentences.wrap(text, WIDTH - indent.length() - 4)) {
            lines.add(indent + (lines.isEmpty() ? "" : "    ") + line);
        }
        return lines;
    }
}
