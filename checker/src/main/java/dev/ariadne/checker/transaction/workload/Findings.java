package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.transaction.model.Decision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The findings of a workload check, grouped by kind, with descriptions of the first few of each. */
public final class Findings {
    /** The maximum number of descriptions for each kind. */
    private static final int REPORTED_MAX = 5;

    /** The findings of one kind. */
    public record Finding(String kind, boolean forbidden, List<Object> subjects, List<String> words) {}

    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    private @Nullable String undecided;
    private OutcomeCounts counts = new OutcomeCounts(0, 0, 0);

    /** Records a violation. */
    void forbidden(String kind, @Nullable Object subject, String words) {
        add(kind, true, subject, words);
    }

    /** Records an observation that is worth reporting but is not a violation. */
    void allowed(String kind, @Nullable Object subject, String words) {
        add(kind, false, subject, words);
    }

    private void add(String kind, boolean forbidden, @Nullable Object subject, String words) {
        Finding finding = findings.computeIfAbsent(
                kind, unused -> new Finding(kind, forbidden, new ArrayList<>(), new ArrayList<>()));
        finding.subjects.add(subject == null ? "nil" : subject);
        if (finding.words.size() < REPORTED_MAX) {
            finding.words.add(words);
        }
    }

    /** Records a statistic that is reported with any verdict. */
    void fact(String name, @Nullable Object value) {
        facts.put(name, value);
    }

    /** Makes the verdict unknown for the given reason, unless there is a violation. */
    void undecided(String why) {
        undecided = why;
    }

    /** Counts the outcomes of the history that was checked. */
    void count(History history) {
        counts = OutcomeCounts.of(history);
    }

    /** Returns the numbers of successful, failed and indeterminate operations. */
    public OutcomeCounts outcomes() {
        return counts;
    }

    public Decision decision() {
        if (findings.values().stream().anyMatch(Finding::forbidden)) {
            return Decision.BROKEN;
        }
        return undecided == null ? Decision.HOLDS : Decision.UNKNOWN;
    }

    /** Returns why the history cannot be decided, or null if it can. */
    public @Nullable String undecided() {
        return undecided;
    }

    /** Returns the findings by kind, in order of first occurrence. */
    public List<Finding> findings() {
        return List.copyOf(findings.values());
    }

    public Map<String, @Nullable Object> facts() {
        return facts;
    }

    static String place(Operation operation) {
        return "process " + operation.client() + " at event "
                + operation.invoked().event();
    }

    static String name(@Nullable Object value) {
        return EdnWriter.excerpt(value);
    }
}
