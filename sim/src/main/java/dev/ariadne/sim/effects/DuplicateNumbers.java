package dev.ariadne.sim.effects;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.effects.RowFindings.Mismatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the numbers that several rows have, although the {@link Numbering} requires unique numbers. */
final class DuplicateNumbers {
    private final Specification specification;
    private final Disturbance disturbance;
    private final Map<Numbering.Entry, Operation> firstOwners = new HashMap<>();
    private final List<Duplicate> duplicates = new ArrayList<>();
    private final Set<String> tablesOfAbandonedWrites = new HashSet<>();

    /** The numbers of the operations that precede all faults, and those of the other operations. */
    private final SetMultimap<Column, Numbering.Entry> early = HashMultimap.create();

    private final SetMultimap<Column, Numbering.Entry> later = HashMultimap.create();

    /** @param first equals the other operation if two rows of one operation have the number */
    private record Duplicate(Numbering.Entry entry, Operation first, Operation second) {}

    DuplicateNumbers(Specification specification, Disturbance disturbance) {
        this.specification = specification;
        this.disturbance = disturbance;
    }

    /** @param trials have the same rows as the operation. They show how many of those rows may share a number, as the items of an invoice do. */
    void collect(Operation operation, List<Snapshot.Owned> rows, List<Trial> trials) {
        ListMultimap<Column, Numbering.Entry> entries = entriesIn(rows);
        (operation.isPriming ? early : later).putAll(entries);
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
                    duplicates.add(new Duplicate(entry, first, operation));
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

    /** Records the tables that an abandoned request usually writes. A running total in them returns to an earlier value when the request is undone. */
    void noteAbandonedWrite(Set<String> tables) {
        tablesOfAbandonedWrites.addAll(tables);
    }

    void report(RowFindings findings) {
        Set<Column> restarted = duplicates.stream()
                .map(duplicate -> duplicate.entry.column())
                .distinct()
                .filter(this::hasRestarted)
                .collect(Collectors.toCollection(HashSet::new));
        for (Duplicate duplicate : duplicates) {
            Column column = duplicate.entry.column();
            String other = duplicate.first.equals(duplicate.second) ? "another of its rows" : duplicate.first.id;
            Mismatch mismatch = new Mismatch(
                    duplicate.second,
                    column.asRow("a unique number"),
                    column.asRow(duplicate.entry.value() + ", like " + other));
            if (restarted.contains(column) || mayBeHarmless(duplicate)) {
                findings.questions.add(Question.aboutDuplicate(specification, column, mismatch));
            } else {
                findings.fail(mismatch);
            }
        }
    }

    /** Returns whether a fault has made a numbering begin again, as a new connection does with the numbers of its messages. */
    private boolean hasRestarted(Column column) {
        return disturbance != Disturbance.NONE
                && early.containsKey(column)
                && later.get(column).stream()
                        .anyMatch(entry -> early.get(column).stream().allMatch(entry::precedes));
    }

    /** A number can also restart each day, be a running total, or name a batch of background work. */
    private boolean mayBeHarmless(Duplicate duplicate) {
        Column column = duplicate.entry.column();
        return disturbance == Disturbance.FAULTS_OF_CLOCKS
                || Dates.maySeeAnotherDay(duplicate.first)
                || Dates.maySeeAnotherDay(duplicate.second)
                || tablesOfAbandonedWrites.contains(column.table())
                || specification.learned.lateTables.contains(column.table())
                || specification.masks.isBookkeeping(column);
    }
}
