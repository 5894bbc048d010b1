package dev.ariadne.sim.effects.compare;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Knows the columns that number the operations consecutively without faults, as invoices are numbered. Such a number must stay unique. */
final class Numbering {
    /** Fewer numbers could be consecutive by chance. */
    private static final int NUMBERS_MIN = 12;

    /** The operations between the trials leave gaps, so only this share of the numbers needs a successor. */
    private static final double CONSECUTIVE_SHARE_MIN = 0.8;

    /** Matches a short text, such as {@code INV-2026-0017} or {@code 17/2026}, but no time of day. */
    private static final Pattern SHORT_TEXT = Pattern.compile("[^:]{1,50}");

    /** Matches a group of digits. It excludes the current seconds since 1970 and longer times, because a clock can count like the operations. */
    private static final Pattern NUMBER = Pattern.compile("(?<!\\d)(?!1[7-9]\\d{8}(?!\\d))\\d{1,12}(?!\\d)");

    private final Set<Column> columns = new HashSet<>();

    /** A cell that contains a number. */
    record Entry(Column column, String value) {
        /** Returns each group of digits, because any of them may be the counter. */
        private List<Counter> counters() {
            return NUMBER.matcher(value)
                    .results()
                    .map(found -> new Counter(
                            value.substring(0, found.start()),
                            Long.parseLong(found.group()),
                            value.substring(found.end())))
                    .toList();
        }
    }

    /** A number with the text around it. */
    private record Counter(String prefix, long number, String suffix) {
        Counter next() {
            return new Counter(prefix, number + 1, suffix);
        }
    }

    /** The trials before the restart suffice, because a restart that resets the counter is the bug to find. */
    Numbering(Learned learned) {
        learn(learned.trials.stream().filter(trial -> trial.precedesRestart).toList());
        learn(learned.trials);
    }

    boolean contains(Column column) {
        return columns.contains(column);
    }

    private void learn(List<Trial> trials) {
        SetMultimap<Entry, Trial> owners = HashMultimap.create();
        trials.forEach(trial -> trial.rows.forEach(row -> entriesOf(row).forEach(entry -> owners.put(entry, trial))));
        SetMultimap<Column, Entry> byColumn = HashMultimap.create();
        owners.keySet().forEach(entry -> byColumn.put(entry.column, entry));
        byColumn.asMap().forEach((column, entries) -> {
            Set<Counter> counters = new HashSet<>();
            entries.forEach(entry -> counters.addAll(entry.counters()));
            long consecutive = entries.stream()
                    .filter(entry ->
                            entry.counters().stream().map(Counter::next).anyMatch(counters::contains))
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
            if (SHORT_TEXT.matcher(value).matches() && NUMBER.matcher(value).find()) {
                entries.add(new Entry(new Column(row.stored().table, name), value));
            }
        });
        return entries;
    }
}
