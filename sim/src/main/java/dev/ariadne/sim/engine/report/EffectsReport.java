package dev.ariadne.sim.engine.report;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import dev.ariadne.sim.effects.EffectsSummary;
import dev.ariadne.sim.text.Quantities;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Adds up the compared and the excused operations of a batch, and renders them for the user's review. */
public final class EffectsReport {
    private static final int OPERATIONS_NAMED = 5;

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
                    "<h2>Effects of " + CoveragePage.escape(workload)
                            + "</h2>\n<p>The requests have these effects without faults. Ariadne treats them as correct, so read them once.</p>\n");
            for (EffectsSummary.OfRequest request : summary.requests()) {
                html.append(changes(
                                "<b>" + CoveragePage.escape(request.name()) + "</b>",
                                request.result(),
                                request.changes()))
                        .append(changes("Its repetition", request.resultAgain(), request.changesAgain()));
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

    private static String changes(String subject, String result, List<String> changes) {
        return "<p>" + subject + " " + CoveragePage.escape(result)
                + (changes.isEmpty() ? ", and changed no data that is compared." : ":") + "</p>\n"
                + CoveragePage.list("", changes);
    }
}
