package dev.ariadne.checker.transaction.graph;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The subset of a history's transactions that a graph covers, renumbered from 0 in the same order. */
@Internal
public final class Scope {
    private final TransactionHistory history;
    private final int size;

    /** The members' numbers in the history, or null if the scope has all transactions. */
    private final int @Nullable [] members;

    /** For each transaction, its number in the scope plus 1, or 0 if it is not a member. */
    private final int @Nullable [] numbers;

    private Scope(TransactionHistory history, int size, int @Nullable [] members, int @Nullable [] numbers) {
        this.history = history;
        this.size = size;
        this.members = members;
        this.numbers = numbers;
    }

    /** Returns the scope of all transactions. */
    public static Scope all(TransactionHistory history) {
        return new Scope(history, history.size(), null, null);
    }

    /** Returns the scope of the given transactions, which must be in ascending order. */
    public static Scope of(TransactionHistory history, int... members) {
        int[] numbers = new int[members.length == 0 ? 0 : history.size()];
        for (int i = 0; i < members.length; i++) {
            numbers[members[i]] = i + 1;
        }
        return new Scope(history, members.length, members, numbers);
    }

    TransactionHistory history() {
        return history;
    }

    public int size() {
        return size;
    }

    /** Converts a number in the scope to the transaction's number in the history. */
    public int transaction(int number) {
        return members == null ? number : members[number];
    }

    /** Returns a transaction's number in the scope, or -1. */
    int number(int transaction) {
        return numbers == null ? transaction : numbers[transaction] - 1;
    }

    /** Returns the first member invoked after this one committed, or the size of the scope if there is none. */
    int after(int number) {
        int transaction = transaction(number);
        if (!history.ok(transaction)) {
            return size;
        }
        int end = history.ended(transaction);
        int before = number; // invariant: this member was invoked before the completion
        int step = 1;
        while (before + step < size && history.invoked(transaction(before + step)) < end) {
            before += step;
            step <<= 1;
        }
        for (; step > 0; step >>= 1) {
            if (before + step < size && history.invoked(transaction(before + step)) < end) {
                before += step;
            }
        }
        return before + 1;
    }
}
