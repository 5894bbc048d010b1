package dev.ariadne.sim.workload.checks;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Range;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Failure;
import dev.ariadne.sim.workload.load.LoadCheck;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Records the attempts of a load's operations, so that a report can guess which of many faults has caused a failure. Times are nanoseconds. */
public final class Symptoms implements LoadCheck {
    private final List<String> acknowledgedIds;
    private final boolean retries;
    private final LongSupplier clock;
    private final Map<String, Range<Long>> firstAttempts = new LinkedHashMap<>();
    private final ListMultimap<String, Failed> failures = LinkedListMultimap.create();

    private record Failed(long start, long end, String text) {}

    /**
     * An operation that a failure concerns.
     *
     * @param attempts the attempts in which it may have gone wrong, in order; never empty
     */
    public record Symptom(List<Range<Long>> attempts) {
        public long firstEnd() {
            return attempts.get(0).upperEndpoint();
        }

        public boolean includes(long time) {
            return attempts.stream().anyMatch(attempt -> attempt.contains(time));
        }
    }

    /** @param acknowledgedIds a view of the operations that have succeeded */
    public Symptoms(List<String> acknowledgedIds, boolean retries, LongSupplier clock) {
        this.acknowledgedIds = acknowledgedIds;
        this.retries = retries;
        this.clock = clock;
    }

    @Override
    public void operationEnded(Call call, @Nullable Throwable thrown, boolean counts) {
        firstAttempts.putIfAbsent(call.id(), Range.closed(call.start(), clock.getAsLong()));
    }

    @Override
    public void operationFailed(Call call, Failure failure, boolean needsCause) {
        failures.put(call.id(), new Failed(call.start(), failure.at(), failure.text()));
    }

    /** Returns the operations that a failure disputes. If it disputes no successful operation, the result also has those that never recovered. */
    public Stream<Symptom> find(Predicate<String> isDisputed) {
        Set<String> acknowledged = new TreeSet<>(acknowledgedIds);
        boolean concernsOutage = acknowledged.stream().noneMatch(isDisputed);
        // Without retries, a failed operation is normal as long as a later operation succeeds.
        long normalUntil = retries
                ? 0
                : Maps.filterKeys(firstAttempts, acknowledged::contains).values().stream()
                        .mapToLong(Range::upperEndpoint)
                        .max()
                        .orElse(0);
        return firstAttempts.entrySet().stream()
                .filter(first -> isDisputed.test(first.getKey())
                        || (concernsOutage
                                && !acknowledged.contains(first.getKey())
                                && first.getValue().upperEndpoint() > normalUntil))
                .map(first -> symptomOf(
                        failures.get(first.getKey()), acknowledged.contains(first.getKey()), first.getValue()));
    }

    /** An operation that never succeeds went wrong before it first failed with its final error. */
    private static Symptom symptomOf(List<Failed> failed, boolean hasSucceeded, Range<Long> first) {
        List<Range<Long>> attempts = failed.stream()
                .takeWhile(each ->
                        hasSucceeded || !each.text.equals(Objects.requireNonNull(Iterables.getLast(failed)).text))
                .map(each -> Range.closed(each.start, each.end))
                .toList();
        return new Symptom(attempts.isEmpty() ? List.of(first) : attempts);
    }
}
