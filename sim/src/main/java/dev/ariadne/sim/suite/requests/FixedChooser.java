package dev.ariadne.sim.suite.requests;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Explores a selection that is known in advance.
 *
 * @param awaited the calls after whose explorations the run ends
 */
public record FixedChooser(Selection selection, Set<CallId> awaited, BooleanSupplier hasNoTime) implements CallChooser {
    public FixedChooser(Selection selection, BooleanSupplier hasNoTime) {
        this(selection, selection.calls(), hasNoTime);
    }

    @Override
    public boolean selects(CallId call) {
        return selection.calls().contains(call);
    }

    @Override
    public Optional<Scope> nextScope(CallId call, List<Conclusion> earlier) {
        return selection.scopesOf(call).stream().skip(earlier.size()).findFirst();
    }

    @Override
    public boolean isSpent() {
        return hasNoTime.getAsBoolean();
    }

    @Override
    public boolean isComplete(List<Conclusion> concluded) {
        Multiset<CallId> counts = HashMultiset.create(Lists.transform(concluded, Conclusion::call));
        return isSpent()
                || awaited.stream()
                        .allMatch(call ->
                                counts.count(call) >= selection.scopesOf(call).size());
    }
}
