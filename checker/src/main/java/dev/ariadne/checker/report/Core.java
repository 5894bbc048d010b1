package dev.ariadne.checker.report;

import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A small set of operations that contradict each other, and thereby prove that an object's history is not linearizable.
 *
 * <p><b>Definition.</b> To <em>relax</em> an operation is to make it optional. It may still take effect as recorded:
 * once, within its interval, and with its recorded output. A relaxed write can therefore still supply the value of a
 * read. A core is a set of successful operations such that the history is not linearizable when all other operations
 * are relaxed. The core is minimal if relaxing any one of its own operations as well makes the history linearizable.
 *
 * <p><b>Why a core proves the violation.</b> A valid order of the whole history contains every successful operation and
 * some indeterminate ones, each within its interval. It would also be a valid order of the relaxed history. The relaxed
 * history has no valid order, so the whole history has none. Operations that complete after the failing event are
 * relaxed too, so the core is contradictory regardless of their outcomes.
 *
 * <p>Removing the other operations instead of relaxing them would not work: without its write, every read returns a
 * value that was never written. Another alternative is to let them take effect at any time and any number of times, but
 * that would give larger cores that explain nothing more. If a thousand writes of 1 complete before a write of 2, a
 * later read of 1 is stale. The core is the write of 2 and that read, and it is irrelevant which write of 1 the read
 * saw. The writes that the core's reads may have seen are listed separately in {@link #suppliers}.
 *
 * <p><b>Elements.</b> On a large object, relaxed operations produce too many states to enumerate. If the object
 * consists of elements, the core therefore refers to a projection onto a few of them ({@link View}). The projection has
 * no valid order, so the whole history has none. Minimality then also refers to the projection.
 *
 * <p><b>Long histories.</b> If there are still too many states, or the core is large, the operations that completed up
 * to some event near the end are not relaxed. The core then contradicts every state that the object can have had at
 * that event.
 *
 * <p>Relaxing is monotone: a linearizable history stays linearizable. A minimal core can therefore be found cheaply by
 * bisection (Junker's QuickXplain, 2004), where each query is a search with few required operations. The operation that
 * completes at the failing event is in every core, because the history up to that event is linearizable without it.
 *
 * @param elements the elements to which the history was projected, or empty for the whole object
 * @param since the event up to which no successful operation is relaxed, or 0
 * @param operations the core, in order of invocation
 * @param suppliers for a cell, the other operations that write a value that the core requires directly or indirectly,
 *     in order of invocation. No operation outside this list could affect the core, even if it ran at any time and any
 *     number of times. The list is empty for other models
 * @param failing the core's operation whose completion no order explains
 * @param minimal false if the budget did not suffice to prove minimality; the core still proves the violation
 * @param rechecked whether the core was verified by brute force, which is done for small histories
 * @param steps the model steps and events that the search for the core used
 */
@Internal
public record Core(
        List<?> elements,
        int since,
        List<Operation> operations,
        List<Operation> suppliers,
        Operation failing,
        boolean minimal,
        boolean rechecked,
        long steps) {
    public Core {
        elements = List.copyOf(elements);
        operations = List.copyOf(operations);
        suppliers = List.copyOf(suppliers);
    }

    /** Finds a core among an object's operations. {@code event} is the first completion that no order explains. */
    public static <S> Core of(Model<S> model, List<Operation> operations, int event, long stepBudget) {
        return CoreFinder.find(View.of(model, operations, event), stepBudget).unabridged(operations);
    }

    /** Returns this core with the original operations from {@code all} in place of the projected ones. */
    Core unabridged(List<Operation> all) {
        if (elements.isEmpty()) {
            return this;
        }
        Map<Integer, Operation> byInvocation = new LinkedHashMap<>();
        all.forEach(operation -> byInvocation.put(operation.invoked().event(), operation));
        List<Operation> whole = operations.stream()
                .map(operation -> whole(byInvocation, operation))
                .toList();
        return new Core(elements, since, whole, suppliers, whole(byInvocation, failing), minimal, rechecked, steps);
    }

    private static Operation whole(Map<Integer, Operation> byInvocation, Operation seen) {
        return Objects.requireNonNull(byInvocation.get(seen.invoked().event()));
    }
}
