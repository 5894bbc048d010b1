package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.model.Model;
import dev.ariadne.checker.report.Anomaly.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Distinguishes a stale read from a lost write, in any model. In both, an operation misses the effect of an earlier one. After a stale read, the object
 * continues with that effect. After a lost write, the object continues without it.
 */
final class MissedEffect<S> {
    /** An operation is tried in this many states to find out whether it is a read. */
    private static final int STATES_MAX = 16;

    private static final long STEP_BUDGET = 1_000_000;

    private final Model<S> model;
    private final List<Operation> all;
    private final List<S> states = new ArrayList<>();

    private MissedEffect(Model<S> model, List<Operation> all) {
        this.model = model;
        this.all = all;
        S state = model.initial();
        states.add(state);
        for (int i = 0; i < all.size() && states.size() < STATES_MAX; i++) {
            S next = model.step(state, withoutResult(all.get(i)));
            if (next != null && !next.equals(state)) {
                state = next;
                states.add(state);
            }
        }
    }

    /**
     * @param all the operations on the object, in order of invocation
     * @param missed an operation that completed before the invocation of {@code failing}, and contradicts it
     */
    static <S> Kind kindOf(Model<S> model, List<Operation> all, Operation missed, Operation failing) {
        MissedEffect<S> effect = new MissedEffect<>(model, all);
        if (effect.isRead(failing)) {
            return effect.isMissedByNextUpdate(failing) || effect.isMissedByAllReads(missed, failing)
                    ? Kind.LOST_WRITE
                    : Kind.STALE_READ;
        }
        // An object without reads, such as a lock or a queue, has no writes in the usual sense.
        return all.stream().anyMatch(effect::isRead) ? Kind.LOST_WRITE : Kind.CONTRADICTION;
    }

    /** A model need not declare its reads, so an operation also counts as a read if it changes none of the tried states. */
    private boolean isRead(Operation operation) {
        Operation call = withoutResult(operation);
        return model.readOnly(operation) || states.stream().allMatch(state -> state.equals(model.step(state, call)));
    }

    private static Operation withoutResult(Operation operation) {
        return operation.ended(Outcome.UNKNOWN, null);
    }

    /** Returns whether the updates contradict each other by the time at which the first one after the read completes. */
    private boolean isMissedByNextUpdate(Operation read) {
        List<Operation> updates = all.stream().filter(each -> !isRead(each)).toList();
        Optional<Operation> next = updates.stream()
                .filter(each -> each.ok() && each.invoked().event() > read.deadline())
                .min(Comparator.comparingInt(Operation::deadline));
        if (next.isEmpty()) {
            return false;
        }
        Prefix prefix = new Prefix(updates, next.get().deadline());
        return new RelaxedHistory<>(model, prefix).order(prefix.completed(), STEP_BUDGET) == RelaxedHistory.Order.NONE;
    }

    /** One client's reads are not enough, because a lagging replica returns the same results. */
    private boolean isMissedByAllReads(Operation missed, Operation read) {
        List<Operation> later = all.stream()
                .filter(each -> each.ok() && each.invoked().event() > missed.deadline())
                .filter(each -> each.function().equals(read.function()) && Objects.equals(each.input(), read.input()))
                .toList();
        return later.stream().map(Operation::process).distinct().count() > 1
                && later.stream().allMatch(each -> Objects.equals(each.output(), read.output()));
    }
}
