package dev.ariadne.checker.transaction.order;

import dev.ariadne.checker.transaction.graph.Graph.Time;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import java.util.Arrays;

/**
 * The points to be ordered. Each transaction has a read point and a commit point, which coincide if the level requires
 * it. For real time, there is also a point for each invocation.
 */
final class Points {
    private static final int ABSENT = -1;

    final int size;

    /** The read point of each transaction, or -1 if the transaction can be left out of the order. */
    final int[] reads;

    /** The commit point of each transaction. */
    final int[] commits;

    /** The transaction of each point, or its bitwise complement for an invocation point. */
    final int[] transactions;

    private final TransactionHistory history;
    private final Time time;

    Points(TransactionHistory history, Accesses accesses, boolean split, Time asked) {
        this.history = history;
        this.time = asked.in(history);
        int count = history.size();
        reads = new int[count];
        commits = new int[count];
        Arrays.fill(reads, ABSENT);
        Arrays.fill(commits, ABSENT);
        Ints owners = new Ints(2 * count);
        for (int i = 0; i < count; i++) {
            if (accesses.effective(i)) {
                reads[i] = owners.size();
                owners.add(i);
                if (split && writes(i)) {
                    owners.add(i);
                }
                commits[i] = owners.size() - 1;
            }
        }
        if (time == Time.REALTIME) {
            for (int i = 0; i < count; i++) {
                owners.add(~i);
            }
        }
        size = owners.size();
        transactions = owners.toArray();
    }

    private boolean writes(int transaction) {
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            if (!history.isRead(step)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the points in order of completion, which respects real time and is usually close to the true order. */
    int[] byTime() {
        long[] keyed = new long[size];
        for (int point = 0; point < size; point++) {
            int owner = transactions[point];
            long event = owner < 0
                    ? history.invoked(~owner)
                    : history.ended(owner) == TransactionHistory.NEVER
                            ? history.invoked(owner) + 1L
                            : history.ended(owner);
            keyed[point] = event << Integer.SIZE | point;
        }
        Arrays.sort(keyed);
        int[] order = new int[size];
        for (int i = 0; i < size; i++) {
            order[i] = (int) keyed[i];
        }
        return order;
    }

    /**
     * Adds the edges within each transaction, and the process or real-time edges between transactions. These edges
     * cannot form a cycle.
     */
    void addEdges(DynamicOrder order) {
        for (int i = 0; i < reads.length; i++) {
            if (reads[i] != commits[i]) {
                order.add(reads[i], commits[i]);
            }
        }
        if (time == Time.PROCESS) {
            addProcesses(order);
        }
        if (time == Time.REALTIME) {
            addMoments(order);
        }
    }

    private void addProcesses(DynamicOrder order) {
        int[] last = new int[history.processCount()];
        for (int i = 0; i < reads.length; i++) {
            if (history.ok(i)) {
                int before = last[history.process(i)] - 1;
                if (before >= 0) {
                    order.add(commits[before], reads[i]);
                }
                last[history.process(i)] = i + 1;
            }
        }
    }

    private void addMoments(DynamicOrder order) {
        int first = size - reads.length;
        int next = 0;
        int[] byEnd = byTime();
        for (int point : byEnd) {
            int owner = transactions[point];
            if (owner < 0) {
                int moment = first + ~owner;
                if (~owner > 0) {
                    order.add(moment - 1, moment);
                }
                if (reads[~owner] >= 0) {
                    order.add(moment, reads[~owner]);
                }
                next = ~owner + 1;
            } else if (point == commits[owner] && history.ok(owner) && next < reads.length) {
                order.add(point, first + next);
            }
        }
    }
}
