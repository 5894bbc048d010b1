package dev.ariadne.scenarios.oracle;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.model.Models;
import dev.ariadne.checker.search.Answer;
import dev.ariadne.checker.search.AutoEngine;
import dev.ariadne.checker.search.Limits;
import dev.ariadne.checker.search.LinearizabilityChecker;
import dev.ariadne.checker.search.OnlineChecker;
import dev.ariadne.checker.search.Verdict;
import java.util.function.Consumer;

/** Checks that the history of a key-value store's clients is linearizable, during a run and at its end. */
public final class HistoryCheck {
    private static final long KEY_STEPS_MAX = 2_000_000;

    /**
     * The step budget for checking all keys as one object. Indeterminate operations make that search expensive, because
     * each of them may have changed any page that a later range query returns.
     */
    private static final long ALL_KEYS_STEPS_MAX = 50_000;

    private final OnlineChecker perKey = new OnlineChecker(Models.keyValue(), KEY_STEPS_MAX);
    private final OnlineChecker allKeys = new OnlineChecker(Models.joinedKeyValue(), ALL_KEYS_STEPS_MAX);
    private final Counts counts;
    private final Consumer<String> report;

    /** @param report receives the message of a violation */
    public HistoryCheck(Counts counts, Consumer<String> report) {
        this.counts = counts;
        this.report = report;
    }

    /** Returns the checker that must receive every single-key operation. */
    public OnlineChecker perKey() {
        return perKey;
    }

    /** Returns the checker that must receive every single-key operation and every range query. */
    public OnlineChecker allKeys() {
        return allKeys;
    }

    /** Returns whether the single-key operations so far are not linearizable. {@link #checkKeys} reports the details. */
    public boolean isKeyViolated() {
        return perKey.answer() == Answer.NOT_LINEARIZABLE;
    }

    /** Reports a violation if the operations so far are not linearizable when the range queries are included. */
    public void checkRanges() {
        if (allKeys.answer() == Answer.NOT_LINEARIZABLE) {
            report.accept("no order of the operations on all keys explains the results of the range reads");
        }
    }

    /** Checks a whole history of single-key operations. */
    public void checkKeys(History history) {
        Verdict verdict =
                LinearizabilityChecker.check(new AutoEngine(), Models.keyValue(), history, Limits.steps(KEY_STEPS_MAX));
        counts.add(Count.CHECKER_STEPS, verdict.steps());
        switch (verdict.answer()) {
            case LINEARIZABLE -> {}
            case UNKNOWN -> {
                counts.add(Count.UNDECIDED, 1);
                if (isKeyViolated()) {
                    report.accept("no order of the clients' operations explains their results");
                }
            }
            case NOT_LINEARIZABLE ->
                report.accept("key " + verdict.key() + ": no order explains the completion at event "
                        + verdict.event().getAsInt());
        }
    }
}
