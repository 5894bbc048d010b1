package dev.ariadne.sim.suite.requests;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import dev.ariadne.sim.effects.compare.ColumnMask;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.suite.requests.Conclusion.Comparison;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The facts that a plan stores about an anomaly. They show whether a later run could have detected the same anomaly. */
public record SavedAnomaly(Plan plan) {
    /** Returns a copy of the plan with the facts about an anomaly. */
    public static Plan addTo(Plan plan, Anomaly anomaly) {
        Plan result = plan.withKnob(Knob.SAVED_EXPERIMENT, anomaly.subject().text())
                .withKnob(Knob.SAVED_OTHER_REQUEST, String.valueOf(anomaly.hasOtherRequest()))
                .withKnob(Knob.SAVED_TABLES, String.join(",", anomaly.tables()));
        List<ColumnMask> columns = anomaly.mismatch().columns();
        return columns.isEmpty()
                ? result
                : result.withKnob(
                        Knob.SAVED_COLUMNS,
                        columns.stream().map(SavedAnomaly::textOf).collect(Collectors.joining(",")));
    }

    /** The name is encoded, because a member of a JSON value can contain any character. */
    private static String textOf(ColumnMask mask) {
        return URLEncoder.encode(mask.column(), UTF_8) + (mask.detail() == ColumnMask.EXACT ? "" : "=" + mask.detail());
    }

    private static ColumnMask parseMask(String text) {
        List<String> parts = Splitter.on('=').splitToList(text);
        Integer detail = parts.size() > 1 ? Ints.tryParse(parts.get(1)) : null;
        return new ColumnMask(
                URLDecoder.decode(parts.get(0), UTF_8), Objects.requireNonNullElse(detail, ColumnMask.EXACT));
    }

    private boolean hasSubject(Subject subject) {
        return subject.text().equals(plan.knob(Knob.SAVED_EXPERIMENT));
    }

    /** Says why the absence of the anomaly from an exploration of its call proves nothing. */
    public Optional<String> gapIn(Conclusion conclusion) {
        if (!conclusion.isChecked()) {
            return Optional.of(conclusion.obstacle());
        }
        List<String> tables = conclusion.unstableTables().stream()
                .filter(table -> !plan.has(Knob.SAVED_TABLES)
                        || listOf(Knob.SAVED_TABLES).contains(table))
                .toList();
        if (!tables.isEmpty()) {
            return Optional.of(notComparable("rows", tables));
        }
        List<Comparison> own = conclusion.comparisons().stream()
                .filter(this::repeatsExperiment)
                .toList();
        Optional<String> excused =
                own.stream().flatMap(each -> each.excused().stream()).findFirst();
        if (excused.isPresent()) {
            return Optional.of("Ariadne cannot check the " + excused.get() + ".");
        } else if (!own.isEmpty()) {
            List<String> columns = hiddenColumnsIn(own);
            return columns.isEmpty() ? Optional.empty() : Optional.of(notComparable("values", columns));
        } else if (!hasSubject(Subject.fault(conclusion.call().endpoint()))) {
            return Optional.of("The other request of " + plan.knob(Knob.SAVED_EXPERIMENT) + " no longer succeeds.");
        }
        // A request with a single commit has no place for the failure any more.
        return conclusion.writesInBackground()
                ? Optional.of("Another thread writes after the request's commit, and that write cannot be failed.")
                : Optional.empty();
    }

    /** A race with another call of the endpoint has the same subject as a race with the request's copy. */
    private boolean repeatsExperiment(Comparison comparison) {
        return hasSubject(comparison.subject())
                && (!plan.has(Knob.SAVED_OTHER_REQUEST)
                        || comparison.hasOtherRequest() == Boolean.parseBoolean(plan.knob(Knob.SAVED_OTHER_REQUEST)));
    }

    /** Returns the anomaly's columns whose masks hide more than they did when the anomaly was found. */
    private List<String> hiddenColumnsIn(List<Comparison> comparisons) {
        List<ColumnMask> current =
                comparisons.stream().flatMap(each -> each.masks().stream()).toList();
        return listOf(Knob.SAVED_COLUMNS).stream()
                .map(SavedAnomaly::parseMask)
                .filter(saved -> current.stream().anyMatch(mask -> mask.hidesMoreThan(saved)))
                .map(ColumnMask::column)
                .toList();
    }

    private List<String> listOf(Knob knob) {
        return Splitter.on(',').omitEmptyStrings().splitToList(plan.knob(knob));
    }

    private static String notComparable(String what, List<String> names) {
        return "The " + what + " of " + String.join(", ", names)
                + " cannot be compared, because they differ between equal serial runs.";
    }
}
