package dev.ariadne.checker.transaction.report;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.Recorder;
import dev.ariadne.checker.report.AssertionMessages;
import dev.ariadne.checker.report.SimulatorLink;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionHistory;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import java.util.List;
import java.util.stream.Collectors;

/** Asserts that recorded transactions satisfy an isolation level. The check runs on the calling thread and is deterministic. */
public final class Isolation {
    private Isolation() {}

    /**
     * Asserts that the transactions recorded with {@link Recorder#transaction} satisfy an isolation level.
     *
     * @throws AssertionError if they do not, if the search runs out of steps, or if no committed transaction has a read
     * @throws IllegalArgumentException if the history contains other operations, mixes lists and registers, or repeats a value
     */
    public static void assertHolds(ConsistencyModel level, Recorder recorder) {
        History history = recorder.history();
        ObjectKind kind = kind(history);
        IsolationReport report =
                new IsolationReport(IsolationChecker.check(TransactionReader.of(history, kind), level));
        SimulatorLink.checked(history, !report.shown.isEmpty(), () -> explain(report));
        if (report.decision() == Decision.BROKEN) {
            throw new AssertionError("The history is " + report.headline() + ".\n" + report.text() + report.strongest()
                    + "\n" + recorder);
        }
        if (report.isEmpty()) {
            throw AssertionMessages.nothingToCheck("isolation", report.whyEmpty(), recorder);
        }
        if (report.decision() == Decision.UNKNOWN) {
            throw new AssertionError("The history could not be checked for " + level.title()
                    + ": the search ran out of steps.\n" + recorder
                    + "\nAppend to lists instead of writing registers, or record fewer transactions.");
        }
    }

    /** Describes the report's first anomaly, which is complete when the last of its transactions ends. */
    private static SimulatorLink.Explanation explain(IsolationReport report) {
        TransactionHistory history = report.verdict.history();
        List<Integer> transactions = report.shown.get(0).occurrence().transactions();
        return new SimulatorLink.Explanation(
                transactions.stream().map(history::invoked).collect(Collectors.toSet()),
                transactions.stream()
                        .filter(history::ok)
                        .mapToInt(history::ended)
                        .max()
                        .orElse(-1),
                report.html("The clients"));
    }

    /** Infers from the steps whether the keys are lists or registers. */
    private static ObjectKind kind(History history) {
        boolean appends = false;
        boolean writes = false;
        boolean readsLists = false;
        for (Operation operation : history.operations()) {
            for (Object each : steps(operation)) {
                if (each instanceof List<?> step && step.size() == 3) {
                    appends |= new Keyword("append").equals(step.get(0));
                    writes |= new Keyword("w").equals(step.get(0));
                    readsLists |= step.get(2) instanceof List<?>;
                }
            }
        }
        checkArgument(!appends || !writes, "The transactions use both append and write. Use only one of them.");
        return appends || (readsLists && !writes) ? ObjectKind.LIST_APPEND : ObjectKind.RW_REGISTER;
    }

    private static List<?> steps(Operation operation) {
        if (operation.function().equals("txn") && operation.argument() instanceof List<?> steps) {
            return steps;
        }
        throw new IllegalArgumentException("The history contains a " + operation.function()
                + " outside a transaction. Record every operation with Recorder.transaction.");
    }
}
