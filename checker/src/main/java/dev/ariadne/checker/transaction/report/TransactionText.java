package dev.ariadne.checker.transaction.report;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Reason;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Formats transactions briefly. Steps on irrelevant keys are only counted, and long lists are shortened to their ends.
 */
final class TransactionText {
    private static final int STEPS_MAX = 12;
    private static final int ELEMENTS_MAX = 6;

    private final TransactionHistory history;

    TransactionText(TransactionHistory history) {
        this.history = history;
    }

    /** Returns the name of the transaction at an index in a cycle. */
    static String name(int index) {
        return "T" + (index + 1);
    }

    /** Describes each transaction: its process, its events and its relevant steps. */
    List<String> transactions(Occurrence occurrence) {
        Set<@Nullable Object> keys = keys(occurrence);
        return occurrence.transactions().stream()
                .map(transaction -> "(" + place(transaction) + "): " + String.join(", ", steps(transaction, keys)))
                .toList();
    }

    /** Returns the relevant keys. An empty set means that all keys are relevant. */
    static Set<@Nullable Object> keys(Occurrence occurrence) {
        Set<@Nullable Object> keys = new LinkedHashSet<>();
        if (occurrence.reasons().isEmpty()) {
            keys.add(occurrence.key());
        }
        for (Reason reason : occurrence.reasons()) {
            if (reason.firstStep() >= 0) {
                keys.add(reason.key());
            }
        }
        return keys;
    }

    /** @param order the edge of a cycle that the text explains, or an empty string */
    record Sentence(String order, String text) {}

    /** Returns the {@link #sentences} as plain text. */
    List<String> reasons(Occurrence occurrence) {
        return sentences(occurrence).stream()
                .map(each -> each.order.isEmpty() ? each.text : each.order + ": " + each.text)
                .toList();
    }

    /** Returns sentences that explain the anomaly. */
    List<Sentence> sentences(Occurrence occurrence) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < occurrence.transactions().size(); i++) {
            names.add(name(i));
        }
        if (occurrence.reasons().isEmpty()) {
            return List.of(new Sentence("", occurrence.words(names)));
        }
        List<Sentence> reasons = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String first = names.get(i);
            String second = names.get((i + 1) % names.size());
            Reason reason = occurrence.reasons().get(i);
            reasons.add(new Sentence(
                    first + " before " + second + " (" + reason.kind().title() + ")", reason.words(first, second)));
        }
        reasons.add(new Sentence("", "so " + names.get(0) + " would have to come before itself"));
        return reasons;
    }

    /** Describes a transaction's process and events, and its outcome unless it committed. */
    String place(int transaction) {
        String process = "process " + EdnWriter.excerpt(history.processName(transaction));
        int ended = history.ended(transaction);
        if (ended == TransactionHistory.NEVER) {
            return process + ", event " + history.invoked(transaction) + ", never ended";
        }
        return process + ", events " + history.invoked(transaction) + " to " + ended
                + switch (history.outcome(transaction)) {
                    case OK -> "";
                    case FAIL -> ", aborted";
                    case UNKNOWN -> ", outcome unknown";
                };
    }

    /** Formats the steps on the given keys, or all steps if the set is empty. */
    List<String> steps(int transaction, Set<@Nullable Object> keys) {
        List<String> told = new ArrayList<>();
        int left = 0;
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            boolean matters = keys.isEmpty() || keys.contains(history.keyName(history.key(step)));
            if (matters && told.size() < STEPS_MAX) {
                told.add(step(step));
            } else {
                left++;
            }
        }
        if (left > 0) {
            told.add(left + (left == 1 ? " other step" : " other steps"));
        }
        return told;
    }

    private String step(int step) {
        String key = history.keyText(step);
        if (!history.isRead(step)) {
            String verb = history.kind() == ObjectKind.LIST_APPEND ? "append " : "write ";
            return verb + history.valueText(step) + " to " + key;
        }
        return "read " + key + (history.value(step) == TransactionHistory.UNKNOWN ? "" : " -> " + answer(step));
    }

    private String answer(int read) {
        if (history.kind() == ObjectKind.RW_REGISTER) {
            return history.valueText(read);
        }
        int list = history.value(read);
        int length = history.length(list);
        int first = length <= ELEMENTS_MAX ? 0 : length - ELEMENTS_MAX + 1;
        List<String> elements = new ArrayList<>();
        if (first > 0) {
            elements.add("…" + first + " more…");
        }
        for (int i = first; i < length; i++) {
            elements.add(EdnWriter.excerpt(history.valueName(history.element(list, i))));
        }
        return "[" + String.join(" ", elements) + "]";
    }
}
