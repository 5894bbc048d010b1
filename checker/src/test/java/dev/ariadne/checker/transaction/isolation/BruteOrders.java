package dev.ariadne.checker.transaction.isolation;

import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs the transactions of a small history on a model database. It tries every order that a level allows, until some
 * order reproduces the recorded reads. The levels differ only in when snapshots are taken, which transactions may
 * commit concurrently, and which time order applies.
 */
final class BruteOrders {
    private enum Stage {
        WAITING,
        READ,
        COMMITTED
    }

    private final TransactionHistory history;
    private final boolean lists;

    /** Whether a transaction reads and commits at the same point. */
    private final boolean atOnce;

    /** Whether a transaction must abort if another has written the same key since its snapshot. */
    private final boolean firstCommitterWins;

    private final boolean processes;
    private final boolean realTime;
    private final Stage[] stages;

    /** The values written to each key, in order. */
    private final List<List<Object>> store = new ArrayList<>();

    /** For each transaction, the lengths of the store's lists at its snapshot. */
    private final int[][] snapshots;

    private BruteOrders(TransactionHistory history, ConsistencyModel model) {
        this.history = history;
        this.lists = history.kind() == ObjectKind.LIST_APPEND;
        this.atOnce = model.implies(ConsistencyModel.SERIALIZABLE);
        this.firstCommitterWins = model.implies(ConsistencyModel.SNAPSHOT_ISOLATION);
        this.processes = model.implies(ConsistencyModel.STRONG_SESSION_SNAPSHOT_ISOLATION);
        this.realTime = model.implies(ConsistencyModel.STRONG_SNAPSHOT_ISOLATION);
        this.stages = new Stage[history.size()];
        this.snapshots = new int[history.size()][];
        java.util.Arrays.fill(stages, Stage.WAITING);
        for (int key = 0; key < history.keyCount(); key++) {
            store.add(new ArrayList<>());
        }
    }

    /** Returns whether the history satisfies a model, which must be prefix consistency or stronger. */
    static boolean holds(TransactionHistory history, ConsistencyModel model) {
        return new BruteOrders(history, model).goesOn();
    }

    private boolean goesOn() {
        boolean done = true;
        for (int i = 0; i < stages.length; i++) {
            if (stages[i] == Stage.COMMITTED || history.failed(i)) {
                continue;
            }
            done &= !history.ok(i);
            if (stages[i] == Stage.WAITING && mayBegin(i) && reads(i)) {
                snapshots[i] = store.stream().mapToInt(List::size).toArray();
                stages[i] = Stage.READ;
                boolean found = atOnce ? commits(i) : goesOn();
                stages[i] = Stage.WAITING;
                if (found) {
                    return true;
                }
            } else if (stages[i] == Stage.READ && commits(i)) {
                return true;
            }
        }
        return done;
    }

    private boolean mayBegin(int transaction) {
        for (int i = 0; i < stages.length; i++) {
            boolean before = history.ok(i)
                    && history.ended(i) < history.invoked(transaction)
                    && (realTime || (processes && history.ok(transaction) && sameProcess(i, transaction)));
            if (before && stages[i] != Stage.COMMITTED) {
                return false;
            }
        }
        return true;
    }

    private boolean sameProcess(int first, int second) {
        return history.process(first) == history.process(second);
    }

    /** Returns whether the transaction would get its recorded reads in the current state. */
    private boolean reads(int transaction) {
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            if (history.isRead(step) && history.value(step) != TransactionHistory.UNKNOWN) {
                List<Object> there = new ArrayList<>(store.get(history.key(step)));
                for (int own = history.firstStep(transaction); own < step; own++) {
                    if (!history.isRead(own) && history.key(own) == history.key(step)) {
                        there.add(Objects.requireNonNull(history.argument(own)));
                    }
                }
                Object expected = lists ? there : last(there);
                if (!Objects.equals(expected, history.argument(step))) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns whether a read shows its own transaction's append, and therefore the elements before that append. */
    private boolean readAfterAppend(int read) {
        for (int step = history.firstStep(history.transactionOf(read)); lists && step < read; step++) {
            if (history.isRead(read) && !history.isRead(step) && history.key(step) == history.key(read)) {
                return history.value(read) != TransactionHistory.UNKNOWN;
            }
        }
        return false;
    }

    private static @Nullable Object last(List<Object> values) {
        return values.isEmpty() ? null : values.get(values.size() - 1);
    }

    /** Commits a transaction if it may, and tries all continuations. */
    private boolean commits(int transaction) {
        int from = history.firstStep(transaction);
        int to = history.stepsEnd(transaction);
        for (int step = from; step < to; step++) {
            int key = history.key(step);
            boolean alone = firstCommitterWins ? !history.isRead(step) : readAfterAppend(step);
            if (alone && store.get(key).size() != snapshots[transaction][key]) {
                return false;
            }
        }
        for (int step = from; step < to; step++) {
            if (!history.isRead(step)) {
                store.get(history.key(step)).add(Objects.requireNonNull(history.argument(step)));
            }
        }
        stages[transaction] = Stage.COMMITTED;
        boolean found = goesOn();
        stages[transaction] = Stage.READ;
        for (int step = from; step < to; step++) {
            if (!history.isRead(step)) {
                List<Object> written = store.get(history.key(step));
                written.remove(written.size() - 1);
            }
        }
        return found;
    }
}
