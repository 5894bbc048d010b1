package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes a column whose values come from a sequence or are UUIDs. Such values do not depend on the stored rows, so no race can make them wrong. */
final class GeneratedKeys {
    private static final Pattern PREFIX_AND_NUMBER = Pattern.compile("(|.*\\D)(\\d+)");

    private GeneratedKeys() {}

    /** @param replays the changes of each replay, all of which have begun with the same rows */
    static boolean fill(Column column, List<Counts> replays) {
        List<List<String>> newValues = new ArrayList<>();
        for (Counts changes : replays) {
            Counts cells = changes.filter(row ->
                            row.table().equals(column.table()) && row.cells().containsKey(column.name()))
                    .map(row -> row.withCells(column.name()::equals));
            if (!cells.times(-1).positive().isEmpty()) {
                return false; // an overwritten value may be a counter
            } else if (!cells.isEmpty()) {
                newValues.add(cells.copies()
                        .map(row -> row.wholeValueOf(column.name()))
                        .toList());
            }
        }
        List<String> all = newValues.stream().flatMap(List::stream).toList();
        // If each replay adds only one value, that value may be the sum of both requests.
        return all.size() > newValues.size()
                && new HashSet<>(all).size() == all.size()
                && (all.stream().allMatch(StoredRow.IS_UUID) || areOfOneSequence(newValues));
    }

    /** Each replay takes its own range of a sequence. The ranges of a running balance overlap, even if its amounts are random. */
    private static boolean areOfOneSequence(List<List<String>> replays) {
        Set<String> prefixes = new HashSet<>();
        RangeSet<BigInteger> taken = TreeRangeSet.create();
        for (List<String> values : replays) {
            List<BigInteger> numbers = new ArrayList<>();
            for (String value : values) {
                Matcher parts = PREFIX_AND_NUMBER.matcher(value);
                if (!parts.matches()) {
                    return false;
                }
                prefixes.add(parts.group(1));
                numbers.add(new BigInteger(parts.group(2)));
            }
            Range<BigInteger> range = Range.encloseAll(numbers);
            if (taken.intersects(range)) {
                return false;
            }
            taken.add(range);
        }
        return prefixes.size() == 1;
    }
}
