package dev.ariadne.checker.transaction.workload;

import dev.ariadne.checker.history.History;
import dev.ariadne.checker.history.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that if a read sees a write, it also sees every write that completed before that write was invoked. */
final class CausalReverse {
    private CausalReverse() {}

    static Findings check(History history) {
        Findings findings = new Findings();
        Map<@Nullable Object, Operation> writes = new LinkedHashMap<>();
        List<Operation> ended = new ArrayList<>();
        int reads = 0;
        for (Operation operation : history.operations()) {
            if (operation.function().equals("write")) {
                writes.put(operation.argument(), operation);
                if (operation.ok()) {
                    ended.add(operation);
                }
            }
        }
        ended.sort(Comparator.comparingInt(Operation::deadline));
        for (Operation operation : history.operations()) {
            if (operation.ok() && operation.function().equals("read")) {
                read(operation, writes, ended, findings);
                reads++;
            }
        }
        findings.fact("writes", writes.size());
        findings.fact("reads", reads);
        if (reads == 0) {
            findings.undecided("no read succeeded");
        }
        return findings;
    }

    private static void read(
            Operation read, Map<@Nullable Object, Operation> writes, List<Operation> ended, Findings findings) {
        if (!(read.output() instanceof Collection<?> all)) {
            throw new IllegalArgumentException(
                    Findings.place(read) + ": a read must return all values, not " + Findings.name(read.output()));
        }
        Set<@Nullable Object> seen = new LinkedHashSet<>(all);
        Operation latest = null; // the most recently invoked write among those that the read saw
        for (Object value : seen) {
            Operation write = writes.get(value);
            if (write != null
                    && (latest == null
                            || write.invoked().event() > latest.invoked().event())) {
                latest = write;
            }
        }
        for (Operation write : ended) {
            if (latest == null || write.deadline() > latest.invoked().event()) {
                return;
            }
            if (!seen.contains(write.argument())) {
                findings.forbidden(
                        "missing",
                        write.argument(),
                        Findings.place(read) + " read " + Findings.name(latest.argument()) + " without "
                                + Findings.name(write.argument()) + ", which was written earlier");
            }
        }
    }
}
