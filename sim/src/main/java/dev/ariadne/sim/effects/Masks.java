package dev.ariadne.sim.effects;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import com.google.common.collect.TreeMultimap;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Hides as little of each column as makes the trials of each order agree. One run uses an object of this class. */
@SuppressWarnings("serial")
final class Masks implements Serializable {
    private static final Pattern WORD = Pattern.compile("[^\\s,;:&=?/|\"'()\\[\\]]+");
    private static final Pattern HIDDEN_WORDS = Pattern.compile("(?:^[/=]++)?\\*(?:[^\\w{<]*\\*)*+(?:[/=]++$)?");

    /** A word of a varying column is compared only if this many trials agree on it. Fewer could agree by chance. */
    private static final int STABLE_TRIALS_MIN = 4;

    /** A column named like a version is compared if it distinguishes this many rows of an operation. */
    private static final int NUMBERED_ROWS_MIN = 3;

    private final Map<String, Mask> byColumn = new TreeMap<>();
    private final Map<Row, Row> masked = new HashMap<>();

    private enum Level {
        NONE(""),
        VARYING_WORDS("some of its words differ between equal operations; the other words are compared"),
        WORDS_WITH_DIGITS("its words with digits differ between equal operations; the other words are compared"),
        VALUE("it differs between equal operations"),
        PRESENCE("it is null in only some of several equal operations"),
        RESTART("a restart changes it in existing rows, so its values before and after a restart count as equal"),
        BOOKKEEPING("its name suggests that it counts or describes attempts");

        final String reason;

        Level(String reason) {
            this.reason = reason;
        }
    }

    /** @param stable the words that do not vary, each with its position, or the values that a restart exchanges */
    private record Mask(Level level, Set<String> stable) implements Serializable {
        Optional<String> apply(String value) {
            int[] position = {0};
            return switch (level) {
                case NONE -> Optional.of(value);
                case VARYING_WORDS -> hide(value, word -> !stable.contains(position[0]++ + " " + word));
                case WORDS_WITH_DIGITS -> hide(value, Masks::hasDigit);
                case VALUE -> Optional.of("*");
                case RESTART -> Optional.of(value).filter(any -> !stable.contains(value));
                case PRESENCE, BOOKKEEPING -> Optional.empty();
            };
        }

        private static Optional<String> hide(String value, Predicate<String> isHidden) {
            String text = WORD.matcher(value).replaceAll(word -> isHidden.test(word.group()) ? "*" : "$0");
            return Optional.of(HIDDEN_WORDS.matcher(text).replaceAll("*"));
        }
    }

    Masks copy() {
        Masks copy = new Masks();
        copy.byColumn.putAll(byColumn);
        return copy;
    }

    /** Chooses the mask of each column that has none yet. */
    Masks learn(List<List<Trial>> groups) {
        Map<List<String>, List<List<List<String>>>> samples = new LinkedHashMap<>();
        for (List<Trial> group : groups) {
            List<ListMultimap<String, Row>> trials = group.stream()
                    .<ListMultimap<String, Row>>map(
                            trial -> Multimaps.index(trial.newRows().copies().toList(), Row::table))
                    .toList();
            trials.get(0).asMap().forEach((table, first) -> {
                List<List<Row>> alike = trials.stream()
                        .map(each -> each.get(table))
                        .filter(rows -> rows.size() == first.size())
                        .toList();
                alike.stream()
                        .flatMap(List::stream)
                        .flatMap(row -> row.cells().keySet().stream())
                        .distinct()
                        .forEach(column -> samples.computeIfAbsent(List.of(table, column), any -> new ArrayList<>())
                                .add(alike.stream()
                                        .map(rows -> valuesOf(rows.stream(), column))
                                        .toList()));
            });
        }
        samples.forEach(
                (name, values) -> byColumn.computeIfAbsent(String.join(".", name), any -> choose(name.get(1), values)));
        return this;
    }

    private static List<String> valuesOf(Stream<Row> rows, String column) {
        return rows.flatMap(row -> Stream.ofNullable(row.cells().get(column))).toList();
    }

    /** @param groups the values of the column in each trial of each order */
    private static Mask choose(String column, List<List<List<String>>> groups) {
        List<List<String>> trials = groups.stream().flatMap(List::stream).toList();
        boolean numbersRows = trials.stream().anyMatch(values -> values.size() >= NUMBERED_ROWS_MIN)
                && trials.stream().allMatch(values -> Set.copyOf(values).size() == values.size());
        if (Vocabulary.isBookkeeping(column) && !numbersRows) {
            return new Mask(Level.BOOKKEEPING, Set.of());
        }
        Multiset<String> agreeing = HashMultiset.create();
        groups.stream().filter(group -> group.size() > 1).forEach(group -> {
            Set<String> inAll = wordsOf(group.get(0));
            group.forEach(values -> inAll.retainAll(wordsOf(values)));
            inAll.forEach(word -> agreeing.add(word, group.size()));
        });
        Set<String> stable =
                Set.copyOf(Sets.filter(agreeing.elementSet(), word -> agreeing.count(word) >= STABLE_TRIALS_MIN));
        boolean hasStableText =
                trials.stream().flatMap(List::stream).anyMatch(value -> !StoredRow.IS_NUMBER.test(value))
                        && !stable.isEmpty();
        return Stream.of(Level.values())
                .filter(level -> level == Level.VARYING_WORDS
                        ? !stable.isEmpty()
                        : level != Level.WORDS_WITH_DIGITS || hasStableText)
                .map(level -> new Mask(level, stable))
                .filter(mask -> groups.stream().allMatch(group -> agree(group, mask)))
                .findFirst()
                .orElseThrow();
    }

    private static boolean agree(List<List<String>> group, Mask mask) {
        return group.stream()
                        .map(values -> values.stream()
                                .flatMap(value -> mask.apply(value).stream())
                                .sorted()
                                .toList())
                        .distinct()
                        .count()
                == 1;
    }

    private static Set<String> wordsOf(List<String> values) {
        return values.stream()
                .flatMap(value -> Streams.mapWithIndex(
                        WORD.matcher(value).results().map(MatchResult::group),
                        (word, position) -> position + " " + word))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static boolean hasDigit(String text) {
        return CharMatcher.inRange('0', '9').matchesAnyOf(text);
    }

    /** A restart may reset a status, such as that of a connected device. A changed number or a lost row remains a difference. */
    void hideChangesOfRestart(List<Snapshot.Owned> before, List<Snapshot.Owned> after) {
        for (List<Snapshot.Owned> pair : Lists.cartesianProduct(before, after)) {
            Row old = pair.get(0).renamed();
            Row current = pair.get(1).renamed();
            if (old.table().equals(current.table())
                    && pair.get(0).stored().identity.equals(pair.get(1).stored().identity)) {
                for (String column : old.differences(current)) {
                    Set<String> values = Set.copyOf(valuesOf(Stream.of(old, current), column));
                    if (values.stream().noneMatch(Masks::hasDigit) && !Vocabulary.isBookkeeping(column)) {
                        byColumn.merge(
                                old.table() + "." + column,
                                new Mask(Level.RESTART, values),
                                (one, other) ->
                                        new Mask(Level.RESTART, Set.copyOf(Sets.union(one.stable, other.stable))));
                    }
                }
            }
        }
    }

    Set<String> changedByRestart() {
        return Maps.filterValues(byColumn, mask -> mask.level == Level.RESTART).keySet();
    }

    /** Hides the values that are constant in each run, such as the name of a process. Both arguments are rows from before any fault. */
    void hideValuesOfRun(Counts learned, Counts ofRun) {
        Function<Counts, SetMultimap<String, String>> byName = rows -> {
            SetMultimap<String, String> values = TreeMultimap.create();
            rows.map(this::apply)
                    .rows()
                    .forEach(row ->
                            row.cells().forEach((column, value) -> values.put(row.table() + "." + column, value)));
            return values;
        };
        SetMultimap<String, String> known = byName.apply(learned);
        byName.apply(ofRun).asMap().forEach((column, values) -> {
            if (known.containsKey(column)
                    && Collections.disjoint(values, known.get(column))
                    && values.stream().allMatch(value -> hasDigit(value) && !value.matches("-?\\d{1,4}(\\.\\d+)?"))) {
                byColumn.put(column, new Mask(Level.VALUE, Set.of()));
            }
        });
        masked.clear();
    }

    Row apply(Row row) {
        return !row.isWhole()
                ? row
                : masked.computeIfAbsent(row, any -> {
                    Map<String, String> cells = new LinkedHashMap<>();
                    row.cells()
                            .forEach((column, value) -> maskOf(row.table(), column)
                                    .apply(value)
                                    .ifPresent(kept -> cells.put(column, kept)));
                    return Row.whole(row.table(), cells);
                });
    }

    private Mask maskOf(String table, String column) {
        return byColumn.computeIfAbsent(
                table + "." + column,
                any -> new Mask(Vocabulary.isBookkeeping(column) ? Level.BOOKKEEPING : Level.NONE, Set.of()));
    }

    boolean isBookkeeping(Row part) {
        return !part.isWhole()
                && part.cells().keySet().stream()
                        .anyMatch(column -> maskOf(part.table(), column).level == Level.BOOKKEEPING);
    }

    /** Returns the reason for each column that is not compared exactly. */
    Map<String, String> reasons() {
        return Maps.filterValues(
                Maps.transformValues(byColumn, mask -> mask.level.reason), reason -> !reason.isEmpty());
    }
}
