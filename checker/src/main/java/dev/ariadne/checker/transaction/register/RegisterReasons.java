package dev.ariadne.checker.transaction.register;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.transaction.graph.Cycle;
import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Occurrence;
import dev.ariadne.checker.transaction.model.Phenomenon;
import dev.ariadne.checker.transaction.model.Reason;
import dev.ariadne.checker.transaction.order.Contradiction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Explains the dependencies between transactions on registers. */
final class RegisterReasons {
    private final TransactionHistory history;
    private final WriterIndex writers;
    private final ExternalSteps external;

    RegisterReasons(TransactionHistory history, WriterIndex writers, ExternalSteps external) {
        this.history = history;
        this.writers = writers;
        this.external = external;
    }

    /** Returns the reason for an existing wr or rw dependency. */
    Reason between(int first, int second, Dependency kind) {
        for (int step = history.firstStep(second); step < history.stepsEnd(second); step++) {
            Reason reason = kind == Dependency.WR ? seen(first, step) : missed(first, step);
            if (reason != null) {
                return reason;
            }
        }
        throw new AssertionError("no " + kind + " from " + first + " to " + second);
    }

    /**
     * Converts a contradiction into a cycle. The reader precedes the write that it missed, and that write also precedes
     * the reader.
     */
    Occurrence occurrence(Contradiction found) {
        List<Integer> transactions = new ArrayList<>(found.way());
        transactions.remove(transactions.size() - 1);
        transactions.add(0, found.reader());
        List<Dependency> kinds = new ArrayList<>(found.dependencies());
        kinds.add(0, Dependency.RW);
        List<Reason> reasons = new ArrayList<>();
        reasons.add(overlooked(found));
        for (int i = 1; i < kinds.size(); i++) {
            int first = transactions.get(i);
            int second = transactions.get((i + 1) % transactions.size());
            reasons.add(
                    switch (kinds.get(i)) {
                        case WR -> between(first, second, Dependency.WR);
                        case PROCESS, REALTIME -> Reason.ofTime(kinds.get(i), history, first, second);
                        case WW, RW -> deduced(first, second, kinds.get(i));
                    });
        }
        return new Occurrence(Phenomenon.of(new Cycle(transactions, kinds)), transactions, reasons, null, "");
    }

    /**
     * Explains why two transactions are ordered on a key, in the case where the reads of other transactions force that
     * order.
     */
    private Reason deduced(int first, int second, Dependency kind) {
        for (int step = history.firstStep(first); step < history.stepsEnd(first); step++) {
            int write = step(second, history.key(step), false);
            if (write < 0 || history.isRead(step) != (kind == Dependency.RW)) {
                continue;
            }
            boolean read = history.isRead(step);
            if (!read || (external.outerRead(step) && writers.of(step) != write)) {
                return Reason.ofSteps(
                        history,
                        kind,
                        step,
                        write,
                        history.argument(step),
                        "%1$s "
                                + (read
                                        ? "read " + history.keyText(step) + " as " + history.valueText(step)
                                        : "wrote " + history.valueText(step) + " to " + history.keyText(step))
                                + " before %2$s wrote " + history.valueText(write)
                                + ", or some read would have no explanation");
            }
        }
        return new Reason(kind, null, null, null, -1, -1, "in the opposite order, some read would have no explanation");
    }

    /** Explains why the reader precedes the write that it missed: it read an older version. */
    private Reason overlooked(Contradiction found) {
        int read = step(found.reader(), found.key(), true);
        int write = step(found.way().get(0), found.key(), false);
        String key = history.keyText(read);
        String words = found.source() < 0
                ? "%1$s found nothing in " + key + ", where %2$s wrote " + history.valueText(write)
                : "%1$s read " + key + " as " + history.valueText(read) + ", which process "
                        + EdnWriter.excerpt(history.processName(found.source())) + " wrote at event "
                        + history.invoked(found.source()) + ", before %2$s wrote " + history.valueText(write);
        return Reason.ofSteps(
                history, Dependency.RW, read, write, found.source() < 0 ? null : history.argument(read), words);
    }

    private int step(int transaction, int key, boolean read) {
        int found = -1;
        for (int step = history.firstStep(transaction); step < history.stepsEnd(transaction); step++) {
            boolean fits = history.isRead(step) == read && history.key(step) == key;
            if (fits && (read ? found < 0 && external.outerRead(step) : external.lastWrite(step))) {
                found = step;
            }
        }
        return found;
    }

    private @Nullable Reason seen(int first, int read) {
        int write = history.isRead(read) && external.outerRead(read) ? writers.of(read) : WriterIndex.UNKNOWN;
        if (write < 0 || history.transactionOf(write) != first) {
            return null;
        }
        return Reason.ofSteps(
                history,
                Dependency.WR,
                write,
                read,
                history.argument(write),
                "%2$s read " + history.keyText(read) + " as " + history.valueText(read) + ", which %1$s wrote");
    }

    /** Explains that the first transaction read a version that {@code write} replaced, directly or later. */
    private @Nullable Reason missed(int first, int write) {
        if (history.isRead(write)) {
            return null;
        }
        for (int step = history.firstStep(first); step < history.stepsEnd(first); step++) {
            if (!history.isRead(step) || history.key(step) != history.key(write) || !external.outerRead(step)) {
                continue;
            }
            int seen = writers.of(step);
            if (seen == WriterIndex.INITIAL) {
                return Reason.ofSteps(
                        history,
                        Dependency.RW,
                        step,
                        write,
                        null,
                        "%1$s found nothing in " + history.keyText(write) + ", where %2$s wrote "
                                + history.valueText(write));
            }
            if (seen >= 0 && readBefore(write, seen)) {
                return Reason.ofSteps(
                        history,
                        Dependency.RW,
                        step,
                        write,
                        history.argument(step),
                        "%1$s read " + history.keyText(write) + " as " + history.valueText(step)
                                + ", which %2$s read too and replaced with " + history.valueText(write));
            }
        }
        return null;
    }

    private boolean readBefore(int write, int seen) {
        for (int step = history.firstStep(history.transactionOf(write)); step < write; step++) {
            if (history.isRead(step) && external.outerRead(step) && writers.of(step) == seen) {
                return true;
            }
        }
        return false;
    }
}
