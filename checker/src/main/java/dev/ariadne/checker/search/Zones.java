package dev.ariadne.checker.search;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.CellModel;
import dev.ariadne.checker.model.Model;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * An engine that uses only the fast paths. It checks registers, strings, queues and grow-only sets with unique values
 * in about linear time, without a search (for registers, see Gibbons and Korach 1997). For other sets, it tracks each
 * element separately. For counters, it searches for the additions between each read and the next. It rejects all other
 * histories.
 */
@Internal
public final class Zones implements Engine {
    private static final String REFUSAL = "the zones engine supports only registers, key-value, append-kv and queues"
            + " whose written values are unique and differ from the initial one, and simple set and counter histories;"
            + " try another engine";

    @Override
    public <S> ObjectVerdict check(Model<S> model, List<Operation> operations, Limits limits) {
        for (FastPath path : FastPath.ALL) {
            ObjectVerdict verdict = path.check(model, operations, limits);
            if (verdict != null) {
                return verdict;
            }
        }
        LinearizabilityChecker.refuseMalformed(model, operations);
        throw new IllegalArgumentException(REFUSAL);
    }

    @Override
    public boolean showsAll(Model<?> model) {
        return model instanceof CellModel;
    }
}
