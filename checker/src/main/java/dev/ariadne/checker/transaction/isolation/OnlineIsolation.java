package dev.ariadne.checker.transaction.isolation;

import dev.ariadne.checker.history.Outcome;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionLog;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import org.jspecify.annotations.Nullable;

/**
 * Checks transactions while a system runs them. It checks the whole history whenever the history has grown by a
 * quarter. The total cost therefore equals that of a few full checks, and a violation is found soon after it occurs.
 * {@link #verdict} checks immediately.
 */
public final class OnlineIsolation {
    private static final int FIRST = 32;

    private final TransactionLog log;
    private final ConsistencyModel level;
    private int ended;
    private int next = FIRST;
    private @Nullable IsolationVerdict broken;

    public OnlineIsolation(ObjectKind kind, ConsistencyModel level) {
        this.log = new TransactionLog(kind);
        this.level = level;
    }

    /** Returns the log in which clients record their steps. End transactions with {@link #end}, not through the log. */
    public TransactionLog log() {
        return log;
    }

    /**
     * Records a transaction's outcome.
     *
     * @return the verdict once a violation has been found, and null until then
     */
    public @Nullable IsolationVerdict end(int transaction, Outcome outcome) {
        log.end(transaction, outcome);
        if (++ended >= next && broken == null) {
            next = ended + Math.max(FIRST, ended / 4);
            verdict();
        }
        return broken;
    }

    /** Returns the first verdict that found a violation, or else checks the history so far. */
    public IsolationVerdict verdict() {
        if (broken != null) {
            return broken;
        }
        IsolationVerdict verdict = IsolationChecker.check(log.history(), level);
        if (verdict.decision() == Decision.BROKEN) {
            broken = verdict;
        }
        return verdict;
    }
}
