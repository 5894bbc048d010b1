package dev.ariadne.checker.transaction.list;

import dev.ariadne.checker.transaction.graph.Dependency;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.model.Reason;
import org.jspecify.annotations.Nullable;

/** Explains the dependencies between transactions on lists. */
final class ListReasons {
    private final TransactionHistory history;
    private final Versions versions;

    ListReasons(TransactionHistory history, Versions versions) {
        this.history = history;
        this.versions = versions;
    }

    /** Returns the reason for an existing ww, wr or rw dependency. */
    Reason between(int first, int second, Dependency kind) {
        for (int step = history.firstStep(second); step < history.stepsEnd(second); step++) {
            boolean read = history.isRead(step);
            Reason reason = read != (kind == Dependency.WR) || (read && history.value(step) < 0)
                    ? null
                    : switch (kind) {
                        case WW -> replaced(first, step);
                        case WR -> seen(first, step);
                        case RW -> missed(first, step);
                        case PROCESS, REALTIME -> null;
                    };
            if (reason != null) {
                return reason;
            }
        }
        throw new AssertionError("no " + kind + " from " + first + " to " + second);
    }

    private @Nullable Reason replaced(int first, int append) {
        int writer = versions.writer(versions.replaced(append));
        if (writer < 0 || history.transactionOf(writer) != first) {
            return null;
        }
        String order = versions.place(append) == Versions.UNSEEN
                ? ", which no read shows, after the last observed element, "
                : " directly after ";
        return Reason.ofSteps(
                history,
                Dependency.WW,
                writer,
                append,
                history.argument(writer),
                "%2$s appended " + history.valueText(append) + " to " + history.keyText(append) + order
                        + history.valueText(writer) + " of %1$s");
    }

    private @Nullable Reason seen(int first, int read) {
        int writer = versions.lastWriter(read);
        if (writer < 0 || history.transactionOf(writer) != first) {
            return null;
        }
        return Reason.ofSteps(
                history,
                Dependency.WR,
                writer,
                read,
                history.argument(writer),
                "%2$s read " + history.keyText(read) + " as " + Lists.excerpt(history, read)
                        + ", whose last element %1$s appended");
    }

    private @Nullable Reason missed(int first, int append) {
        int version = versions.replaced(append);
        int key = history.key(append);
        for (int step = history.firstStep(first); step < history.stepsEnd(first); step++) {
            if (history.isRead(step)
                    && history.key(step) == key
                    && history.value(step) >= 0
                    && versions.place(step) == version) {
                int writer = versions.writer(version);
                return Reason.ofSteps(
                        history,
                        Dependency.RW,
                        step,
                        append,
                        writer < 0 ? null : history.argument(writer),
                        "%1$s read " + history.keyText(append) + " as " + Lists.excerpt(history, step)
                                + ", without the " + history.valueText(append) + " that %2$s appended");
            }
        }
        return null;
    }
}
