package dev.ariadne.scenarios.cli.check;

import dev.ariadne.checker.edn.EdnWriter;
import dev.ariadne.checker.edn.Keyword;
import dev.ariadne.checker.edn.Symbol;
import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import dev.ariadne.checker.history.OutcomeCounts;
import dev.ariadne.checker.search.CausalRegisters;
import dev.ariadne.checker.transaction.history.ObjectKind;
import dev.ariadne.checker.transaction.history.TransactionReader;
import dev.ariadne.checker.transaction.isolation.IsolationChecker;
import dev.ariadne.checker.transaction.model.ConsistencyModel;
import dev.ariadne.checker.transaction.model.Decision;
import dev.ariadne.checker.transaction.report.IsolationReport;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks registers for a consistency level weaker than linearizability. Sequential consistency requires one order of
 * all operations that respects each client's order. Causal consistency requires that each client sees its own earlier
 * reads and writes, and everything on which they depend. Both levels are checked as isolation levels, with each
 * operation as a transaction of one step.
 *
 * @param initial the initial value of each register
 * @param nilIsRead whether a read that returned nil found the register empty
 */
record RegisterLevel(String name, @Nullable Object initial, boolean nilIsRead) {
    static final List<String> NAMES = List.of("sequential", "causal");

    private static final Symbol NIL = new Symbol("absent");

    /** Prints whether the history satisfies this level, and the violation if it does not. */
    Decision check(String prefix, History history, boolean explain, PrintWriter out) {
        Object repeated = writtenTwice(history);
        if (repeated != null) {
            out.println(prefix + "unknown whether " + name + ": " + EdnWriter.excerpt(repeated)
                    + " is written more than once, so reads of it are ambiguous");
            printFacts(history, out);
            return Decision.UNKNOWN;
        }
        if (history.operations().stream()
                .filter(this::tells)
                .allMatch(each -> each.function().equals("write"))) {
            out.println(prefix + "unknown whether " + name + ": no read succeeded");
            printFacts(history, out);
            return Decision.UNKNOWN;
        }
        if (lacksWrites(history)) {
            out.println(prefix + "unknown whether " + name + ": no write succeeded");
            printFacts(history, out);
            return Decision.UNKNOWN;
        }
        if (name.equals("causal")) {
            return causal(prefix, history, out);
        }
        ConsistencyModel model = ConsistencyModel.STRONG_SESSION_SERIALIZABLE;
        IsolationReport report = new IsolationReport(
                IsolationChecker.check(TransactionReader.of(transactions(history), ObjectKind.RW_REGISTER), model));
        out.println(prefix + report.headline().replace(model.title(), name));
        printFacts(history, out);
        if (explain && !report.text().isEmpty()) {
            out.println();
            out.println(report.text().stripTrailing());
        }
        return report.decision();
    }

    private Decision causal(String prefix, History history, PrintWriter out) {
        List<Operation> telling =
                history.operations().stream().filter(this::tells).toList();
        CausalRegisters.Broken broken = CausalRegisters.broken(telling, initial);
        if (broken == null) {
            out.println(prefix + name);
        } else {
            Operation write = broken.write();
            String why = write == null
                    ? "but that value was never written, or its write depends on this read"
                    : "although it had seen that process " + write.client() + " wrote "
                            + EdnWriter.excerpt(write.argument()) + " after that, at event "
                            + write.invoked().event();
            out.println(prefix + "not " + name + ": process " + broken.read().client() + " reads "
                    + EdnWriter.excerpt(broken.read().output()) + " at event "
                    + broken.read().invoked().event() + ", " + why);
        }
        printFacts(history, out);
        return broken == null ? Decision.HOLDS : Decision.BROKEN;
    }

    private static void printFacts(History history, PrintWriter out) {
        out.println("model register, operations " + history.operations().size());
        out.println(OutcomeCounts.of(history).text("operation"));
    }

    /** Returns whether an operation is a write, or a read with a known result. */
    private boolean tells(Operation operation) {
        boolean writes = operation.function().equals("write");
        if (!writes && !operation.function().equals("read")) {
            throw new IllegalArgumentException("event " + operation.invoked().event() + ": --level " + name
                    + " supports only read and write, not " + operation.function());
        }
        return writes || (operation.ok() && (operation.output() != null || nilIsRead || operation.keyWasMissing()));
    }

    /** Returns whether the history has writes, but none of them has succeeded, and every read has seen the initial value. */
    private boolean lacksWrites(History history) {
        List<Operation> relevant =
                history.operations().stream().filter(this::tells).toList();
        return relevant.stream().anyMatch(each -> each.function().equals("write"))
                && relevant.stream()
                        .filter(Operation::ok)
                        .allMatch(each -> each.function().equals("read") && Objects.equals(each.output(), initial));
    }

    /** Returns a value that is written twice to one register or equals the initial value, or null if there is none. */
    private @Nullable Object writtenTwice(History history) {
        Set<List<@Nullable Object>> written = new HashSet<>();
        for (Operation operation : history.operations()) {
            Object value = operation.argument();
            boolean writes = operation.function().equals("write");
            if (writes && (Objects.equals(value, initial) || !written.add(Arrays.asList(operation.key(), value)))) {
                return value == null ? "nil" : value;
            }
        }
        return null;
    }

    private History transactions(History history) {
        List<Operation> transactions = new ArrayList<>();
        for (Operation operation : history.operations()) {
            if (tells(operation)) {
                transactions.add(transaction(operation, operation.function().equals("write")));
            }
        }
        return new History(transactions);
    }

    private Operation transaction(Operation operation, boolean writes) {
        Object key = operation.key() == null ? "register" : operation.key();
        // Nil stands for the initial value in a transaction, so an empty register needs a value that was never written.
        Object seen = Objects.equals(operation.output(), initial)
                ? null
                : Objects.requireNonNullElse(operation.output(), NIL);
        Object step = Arrays.asList(new Keyword(writes ? "w" : "r"), key, writes ? operation.argument() : seen);
        return operation.withCall(null, "txn", List.of(step), operation.ok() ? List.of(step) : null);
    }
}
