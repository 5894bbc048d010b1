package dev.ariadne.sim.engine.report;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.effects.compare.EffectsSummary;
import dev.ariadne.sim.effects.compare.EffectsSummary.Changes;
import dev.ariadne.sim.observe.RowChange;
import dev.ariadne.sim.story.Page;
import dev.ariadne.sim.story.RowsHtml;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds up the compared and the excused operations of a batch, and renders them for the user's review. */
public final class EffectsReport {
    private static final int OPERATIONS_NAMED = 5;
    private static final int CHANGES_SHOWN = 5;

    private final Map<String, EffectsSummary> byWorkload = new LinkedHashMap<>();
    private final Map<String, String> notCompared = new TreeMap<>();
    private final Multiset<String> excused = TreeMultiset.create();
    private final ListMultimap<String, String> examples = ArrayListMultimap.create();
    private long operations;
    private long races;
    private long excusedOperations;

    /** @param run returns the option that replays the run */
    public void add(EffectsSummary summary, Supplier<String> run) {
        byWorkload.putIfAbsent(summary.workload(), summary);
        notCompared.putAll(summary.notCompared());
        operations += summary.operations();
        excusedOperations += summary.excuses().values().stream()
                .flatMap(List::stream)
                .distinct()
                .count();
        races += summary.races();
        summary.excuses().forEach((reason, ids) -> {
            if (excused.add(reason, ids.size()) < OPERATIONS_NAMED) {
                examples.put(reason, String.join(", ", Iterables.limit(ids, OPERATIONS_NAMED)) + " in " + run.get());
            }
        });
    }

    public boolean isEmpty() {
        return byWorkload.isEmpty();
    }

    public List<String> lines() {
        return isEmpty()
                ? List.of()
                : List.of("Effects: " + Quantities.count(operations, "operation") + " compared, including "
                        + Quantities.count(races, "race") + "; " + excusedOperations + " excused; "
                        + Quantities.count(notCompared.size(), "column") + " not compared exactly");
    }

    String html() {
        StringBuilder html = new StringBuilder(CoveragePage.list("", lines()));
        byWorkload.forEach((workload, summary) -> {
            html.append(
                    "<h2>Effects of " + Page.escape(workload)
                            + "</h2>\n<p>The requests have these effects without faults. Ariadne treats them as correct, so read them once.</p>\n");
            for (EffectsSummary.OfRequest request : summary.requests()) {
                List<RowChange> shown = new ArrayList<>();
                html.append("<section class=request><h3>" + Page.escape(request.name()) + "</h3>\n")
                        .append(changes("The request", request.result(), request.changes(), shown))
                        .append(changes("Its repetition", request.resultAgain(), request.changesAgain(), shown))
                        .append("</section>\n");
            }
            html.append(CoveragePage.list("<h2>Limits of the check</h2>\n", summary.limits()));
        });
        List<String> columns = notCompared.entrySet().stream()
                .map(each -> each.getKey() + ": " + each.getValue() + ".")
                .toList();
        List<String> excuses = excused.elementSet().stream()
                .map(reason -> reason + ". " + Quantities.count(excused.count(reason), "operation") + ", such as "
                        + String.join("; ", examples.get(reason)))
                .toList();
        return html
                + CoveragePage.list("<h2>Data that was not compared</h2>\n", columns)
                + CoveragePage.list("<h2>Excused operations</h2>\n", excuses);
    }

    /** @param shown the changes that the page already shows for this request; this method adds to them */
    private static String changes(String subject, String result, Changes changes, List<RowChange> shown) {
        List<String> lines = new ArrayList<>();
        // Added and removed rows matter most, and the members of one JSON value can fill the list.
        changes.owned().stream()
                .sorted(Comparator.comparing(change -> !change.column().isEmpty()))
                .forEach(change -> lines.add(
                        line(change, RowsHtml.value(change.before()) + " → " + RowsHtml.value(change.after()), shown)));
        int rows = (int) changes.owned().stream()
                .filter(change -> change.column().isEmpty())
                .count();
        lines.addAll(
                rows,
                Stream.concat(
                                changes.unowned().stream()
                                        .map(change -> line(
                                                change, RowsHtml.value(change.after()) + " without an owner", shown)),
                                changes.shared().stream()
                                        .map(change -> line(change, RowsHtml.value(change.after()), shown)))
                        .toList());
        shown.addAll(changes.owned());
        shown.addAll(changes.unowned());
        String sentence = "<p>" + subject + " " + Page.escape(result);
        return lines.isEmpty()
                ? sentence + ", and changed no data that is compared.</p>\n"
                : sentence + ":</p>\n<div class=changes>" + RowsHtml.folded(lines, CHANGES_SHOWN, "more change")
                        + "</div>\n";
    }

    private static String line(RowChange change, String amount, List<RowChange> shown) {
        boolean isRepeated = !change.cells().isEmpty()
                && shown.stream()
                        .anyMatch(other -> other.table().equals(change.table())
                                && other.cells().equals(change.cells()));
        return "<div class=change><div class=fact><b>" + Page.escape(change.label()) + "</b> " + amount
                + "</div> " + (isRepeated ? "<em>with the same values as above</em>" : RowsHtml.cells(change.cells()))
                + "</div>\n";
    }
}
