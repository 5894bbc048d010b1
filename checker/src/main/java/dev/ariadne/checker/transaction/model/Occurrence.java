package dev.ariadne.checker.transaction.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One occurrence of an anomaly in a history.
 *
 * @param phenomenon the kind of anomaly
 * @param transactions the transactions involved; in a cycle, each precedes the next and the last precedes the first
 * @param reasons for a cycle, why each transaction precedes the next; otherwise empty
 * @param key the key involved, or null for a cycle
 * @param words an explanation in which {@code %1$s} and so on stand for the transactions; empty for a cycle
 */
public record Occurrence(
        Phenomenon phenomenon,
        List<Integer> transactions,
        List<Reason> reasons,
        @Nullable Object key,
        String words) {
    public Occurrence {
        transactions = List.copyOf(transactions);
        reasons = List.copyOf(reasons);
    }

    /** Returns the explanation with the given names for the transactions. */
    public String words(List<String> names) {
        String named = words;
        for (int i = 0; i < names.size(); i++) {
            named = named.replace("%" + (i + 1) + "$s", names.get(i));
        }
        return named;
    }
}
