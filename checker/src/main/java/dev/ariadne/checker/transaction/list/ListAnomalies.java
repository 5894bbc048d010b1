package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.graph.Scope;
import dev.ariadne.checker.transaction.history.Ints;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Phenomenon;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds list anomalies that need no cycle: reads that are invalid in any order of the transactions. */
final class ListAnomalies {
    /** The maximum number of occurrences to report for each phenomenon. */
    private static final int REPORTED_MAX = 100;

    private static final int NONE = -1;

    private final TransactionHistory history;
    private final Versions versions;
    private final List<Occurrence> found = new ArrayList<>();
    private final Map<Phenomenon, Integer> count = new EnumMap<>(Phenomenon.class);

    /** The appends after which the same transaction appended to the same key again. */
    private final Ints replaced = new Ints(0);

    /**
     * For each key, this array and the next two hold the first step, the last step and the last append on that key,
     * each plus 1. The entries belong to the current transaction or to an earlier one.
     */
    private final int[] firstTouch;

    private final int[] lastTouch;
    private final int[] lastAppend;

    private boolean futureRead;

    private ListAnomalies(TransactionHistory history, Versions versions) {
        this.history = history;
        this.versions = versions;
        this.firstTouch = new int[history.keyCount()];
        this.lastTouch = new int[history.keyCount()];
        this.lastAppend = new int[history.keyCount()];
    }

    /** Returns all such anomalies. {@code suspects} are the transactions that may be on cycles. */
    static List<Occurrence> of(TransactionHistory history, Versions versions, Scope suspects) {
        ListAnomalies anomalies = new ListAnomalies(history, versions);
        if (!versions.clean()) {
            anomalies.versions();
            anomalies.strays();
        }
        for (int transaction = 0; transaction < history.size(); transaction++) {
            anomalies.transaction(transaction);
        }
        anomalies.updates(suspects);
        anomalies.reads();
        return anomalies.found;
    }

    private void add(Phenomenon phenomenon, int key, String words, Integer... transactions) {
        futureRead |= phenomenon == Phenomenon.FUTURE_READ;
        if (count.merge(phenomenon, 1, Integer::sum) <= REPORTED_MAX) {
            found.add(new Occurrence(phenomenon, List.of(transactions), List.of(), history.keyName(key), words));
        }
    }

    private boolean failed(int append) {
        return append >= 0 && history.failed(history.transactionOf(append));
    }

    private String key(int key) {
        return EdnWriter.excerpt(history.keyName(key));
    }

    private String element(int element) {
        return EdnWriter.excerpt(history.valueName(element));
    }

    /** Finds dirty updates: a committed append that follows an aborted one. */
    private void versions() {
        for (int key = 0; key < history.keyCount(); key++) {
            int aborted = NONE;
            for (int version = versions.first(key) + 1; version <= versions.last(key); version++) {
                int append = versions.writer(version);
                if (failed(append)) {
                    aborted = append;
                } else if (append >= 0 && history.ok(history.transactionOf(append))) {
                    if (aborted >= 0) {
                        add(
                                Phenomenon.DIRTY_UPDATE,
                                key,
                                "%2$s appended " + history.valueText(append) + " to " + key(key) + " after "
                                        + history.valueText(aborted)
                                        + ", which %1$s had appended before it was aborted",
                                history.transactionOf(aborted),
                                history.transactionOf(append));
                    }
                    aborted = NONE;
                }
            }
        }
    }

    /** Reports reads that disagree with the longest read of their key. */
    private void strays() {
        Ints strays = versions.strays();
        Set<Integer> keys = new LinkedHashSet<>();
        for (int i = 0; i < strays.size(); i++) {
            int step = strays.get(i);
            int key = history.key(step);
            int longest = versions.longest(key);
            int common = history.commonPrefix(history.value(step), longest);
            if (keys.add(key)) {
                add(
                        Phenomenon.INCOMPATIBLE_ORDER,
                        key,
                        "%1$s read " + element(history.element(history.value(step), common)) + " as element "
                                + (common + 1) + " of " + key(key) + ", where %2$s read "
                                + element(history.element(longest, common)),
                        history.transactionOf(step),
                        history.transactionOf(versions.longestRead(key)));
            }
        }
    }

    private void transaction(int transaction) {
        int from = history.firstStep(transaction);
        int to = history.stepsEnd(transaction);
        boolean ok = history.ok(transaction);
        boolean odd = false;
        for (int step = from; step < to; step++) {
            int key = history.key(step);
            int first = firstTouch[key] - 1;
            boolean before = first >= from && first < to;
            if (!before) {
                firstTouch[key] = step + 1;
            } else if (ok && !odd) {
                odd = !follows(lastTouch[key] - 1, step);
            }
            lastTouch[key] = step + 1;
            if (history.isRead(step)) {
                continue;
            }
            int last = lastAppend[key] - 1;
            if (last >= from && last < to) {
                replaced.add(last);
                order(last, step);
            }
            lastAppend[key] = step + 1;
        }
        if (odd) {
            InternalConsistency.check(history, versions, transaction, this::add);
        }
    }

    /** Returns whether a step finds a key exactly as the transaction's previous step on that key left it. */
    private boolean follows(int before, int step) {
        int place = versions.place(before);
        return versions.clean()
                && place != Versions.UNSEEN
                && versions.place(step) == (history.isRead(step) ? place : place + 1);
    }

    /** Checks that two appends of one transaction to a key appear in program order. */
    private void order(int first, int second) {
        int place = versions.place(second);
        if (place != Versions.UNSEEN && (versions.place(first) == Versions.UNSEEN || versions.place(first) > place)) {
            int key = history.key(first);
            add(
                    Phenomenon.INCOMPATIBLE_ORDER,
                    key,
                    "%2$s read " + history.valueText(second) + " in " + key(key) + " without "
                            + history.valueText(first) + " before it, which %1$s had appended first",
                    history.transactionOf(first),
                    history.transactionOf(versions.longestRead(key)));
        }
    }

    /**
     * Finds lost updates: versions that two transactions read and then appended to. If there are no other anomalies,
     * the two transactions lie on a cycle.
     */
    private void updates(Scope suspects) {
        Scope scope = versions.clean() && !futureRead ? suspects : Scope.all(history);
        Map<Integer, Integer> updaters = new LinkedHashMap<>(); // keyed by version
        Arrays.fill(firstTouch, 0);
        for (int i = 0; i < scope.size(); i++) {
            int transaction = scope.transaction(i);
            if (history.ok(transaction)) {
                updates(transaction, updaters);
            }
        }
    }

    private void updates(int transaction, Map<Integer, Integer> updaters) {
        int from = history.firstStep(transaction);
        int to = history.stepsEnd(transaction);
        for (int step = from; step < to; step++) {
            int key = history.key(step);
            int first = firstTouch[key] - 1;
            if (first < from || first >= to) {
                firstTouch[key] = step + 1;
            } else if (!history.isRead(step) && history.isRead(first)) {
                update(first, transaction, updaters);
                firstTouch[key] = step + 1; // the transaction has now appended to this key
            }
        }
    }

    /** Records that a committed transaction's first access to a key was a read, and that it then appended. */
    private void update(int read, int transaction, Map<Integer, Integer> updaters) {
        int version = versions.place(read);
        Integer other = version == Versions.UNSEEN ? null : updaters.putIfAbsent(version, transaction);
        if (other == null) {
            return;
        }
        add(
                Phenomenon.LOST_UPDATE,
                history.key(read),
                "%1$s and %2$s both read " + history.keyText(read) + " as " + Lists.excerpt(history, read)
                        + " and then appended to it",
                other,
                transaction);
    }

    private void reads() {
        int[] aborted = firstAborted();
        if (versions.clean()) { // if all reads agree, the only possible anomaly is a read of an intermediate state
            for (int step : readsOfReplaced()) {
                read(step, aborted);
            }
        } else {
            for (int step = 0; step < history.steps(); step++) {
                read(step, aborted);
            }
        }
    }

    private int[] readsOfReplaced() {
        Ints reads = new Ints(0);
        for (int i = 0; i < replaced.size(); i++) {
            int version = versions.place(replaced.get(i));
            int reader = version == Versions.UNSEEN ? 0 : versions.lastReader(version);
            for (; reader != 0; reader = versions.readerBefore(reader - 1)) {
                reads.add(reader - 1);
            }
        }
        int[] steps = reads.toArray();
        Arrays.sort(steps);
        return steps;
    }

    private void read(int step, int[] aborted) {
        if (!history.isRead(step) || history.value(step) < 0 || !history.ok(history.transactionOf(step))) {
            return;
        }
        int key = history.key(step);
        int place = versions.place(step);
        if (versions.plain(key)
                && place != Versions.UNSEEN
                && place <= versions.last(key)
                && history.length(history.value(step)) == place - versions.first(key)) {
            if (place >= aborted[key]) {
                abortedRead(step, versions.writer(aborted[key]));
            }
            intermediate(step, versions.writer(place));
        } else {
            odd(step);
        }
    }

    /** Returns, for each key, the first version that an aborted transaction installed, or {@code Integer.MAX_VALUE}. */
    private int[] firstAborted() {
        int[] first = new int[history.keyCount()];
        Arrays.fill(first, Integer.MAX_VALUE);
        for (int key = 0; key < first.length && !versions.clean(); key++) {
            for (int version = versions.last(key); version > versions.first(key); version--) {
                if (failed(versions.writer(version))) {
                    first[key] = version;
                }
            }
        }
        return first;
    }

    private void abortedRead(int read, int append) {
        add(
                Phenomenon.G1A,
                history.key(read),
                "%2$s read " + history.valueText(append) + " in " + history.keyText(read)
                        + ", which %1$s appended before it was aborted",
                history.transactionOf(append),
                history.transactionOf(read));
    }

    private void intermediate(int read, int append) {
        if (append >= 0
                && history.writesLater(append)
                && history.transactionOf(append) != history.transactionOf(read)) {
            add(
                    Phenomenon.G1B,
                    history.key(read),
                    "%2$s read " + history.keyText(read) + " up to " + history.valueText(append)
                            + ", after which %1$s appended more to it",
                    history.transactionOf(append),
                    history.transactionOf(read));
        }
    }

    /** Examines each element of a read that is not a plain prefix of the longest read. */
    private void odd(int read) {
        int key = history.key(read);
        int list = history.value(read);
        Set<Integer> elements = new LinkedHashSet<>();
        @Nullable Integer twice = null;
        int garbage = NONE;
        int aborted = NONE;
        for (int i = 0; i < history.length(list); i++) {
            int element = history.element(list, i);
            twice = !elements.add(element) && twice == null ? Integer.valueOf(element) : twice;
            int append = versions.appends().find(key, element);
            garbage = append < 0 && garbage < 0 ? element : garbage;
            aborted = failed(append) && aborted < 0 ? append : aborted;
        }
        int reader = history.transactionOf(read);
        if (garbage >= 0) {
            add(
                    Phenomenon.GARBAGE_READ,
                    key,
                    "%1$s read " + element(garbage) + " in " + key(key) + ", which no transaction appended",
                    reader);
        }
        if (twice != null) {
            add(Phenomenon.DUPLICATE_ELEMENTS, key, "%1$s read " + element(twice) + " twice in " + key(key), reader);
        }
        if (aborted >= 0) {
            abortedRead(read, aborted);
        }
        intermediate(read, versions.lastWriter(read));
    }
}
