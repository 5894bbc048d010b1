package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.history.WriteIndex;
import java.util.Arrays;

/**
 * The versions of all lists in installation order, as shown by the longest read of each key. A key's first version is
 * the empty list.
 */
final class Versions {
    /**
     * The {@link #place} of an append that the longest read does not show, and of a read that ends with such an append.
     */
    static final int UNSEEN = -1;

    private static final int NO_READ = -1;

    private final TransactionHistory history;
    private final WriteIndex appends;

    /** The longest read of each key, as a list handle of the history, or -1 if all reads of the key are empty. */
    private final int[] longest;

    /** The step of each key's longest read, if it has one. */
    private final int[] longestReads;

    /** The number of each key's first version. */
    private final int[] start;

    /** The last version that each key's longest read shows. */
    private final int[] last;

    /**
     * The step that appended each version's last element, or -1 for the empty list and for an element that was never
     * appended.
     */
    private final int[] writers;

    /** The version that each append installed or each read returned. */
    private final int[] places;

    /**
     * For each version, the head of a linked list of its reads, latest first. {@link #readersBefore} holds the links.
     */
    private final int[] lastReaders;

    private final int[] readersBefore;

    /** Whether each key's longest read has no duplicates and only elements that were appended. */
    private final boolean[] plain;

    /** Reads that are not a prefix of the longest read of their key. */
    private final Ints strays = new Ints(0);

    /**
     * Whether all reads are consistent: no list has duplicate or unknown elements, every read is a prefix of the
     * longest one, and no read saw an aborted append.
     */
    private boolean clean = true;

    Versions(TransactionHistory history) {
        this.history = history;
        this.appends = new WriteIndex(history, this::rejectDuplicate);
        int keys = history.keyCount();
        this.longestReads = new int[keys];
        this.longest = new int[keys];
        Arrays.fill(longest, NO_READ);
        int steps = history.steps();
        for (int step = 0; step < steps; step++) {
            compareWithLongest(step);
        }
        this.start = new int[keys + 1];
        for (int key = 0; key < keys; key++) {
            start[key + 1] = start[key] + 1 + (longest[key] < 0 ? 0 : history.length(longest[key]));
        }
        this.writers = new int[start[keys]];
        this.places = new int[history.steps()];
        this.lastReaders = new int[start[keys]];
        this.readersBefore = new int[history.steps()];
        this.plain = new boolean[keys];
        this.last = new int[keys];
        Arrays.fill(places, UNSEEN);
        for (int key = 0; key < keys; key++) {
            install(key);
        }
        for (int step = 0; step < steps; step++) {
            placeRead(step);
        }
    }

    private void rejectDuplicate(int first, int second) {
        throw new IllegalArgumentException(history.placeText(first) + " and " + history.placeText(second)
                + " both append " + history.valueText(first) + " to " + history.keyText(first)
                + ", so reads are ambiguous; append each element to a key only once, even when retrying");
    }

    private void compareWithLongest(int step) {
        int list = history.value(step);
        if (!history.isRead(step) || list < 0) {
            return;
        }
        int key = history.key(step);
        int before = longest[key] < 0 ? 0 : history.length(longest[key]);
        if (history.length(list) > before && !history.failed(history.transactionOf(step))) {
            longest[key] = list;
            longestReads[key] = step;
        }
    }

    private void install(int key) {
        int first = start[key];
        int length = start[key + 1] - first - 1;
        writers[first] = NO_READ;
        plain[key] = true;
        int version = first;
        for (int i = 0; i < length; i++) {
            int step = appends.find(key, history.element(longest[key], i));
            if (step >= 0 && places[step] != UNSEEN) {
                plain[key] = false; // a duplicate element
                continue;
            }
            plain[key] &= step >= 0;
            writers[++version] = step;
            if (step >= 0) {
                places[step] = version;
                clean &= !history.failed(history.transactionOf(step));
            }
        }
        clean &= plain[key];
        Arrays.fill(writers, version + 1, start[key + 1], NO_READ);
        last[key] = version;
    }

    private void placeRead(int step) {
        int list = history.value(step);
        if (!history.isRead(step) || list < 0 || history.failed(history.transactionOf(step))) {
            return;
        }
        int key = history.key(step);
        int length = history.length(list);
        boolean prefix = length == 0 || history.commonPrefix(list, longest[key]) == length;
        if (prefix && plain[key]) {
            places[step] = start[key] + length;
        } else {
            int writer = lastWriter(step);
            places[step] = length == 0 ? start[key] : writer < 0 ? UNSEEN : places[writer];
            if (!prefix) {
                strays.add(step);
                clean = false;
            }
        }
        if (places[step] != UNSEEN) {
            readersBefore[step] = lastReaders[places[step]];
            lastReaders[places[step]] = step + 1;
        }
    }

    /** Returns the version of a key's empty list. */
    int first(int key) {
        return start[key];
    }

    /** Returns the last version of a key that a read shows. */
    int last(int key) {
        return last[key];
    }

    /** Returns the step that installed a version, or -1. */
    int writer(int version) {
        return writers[version];
    }

    /** Returns the version that an append installed or a read returned, or {@link #UNSEEN}. */
    int place(int step) {
        return places[step];
    }

    /**
     * Returns whether two of the given transactions have unseen appends to the same key, so that their order is
     * unknown.
     */
    boolean leavesOpen(Iterable<int[]> transactions) {
        int[] appender = new int[start.length]; // per key: the number of a transaction with an unseen append, plus 1
        for (int[] some : transactions) {
            for (int transaction : some) {
                for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
                    int key = history.key(step);
                    if (!history.isRead(step) && places[step] == UNSEEN) {
                        if (appender[key] != 0 && appender[key] != transaction + 1) {
                            return true;
                        }
                        appender[key] = transaction + 1;
                    }
                }
            }
        }
        return false;
    }

    /**
     * Returns the version directly before an append. For an unseen append, that is the last version that a read shows.
     */
    int replaced(int append) {
        return (places[append] == UNSEEN ? last[history.key(append)] + 1 : places[append]) - 1;
    }

    /**
     * Returns the last append that a read saw, ignoring the appends of the read's own transaction. Returns -1 if there
     * is no such append, or if the element was never appended.
     */
    int source(int read) {
        return places[read] == UNSEEN ? lastWriter(read) : writers[outer(read)];
    }

    /** Returns 1 plus the last step that read a version, or 0 if no step read it. */
    int lastReader(int version) {
        return lastReaders[version];
    }

    /** Returns 1 plus the previous step that read the same version, or 0 if there is no such step. */
    int readerBefore(int read) {
        return readersBefore[read];
    }

    /** Returns the version that a read shows, without its own transaction's trailing appends. */
    int outer(int read) {
        int version = places[read];
        int transaction = history.transactionOf(read);
        while (version != UNSEEN && writers[version] >= 0 && history.transactionOf(writers[version]) == transaction) {
            version--;
        }
        return version;
    }

    /** Returns the reads that are not a prefix of the longest read of their key. */
    Ints strays() {
        return strays;
    }

    /** Returns whether all reads of each key agree, and none shows an aborted, unknown or duplicate element. */
    boolean clean() {
        return clean;
    }

    /** Returns the longest read of a key, or -1. */
    int longest(int key) {
        return longest[key];
    }

    /** Returns the step of a key's longest read, which must exist. */
    int longestRead(int key) {
        return longestReads[key];
    }

    WriteIndex appends() {
        return appends;
    }

    /** Returns whether a key's longest read has no duplicates and only elements that were appended. */
    boolean plain(int key) {
        return plain[key];
    }

    /**
     * Returns the step that appended a read's last element, or -1 if the read is empty or the element was never
     * appended.
     */
    int lastWriter(int read) {
        int list = history.value(read);
        int length = list < 0 ? 0 : history.length(list);
        return length == 0 ? NO_READ : appends.find(history.key(read), history.element(list, length - 1));
    }
}
