package dev.ariadne.checker.search;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.model.Model;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks a history while it is being recorded, and reports a violation as soon as no outcome of the open operations
 * could explain the events so far. Events must arrive in order. This class is not thread-safe.
 *
 * <p>Each of the model's objects, usually a key, is checked separately. For range reads, use
 * {@link dev.ariadne.checker.model.Models#joinedKeyValue} from the start, because the possible states of separate keys
 * cannot be combined later.
 *
 * <p>The verdict treats all open operations as indeterminate. A check of the finished history also finds any violation
 * that is reported here. That check knows the outcomes of all operations, so it may report an earlier completion.
 */
public final class OnlineChecker {
    private final Model<?> model;
    private final long stepBudget;
    private final OnlineTuning tuning;
    private final Map<@Nullable Object, OnlineObject> objects = new LinkedHashMap<>();

    /** Maps the invocation event of each open operation to its number within its object. */
    private final Map<Integer, Integer> open = new LinkedHashMap<>();

    /** Checks the other meaning of a nil read, or is null if the model has only one. */
    private final @Nullable OnlineChecker ifNilIsAbsent;

    private Answer answer = Answer.LINEARIZABLE;
    private int invoked;
    private int succeeded;
    private int failed;

    /**
     * Creates a checker.
     *
     * @param stepBudget the number of model steps after which an object is no longer checked
     */
    public OnlineChecker(Model<?> model, long stepBudget) {
        this(model, stepBudget, OnlineTuning.USUAL);
    }

    OnlineChecker(Model<?> model, long stepBudget, OnlineTuning tuning) {
        checkArgument(stepBudget > 0, "step budget %s", stepBudget);
        this.model = model;
        this.stepBudget = stepBudget;
        this.tuning = tuning;
        Model<?> stricter = model.withNilAsAbsent();
        ifNilIsAbsent = stricter == null ? null : new OnlineChecker(stricter, stepBudget, tuning);
    }

    /** Reports an invocation. The operation must have the outcome {@code UNKNOWN} and no completion. */
    public void invoke(Operation operation) {
        checkArgument(!operation.ok() && operation.completed() == null, "%s has already completed", operation);
        OnlineObject object =
                objects.computeIfAbsent(model.object(operation), unused -> new OnlineObject(model, stepBudget, tuning));
        open.put(operation.invoked().event(), object.invoke(operation));
        invoked++;
        if (ifNilIsAbsent != null) {
            ifNilIsAbsent.invoke(operation);
        }
    }

    /**
     * Reports that an operation has completed. The checker matches it to the earlier call of {@link #invoke} by its
     * invocation event number.
     *
     * @return the current {@link #answer}
     * @throws IllegalArgumentException if the answer depends on the unstated meaning of a nil read
     */
    public Answer complete(Operation operation) {
        Integer number = open.remove(operation.invoked().event());
        checkArgument(number != null, "%s completes but is not open", operation);
        OnlineObject object = objects.get(model.object(operation));
        checkArgument(object != null, "%s completes on a different object than its invocation", operation);
        Answer ofObject = object.complete(number, operation);
        if (operation.ok()) {
            succeeded++;
        } else if (operation.outcome() == Outcome.FAIL) {
            failed++;
        }
        if (ofObject.compareTo(answer) > 0) {
            answer = ofObject;
        }
        if (ifNilIsAbsent != null
                && ifNilIsAbsent.complete(operation) == Answer.NOT_LINEARIZABLE
                && answer == Answer.LINEARIZABLE) {
            throw NilReads.ambiguity();
        }
        return answer;
    }

    /**
     * Returns the answer so far. {@code NOT_LINEARIZABLE} is final. {@code UNKNOWN} means that an object's budget ran
     * out, or that its states were approximated because of high concurrency and the approximation was not enough to
     * decide.
     */
    public Answer answer() {
        return answer;
    }

    /** Returns the numbers of operations on which the {@link #answer} rests. Open operations count as indeterminate. */
    public OutcomeCounts outcomes() {
        return new OutcomeCounts(succeeded, failed, invoked - succeeded - failed);
    }
}
