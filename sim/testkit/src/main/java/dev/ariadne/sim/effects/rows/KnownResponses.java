package dev.ariadne.sim.effects.rows;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multisets;
import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * The forms of the responses that have had the status of a success without faults. Each position in a serial order has its own form, because a service
 * may reject a repeated request with that status too.
 */
@SuppressWarnings("serial")
public final class KnownResponses implements Serializable {
    private final Map<Position, ResponseForm> forms = new LinkedHashMap<>();

    /**
     * @param earlier the steps that precede the request
     * @param result see {@link Operation.Attempt#result}
     */
    public record Position(List<Integer> earlier, int step, String result) implements Serializable {
        /** Returns whether the earlier steps are the prefix, followed by any of the other steps. */
        public boolean follows(List<Integer> prefix, List<Integer> others) {
            return earlier.size() >= prefix.size()
                    && earlier.subList(0, prefix.size()).equals(prefix)
                    && Multisets.containsOccurrences(
                            HashMultiset.create(others),
                            HashMultiset.create(earlier.subList(prefix.size(), earlier.size())));
        }
    }

    public void learn(Position position, String body) {
        formAt(position).learn(body);
    }

    public void learn(KnownResponses other) {
        other.forms.forEach((position, form) -> formAt(position).learn(form));
    }

    private ResponseForm formAt(Position position) {
        return forms.computeIfAbsent(position, any -> new ResponseForm());
    }

    public List<ResponseForm> formsOf(int step, Predicate<Position> isRelevant) {
        return forms.entrySet().stream()
                .filter(each -> each.getKey().step == step && isRelevant.test(each.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }
}
