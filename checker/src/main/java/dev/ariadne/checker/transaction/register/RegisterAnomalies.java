package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Phenomenon;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds register anomalies that need no cycle. */
final class RegisterAnomalies {
    /** The maximum number of occurrences to report for each phenomenon. */
    private static final int REPORTED_MAX = 100;

    private final TransactionHistory history;
    private final WriterIndex writers;
    private final ExternalSteps external;
    private final List<Occurrence> found = new ArrayList<>();
    private final Map<Phenomenon, Integer> count = new EnumMap<>(Phenomenon.class);

    /** For each write, 1 plus the first committed transaction that read that write and then wrote the key. */
    private final int[] updaters;

    /** For each key, 1 plus the first committed transaction that read the initial state and then wrote the key. */
    private final int[] firstUpdaters;

    private RegisterAnomalies(TransactionHistory history, WriterIndex writers, ExternalSteps external) {
        this.history = history;
        this.writers = writers;
        this.external = external;
        this.updaters = new int[history.steps()];
        this.firstUpdaters = new int[history.keyCount()];
    }

    static List<Occurrence> of(TransactionHistory history, WriterIndex writers, ExternalSteps external) {
        RegisterAnomalies anomalies = new RegisterAnomalies(history, writers, external);
        for (int transaction = 0; transaction < history.size(); transaction++) {
            if (history.ok(transaction)) {
                anomalies.transaction(transaction);
            }
        }
        anomalies.found.addAll(VersionCycles.of(history, writers, external, REPORTED_MAX));
        return anomalies.found;
    }

    private void add(Phenomenon phenomenon, int key, String words, Integer... transactions) {
        if (count.merge(phenomenon, 1, Integer::sum) <= REPORTED_MAX) {
            found.add(new Occurrence(phenomenon, List.of(transactions), List.of(), history.keyName(key), words));
        }
    }

    private void transaction(int transaction) {
        int first = history.firstStep(transaction);
        int end = history.stepsEnd(transaction);
        for (int step = first; step < end; step++) {
            if (history.isRead(step)) {
                read(transaction, step);
            }
        }
        if (end - first > 1) {
            own(transaction);
        }
    }

    private void read(int reader, int step) {
        int write = writers.of(step);
        String what = history.keyText(step) + " as " + history.valueText(step);
        if (write == WriterIndex.UNWRITTEN) {
            add(
                    Phenomenon.THIN_AIR_READ,
                    history.key(step),
                    "%1$s read " + what + ", which no transaction wrote",
                    reader);
        }
        if (write < 0) {
            return;
        }
        int writer = history.transactionOf(write);
        if (history.failed(writer)) {
            add(
                    Phenomenon.G1A,
                    history.key(step),
                    "%2$s read " + what + ", which %1$s wrote before it was aborted",
                    writer,
                    reader);
        }
        if (writer != reader && !external.lastWrite(write)) {
            add(
                    Phenomenon.G1B,
                    history.key(step),
                    "%2$s read " + what + ", which %1$s wrote and then replaced",
                    writer,
                    reader);
        }
        if (writer == reader && write > step) {
            add(
                    Phenomenon.FUTURE_READ,
                    history.key(step),
                    "%1$s read " + what + ", which it wrote only afterwards",
                    reader);
        }
    }

    /** Checks a transaction's internal consistency, and records the versions that it replaced. */
    private void own(int transaction) {
        Map<Integer, Integer> before = new LinkedHashMap<>(); // per key: the last step with a known value
        boolean internal = false;
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            int key = history.key(step);
            if (history.value(step) == TransactionHistory.UNKNOWN) {
                continue;
            }
            Integer last = before.put(key, step);
            if (last == null) {
                continue;
            }
            if (history.isRead(step)) {
                if (!internal && history.value(last) != history.value(step)) {
                    internal = true;
                    add(
                            Phenomenon.INTERNAL,
                            key,
                            "%1$s read " + history.keyText(step) + " as " + history.valueText(step) + ", after it had "
                                    + (history.isRead(last) ? "read " : "written ") + history.valueText(last),
                            transaction);
                }
            } else if (history.isRead(last) && external.outerRead(last) && firstTouch(last)) {
                update(transaction, last);
            }
        }
    }

    private boolean firstTouch(int read) {
        for (int step = history.firstStep(history.transactionOf(read)); step < read; step++) {
            if (history.key(step) == history.key(read) && history.value(step) != history.value(read)) {
                return false;
            }
        }
        return true;
    }

    private void update(int transaction, int read) {
        int write = writers.of(read);
        if (write < WriterIndex.INITIAL) {
            return;
        }
        int[] table = write < 0 ? firstUpdaters : updaters;
        int place = write < 0 ? history.key(read) : write;
        int other = table[place] - 1;
        if (other < 0) {
            table[place] = transaction + 1;
            return;
        }
        if (other != transaction) {
            add(
                    Phenomenon.LOST_UPDATE,
                    history.key(read),
                    "%1$s and %2$s both read " + history.keyText(read) + " as " + history.valueText(read)
                            + " and then wrote it",
                    other,
                    transaction);
        }
    }
}
