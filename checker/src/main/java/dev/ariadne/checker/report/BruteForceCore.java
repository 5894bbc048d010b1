package dev.ariadne.checker.report;

import com.google.common.base.Verify;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.model.Model;
import java.util.BitSet;

/**
 * Verifies a core directly against its definition, by trying every order of every subset of the operations. It shares
 * no code with the search, and takes more than exponential time.
 */
final class BruteForceCore {
    private static final int OPERATIONS_MAX = 8;

    private BruteForceCore() {}

    /** Returns whether there are few enough operations for brute force. */
    static boolean isSmall(Prefix prefix) {
        return prefix.size() <= OPERATIONS_MAX;
    }

    /** Verifies that {@code core} is a core and, if {@code minimal} is true, that no proper subset is. */
    static <S> void check(Model<S> model, Prefix prefix, BitSet core, boolean minimal) {
        Verify.verify(!existsOrder(model, prefix, core), "the core %s has an order", core);
        core.stream().filter(number -> minimal).forEach(number -> {
            BitSet relaxed = (BitSet) core.clone();
            relaxed.clear(number);
            Verify.verify(existsOrder(model, prefix, relaxed), "the core %s does not need %s", core, number);
        });
    }

    /** Returns whether the {@code needed} operations and some subset of the other operations have a valid order. */
    static <S> boolean existsOrder(Model<S> model, Prefix prefix, BitSet needed) {
        return existsOrder(model, prefix, needed, model.initial(), new BitSet(), -1);
    }

    private static <S> boolean existsOrder(
            Model<S> model, Prefix prefix, BitSet needed, S state, BitSet happened, int latestInvocation) {
        BitSet missing = (BitSet) needed.clone();
        missing.andNot(happened);
        if (missing.isEmpty()) {
            return true;
        }
        for (int number = happened.nextClearBit(0);
                number < prefix.size();
                number = happened.nextClearBit(number + 1)) {
            Operation next = prefix.operation(number);
            S after = next.deadline() < latestInvocation ? null : model.step(state, next);
            if (after != null) {
                happened.set(number);
                int latest = Math.max(latestInvocation, next.invoked().event());
                boolean exists = existsOrder(model, prefix, needed, after, happened, latest);
                happened.clear(number);
                if (exists) {
                    return true;
                }
            }
        }
        return false;
    }
}
