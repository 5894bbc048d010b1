package dev.ariadne.sim.effects;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Knows the columns that number the operations consecutively without faults, as invoices are numbered. Such a number must stay unique. */
final class Numbering {
    /** Fewer numbers could be consecutive by chance. */
    private static final int NUMBERS_MIN = 12;

    /** The operations between the trials leave gaps, so only this share of the numbers needs a successor. */
    private static final double CONSECUTIVE_SHARE_MIN = 0.8;

    /** Matches a short text whose last digits are a number, such as {@code INV-2026-0017}, but no time of day. */
    private static final Pattern NUMBERED = Pattern.compile("([^:]{0,30}?)(?<!\\d)(\\d{1,9})([^\\d:]{0,10})");

    private final Set<Column> columns = new HashSet<>();

    /** A number in a cell, with the text around it. */
    record Entry(Column column, String prefix, int number, String suffix) {
        Entry next() {
            return new Entry(column, prefix, number + 1, suffix);
        }
    }

    Numbering(List<Trial> trials) {
        SetMultimap<Entry, Trial> owners = HashMultimap.create();
        trials.forEach(trial -> trial.rows.forEach(row -> entriesOf(row).forEach(entry -> owners.put(entry, trial))));
        SetMultimap<Column, Entry> byColumn = HashMultimap.create();
        owners.keySet().forEach(entry -> byColumn.put(entry.column, entry));
        byColumn.asMap().forEach((column, entries) -> {
            long consecutive = entries.stream()
                    .filter(entry -> owners.containsKey(entry.next()))
                    .count();
            if (entries.size() >= NUMBERS_MIN
                    && consecutive >= CONSECUTIVE_SHARE_MIN * entries.size()
                    && entries.stream().allMatch(entry -> owners.get(entry).size() == 1)) {
                columns.add(column);
            }
        });
    }

    /** Returns the numbers in a row that no other operation may have. */
    List<Entry> uniqueEntriesOf(Snapshot.Owned row) {
        return columns.isEmpty() || row.stored().operations.size() > 1
                ? List.of()
                : entriesOf(row).stream()
                        .filter(entry -> columns.contains(entry.column))
                        .toList();
    }

    private static List<Entry> entriesOf(Snapshot.Owned row) {
        List<Entry> entries = new ArrayList<>();
        row.renamed().cells().forEach((name, value) -> {
            Matcher parts = NUMBERED.matcher(value);
            if (parts.matches()) {
                Column column = new Column(row.stored().table, name);
                entries.add(new Entry(column, parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3)));
            }
        });
        return entries;
    }
}
