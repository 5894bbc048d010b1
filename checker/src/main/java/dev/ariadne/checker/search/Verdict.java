package dev.ariadne.checker.search;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.model.Partition;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The verdict on a history, which is linearizable only if all of its objects are.
 *
 * @param objects the verdict on each object, in order of first use
 * @param outcomes the numbers of successful, failed and indeterminate operations, if {@link LinearizabilityChecker} has
 *     checked a whole history
 * @param vacuity the reason, if the history is linearizable only because no read or none of its writes has succeeded; the
 *     answer is then unknown
 */
public record Verdict(List<OfObject> objects, Optional<OutcomeCounts> outcomes, Optional<String> vacuity) {
    private static final OfObject NONE = new OfObject(null, ObjectVerdict.linearizable(0, 0));

    /** The verdict on one object. The key is null if the operations have none. */
    public record OfObject(@Nullable Object key, ObjectVerdict verdict) {}

    public Verdict {
        objects = List.copyOf(objects);
    }

    /** Creates a verdict without the numbers of operations. */
    public Verdict(List<OfObject> objects) {
        this(objects, Optional.empty(), Optional.empty());
    }

    /** Returns this verdict on the partitions of a history, with its counts, and as unknown if it is vacuous. */
    @Internal
    public Verdict about(History history, List<Partition> partitions) {
        OutcomeCounts counts = OutcomeCounts.of(history);
        return new Verdict(
                objects, Optional.of(counts), isLinearizable() ? Vacuity.of(partitions, counts) : Optional.empty());
    }

    /** Returns whether the history shows nothing about the system; see {@link #vacuity}. */
    public boolean isVacuous() {
        return vacuity.isPresent();
    }

    /** Returns the most severe answer of any object. */
    public Answer answer() {
        return worst().verdict().answer();
    }

    public boolean isLinearizable() {
        return answer() == Answer.LINEARIZABLE;
    }

    /**
     * Returns the key of the object with the most severe answer, or null if it has no key or the history is
     * linearizable.
     */
    public @Nullable Object key() {
        return isLinearizable() ? null : worst().key();
    }

    /** Returns the {@link ObjectVerdict#event} of the object with the most severe answer. */
    public OptionalInt event() {
        return worst().verdict().event();
    }

    /** Returns the {@link ObjectVerdict#reason} of the object with the most severe answer. */
    public String reason() {
        return worst().verdict().reason();
    }

    /** Returns the total number of model steps. */
    public long steps() {
        return objects.stream().mapToLong(object -> object.verdict().steps()).sum();
    }

    /** Returns the number of operations checked, which excludes failed ones. */
    public int operations() {
        return objects.stream()
                .mapToInt(object -> object.verdict().operations())
                .sum();
    }

    /** Returns the object with the most severe answer. The earliest event breaks ties. */
    private OfObject worst() {
        if (vacuity.isPresent()) {
            return new OfObject(null, ObjectVerdict.unknown(0, 0, 0, vacuity.get()));
        }
        OfObject worst = NONE;
        for (OfObject object : objects) {
            int order = object.verdict().answer().compareTo(worst.verdict().answer());
            if (order > 0 || (order == 0 && event(object) < event(worst))) {
                worst = object;
            }
        }
        return worst;
    }

    private static int event(OfObject object) {
        return object.verdict().event().orElse(0);
    }
}
