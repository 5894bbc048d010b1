package dev.ariadne.checker.transaction.history;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.history.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the steps of concurrent transactions as clients run them. Record a write before sending it, because other
 * transactions may see the write before its commit is acknowledged. This class is not thread-safe.
 */
public final class TransactionLog {
    private record Step(
            boolean read, @Nullable Object key, @Nullable Object value) {}

    private final TransactionRecorder recorder;

    /** The steps of each open transaction. */
    private final Map<Integer, List<Step>> open = new TreeMap<>();

    public TransactionLog(ObjectKind kind) {
        recorder = new TransactionRecorder(kind);
    }

    /** Begins a transaction and returns its number. */
    public int begin(Object process) {
        int transaction = recorder.invoke(process);
        open.put(transaction, new ArrayList<>());
        return transaction;
    }

    /** Records a read of a register's value or a list's elements. Null means that the key was absent. */
    public void read(int transaction, Object key, @Nullable Object value) {
        steps(transaction).add(new Step(true, key, value));
    }

    /** Records a write or append that is about to be sent. */
    public void write(int transaction, Object key, Object value) {
        steps(transaction).add(new Step(false, key, value));
    }

    /** Records a transaction's outcome. */
    public void end(int transaction, Outcome outcome) {
        List<Step> steps = steps(transaction);
        open.remove(transaction);
        record(steps, outcome);
        recorder.complete(transaction, outcome);
    }

    private List<Step> steps(int transaction) {
        List<Step> steps = open.get(transaction);
        checkArgument(steps != null, "no transaction %s is open", transaction);
        return steps;
    }

    private void record(List<Step> steps, Outcome outcome) {
        for (Step step : steps) {
            if (!step.read) {
                recorder.write(step.key, step.value);
            } else if (outcome == Outcome.OK) {
                recorder.read(step.key, step.value);
            } else {
                recorder.readUnknown(step.key);
            }
        }
    }

    /** Returns the history so far. Open transactions are indeterminate. */
    public TransactionHistory history() {
        int steps = recorder.steps();
        open.forEach((transaction, told) -> {
            record(told, Outcome.UNKNOWN);
            recorder.abandon(transaction);
        });
        TransactionHistory history = recorder.history();
        recorder.reopen(open.keySet(), steps);
        return history;
    }
}
