package dev.ariadne.sim.effects.compare;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.effects.compare.RowFindings.Mismatch;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the numbers that several rows have, although the {@link Numbering} requires unique numbers. */
final class DuplicateNumbers {
    private final Specification specification;
    private final RowFindings findings;
    private final Map<Numbering.Entry, Operation> firstOwners = new HashMap<>();

    DuplicateNumbers(Specification specification, RowFindings findings) {
        this.specification = specification;
        this.findings = findings;
    }

    /** @param trials have the same rows as the operation. They show how many of those rows may share a number, as the items of an invoice do. */
    void check(Operation operation, List<Snapshot.Owned> rows, List<Trial> trials) {
        ListMultimap<Column, Numbering.Entry> entries = entriesIn(rows);

        for (Column column : entries.keySet()) {
            int distinct = Set.copyOf(entries.get(column)).size();
            boolean hasTooFew = distinct < entries.get(column).size()
                    && !trials.isEmpty()
                    && trials.stream()
                            .allMatch(trial -> distinct
                                    < Set.copyOf(entriesIn(trial.rows).get(column))
                                            .size());
            Set<Numbering.Entry> seen = new HashSet<>();
            for (Numbering.Entry entry : entries.get(column)) {
                Operation first = firstOwners.computeIfAbsent(entry, any -> operation);
                boolean isRepeated = !seen.add(entry);
                if (!first.equals(operation) || (isRepeated && hasTooFew)) {
                    report(entry, operation, first.equals(operation) ? "another of its rows" : first.id);
                }
            }
        }
    }

    private ListMultimap<Column, Numbering.Entry> entriesIn(List<Snapshot.Owned> rows) {
        ListMultimap<Column, Numbering.Entry> entries = LinkedListMultimap.create();
        for (Snapshot.Owned row : rows) {
            specification.numbering().uniqueEntriesOf(row).forEach(entry -> entries.put(entry.column(), entry));
        }
        return entries;
    }

    private void report(Numbering.Entry entry, Operation operation, String firstOwner) {
        Column column = entry.column();
        findings.fail(new Mismatch(
                operation,
                column.asRow("a unique number"),
                column.asRow(entry.value() + ", like " + firstOwner),
                /* isDuplicateNumber= */ true));
    }
}
