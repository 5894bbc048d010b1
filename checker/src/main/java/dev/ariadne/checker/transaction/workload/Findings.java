package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.transaction.model.Decision;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What a rule found in a history, by kind: how often, and the first places in words. */
public final class Findings {
    /** So many places of a kind are told. */
    private static final int TOLD_MAX = 5;

    /** What is said of one kind. */
    public record Finding(String kind, boolean forbidden, List<Object> subjects, List<String> words) {}

    private final Map<String, Finding> findings = new LinkedHashMap<>();
    private final Map<String, @Nullable Object> facts = new LinkedHashMap<>();
    private @Nullable String undecided;

    /** Something that the rule forbids. */
    void forbidden(String kind, @Nullable Object subject, String words) {
        add(kind, true, subject, words);
    }

    /** Something that is worth telling and that the rule allows. */
    void allowed(String kind, @Nullable Object subject, String words) {
        add(kind, false, subject, words);
    }

    private void add(String kind, boolean forbidden, @Nullable Object subject, String words) {
        Finding finding = findings.computeIfAbsent(
                kind, unused -> new Finding(kind, forbidden, new ArrayList<>(), new ArrayList<>()));
        finding.subjects.add(subject == null ? "nil" : subject);
        if (finding.words.size() < TOLD_MAX) {
            finding.words.add(words);
        }
    }

    /** A number or a value that is known whatever the answer is. */
    void fact(String name, @Nullable Object value) {
        facts.put(name, value);
    }

    /** Says why nothing can be said, if nothing forbidden is found. */
    void undecided(String why) {
        undecided = why;
    }

    public Decision decision() {
        if (findings.values().stream().anyMatch(Finding::forbidden)) {
            return Decision.BROKEN;
        }
        return undecided == null ? Decision.HOLDS : Decision.UNKNOWN;
    }

    /** Why nothing can be said; null if something can. */
    public @Nullable String undecided() {
        return undecided;
    }

    /** By kind, in the order in which they came up. */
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
