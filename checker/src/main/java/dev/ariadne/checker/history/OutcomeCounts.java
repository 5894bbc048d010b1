package dev.ariadne.checker.history;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/** The numbers of successful, failed and indeterminate operations, which every verdict states. */
public record OutcomeCounts(int succeeded, int failed, int indeterminate) {
    /** Counts the operations of a history. An operation that has not completed is indeterminate. */
    public static OutcomeCounts of(History history) {
        return of(history.operations().stream().map(Operation::outcome));
    }

    @Internal
    public static OutcomeCounts of(Stream<Outcome> outcomes) {
        Multiset<Outcome> counts = EnumMultiset.create(Outcome.class);
        outcomes.forEach(counts::add);
        return new OutcomeCounts(counts.count(Outcome.OK), counts.count(Outcome.FAIL), counts.count(Outcome.UNKNOWN));
    }

    /** Returns a line such as "3 operations: 2 succeeded, 0 failed, 1 indeterminate" for the noun "operation". */
    @Internal
    public String text(String noun) {
        int total = succeeded + failed + indeterminate;
        return "%s %s%s: %s succeeded, %s failed, %s indeterminate"
                .formatted(total, noun, total == 1 ? "" : "s", succeeded, failed, indeterminate);
    }

    /** Returns the members of a JSON object. */
    @Internal
    public Map<String, Object> json() {
        Map<String, Object> members = new LinkedHashMap<>();
        members.put("succeeded", succeeded);
        members.put("failed", failed);
        members.put("indeterminate", indeterminate);
        return members;
    }
}
