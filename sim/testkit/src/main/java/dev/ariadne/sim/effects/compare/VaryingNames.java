package dev.ariadne.sim.effects.compare;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Ordering;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Row;
import java.io.Serializable;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Knows the members whose names contain a generated key, such as the field {@code qty[17]} of a form. Their values are compared without that key. */
@SuppressWarnings("serial")
final class VaryingNames implements Serializable {
    private static final Pattern WORD_WITH_DIGIT = Pattern.compile("(?<![A-Za-z\\d])[A-Za-z]*+\\d[A-Za-z\\d]*+");

    /** The names of those members, with an asterisk for each word that has a digit. */
    private final Set<Column> patterns = new HashSet<>();

    /** Finds the patterns for which equal operations have equally many members, but with different names. */
    void learn(List<TrialGroup> groups) {
        for (TrialGroup group : groups) {
            List<ListMultimap<Column, String>> ofTrials =
                    group.trials().stream().map(VaryingNames::namesByPattern).toList();
            ofTrials.get(0).asMap().forEach((pattern, names) -> {
                if (ofTrials.stream().allMatch(other -> other.get(pattern).size() == names.size())
                        && ofTrials.stream().anyMatch(other -> !names.containsAll(other.get(pattern)))) {
                    patterns.add(pattern);
                }
            });
        }
    }

    void addAll(VaryingNames other) {
        patterns.addAll(other.patterns);
    }

    private static ListMultimap<Column, String> namesByPattern(Trial trial) {
        ListMultimap<Column, String> names = LinkedListMultimap.create();
        for (Row row : trial.newRows().copies().toList()) {
            row.cells().keySet().forEach(name -> names.put(patternOf(row, name), name));
        }
        return names;
    }

    /** The name of the column itself, which precedes the first slash, is never generated. */
    private static Column patternOf(Row row, String name) {
        int member = name.indexOf('/');
        return new Column(
                row.table(),
                member < 0
                        ? name
                        : name.substring(0, member)
                                + WORD_WITH_DIGIT
                                        .matcher(name.substring(member))
                                        .replaceAll("*"));
    }

    /** Returns a whole row with one cell for each such pattern. That cell lists the sorted values of its members. */
    Row generalize(Row row) {
        if (patterns.isEmpty()) {
            return row;
        }
        ListMultimap<String, String> values = LinkedListMultimap.create();
        row.cells().forEach((name, value) -> {
            Column pattern = patternOf(row, name);
            values.put(patterns.contains(pattern) ? pattern.name() : name, value);
        });
        Map<String, String> cells = new LinkedHashMap<>();
        values.asMap()
                .forEach((name, all) ->
                        cells.put(name, String.join(", ", Ordering.natural().sortedCopy(all))));
        return Row.whole(row.table(), cells);
    }
}
