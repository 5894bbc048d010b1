package dev.ariadne.sim.effects.compare;

import com.google.common.base.CharMatcher;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import com.google.common.collect.TreeMultimap;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Snapshot;
import dev.ariadne.sim.effects.rows.StoredRow;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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
public final class Masks implements Serializable {
    private static final Pattern WORD = Pattern.compile("[^\\s,;:&=?/|\"'()\\[\\]]+");

    /** Matches adjacent hidden words. A random value in Base64 can also begin or end with a separator. */
    private static final Pattern HIDDEN_WORDS =
            Pattern.compile("(?:(?<![\\w}>/=])[/=]++)?\\*(?:[^\\w{<]*\\*)*+(?:[/=]++$)?");

    /** A word of a varying column is compared only if this many trials agree on it. Fewer could agree by chance. */
    private static final int STABLE_TRIALS_MIN = 4;

    private final Map<String, Mask> byColumn = new TreeMap<>();
    private final VaryingNames varyingNames = new VaryingNames();

    private final Map<Row, Row> masked = new HashMap<>();

    private enum Level {
        NONE(""),
        VARYING_WORDS("some of its words differ between equal operations; the other words are compared"),
        WORDS_WITH_DIGITS("its words with digits differ between equal operations; the other words are compared"),
        VALUE("it differs between equal operations"),
        PRESENCE("it is null in only some of several equal operations"),
        RESTART("a restart changes it in existing rows, so its values before and after a restart count as equal");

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
                case PRESENCE -> Optional.empty();
            };
        }

        private static Optional<String> hide(String value, Predicate<String> isHidden) {
            String text = WORD.matcher(value).replaceAll(word -> isHidden.test(word.group()) ? "*" : "$0");
            return Optional.of(HIDDEN_WORDS.matcher(text).replaceAll("*"));
        }
    }

    /** The values of one column in the rows of one trial. */
    private record Sample(List<String> values) {
        List<String> maskedBy(Mask mask) {
            return values.stream()
                    .flatMap(value -> mask.apply(value).stream())
                    .sorted()
                    .toList();
        }
    }

    /** The samples of one column from the trials of one order. */
    private record SampleGroup(List<Sample> samples) {
        boolean agreesUnder(Mask mask) {
            List<String> first = samples.get(0).maskedBy(mask);
            return samples.stream().allMatch(sample -> sample.maskedBy(mask).equals(first));
        }
    }

    Masks copy() {
        Masks copy = new Masks();
        copy.byColumn.putAll(byColumn);

        copy.varyingNames.addAll(varyingNames);
        return copy;
    }

    /** Must precede {@link #learn}, which chooses the masks by name. */
    public void learnVaryingNames(List<TrialGroup> groups) {
        varyingNames.learn(groups);
    }

    /** Chooses the mask of each column that has none yet. */
    public Masks learn(List<TrialGroup> groups) {
        return learnFromRows(groups.stream()
                .map(group -> group.trials().stream().map(Trial::newRows).toList())
                .toList());
    }

    /** @param groups for each order, the new rows of each of its executions */
    Masks learnFromRows(List<List<Counts>> groups) {
        ListMultimap<Column, SampleGroup> samples = LinkedListMultimap.create();
        for (List<Counts> group : groups) {
            addSamples(group, samples);
        }
        for (Column column : samples.keySet()) {
            if (!byColumn.containsKey(column.place())) {
                byColumn.put(column.place(), choose(samples.get(column)));
            }
        }
        return this;
    }

    /** Only the trials with equally many rows in a table are comparable. */
    private void addSamples(List<Counts> group, ListMultimap<Column, SampleGroup> samples) {
        List<ListMultimap<String, Row>> tablesOfTrials = new ArrayList<>();
        for (Counts newRows : group) {
            tablesOfTrials.add(Multimaps.index(
                    newRows.copies().map(varyingNames::generalize).toList(), Row::table));
        }
        ListMultimap<String, Row> first = tablesOfTrials.get(0);
        for (String table : first.keySet()) {
            List<ListMultimap<String, Row>> alike = new ArrayList<>(tablesOfTrials);
            alike.removeIf(
                    tables -> tables.get(table).size() != first.get(table).size());
            Set<String> names = new LinkedHashSet<>();
            alike.forEach(tables ->
                    tables.get(table).forEach(row -> names.addAll(row.cells().keySet())));
            for (String name : names) {
                List<Sample> ofColumn = new ArrayList<>();
                alike.forEach(tables -> ofColumn.add(new Sample(valuesOf(tables.get(table), name))));
                samples.put(new Column(table, name), new SampleGroup(ofColumn));
            }
        }
    }

    private static List<String> valuesOf(List<Row> rows, String column) {
        return rows.stream()
                .flatMap(row -> Stream.ofNullable(row.cells().get(column)))
                .toList();
    }

    private static Stream<Sample> samplesOf(List<SampleGroup> groups) {
        return groups.stream().flatMap(group -> group.samples.stream());
    }

    private static Mask choose(List<SampleGroup> groups) {
        Set<String> stable = stableWordsOf(groups);
        boolean hasText =
                samplesOf(groups).anyMatch(sample -> !sample.values.stream().allMatch(StoredRow.IS_NUMBER));
        for (Level level : List.of(Level.NONE, Level.VARYING_WORDS, Level.WORDS_WITH_DIGITS, Level.VALUE)) {
            boolean isPossible = switch (level) {
                case VARYING_WORDS -> !stable.isEmpty();
                case WORDS_WITH_DIGITS -> !stable.isEmpty() && hasText;
                default -> true;
            };
            Mask mask = new Mask(level, stable);
            if (isPossible && groups.stream().allMatch(group -> group.agreesUnder(mask))) {
                return mask;
            }
        }
        return new Mask(Level.PRESENCE, stable);
    }

    private static Set<String> stableWordsOf(List<SampleGroup> groups) {
        Multiset<String> agreeing = HashMultiset.create();
        for (SampleGroup group : groups) {
            if (group.samples.size() > 1) {
                Set<String> inAll = wordsOf(group.samples.get(0).values);
                group.samples.forEach(sample -> inAll.retainAll(wordsOf(sample.values)));
                inAll.forEach(word -> agreeing.add(word, group.samples.size()));
            }
        }
        return Set.copyOf(Sets.filter(agreeing.elementSet(), word -> agreeing.count(word) >= STABLE_TRIALS_MIN));
    }

    private static Set<String> wordsOf(List<String> values) {
        return values.stream()
                .flatMap(value -> Streams.mapWithIndex(
                        WORD.matcher(value).results().map(MatchResult::group),
                        (word, position) -> position + " " + word))
                .collect(Collectors.toCollection(HashSet::new));
    }

    static boolean hasDigit(String text) {
        return CharMatcher.inRange('0', '9').matchesAnyOf(text);
    }

    /** A column that a restart changes is one finding. Its mask lets the trials before and after the restart agree. */
    public void hideChangesOfRestart(List<Snapshot.Owned> before, List<Snapshot.Owned> after) {
        for (List<Snapshot.Owned> pair : Lists.cartesianProduct(before, after)) {
            Row old = pair.get(0).renamed();
            Row current = pair.get(1).renamed();
            if (old.table().equals(current.table())
                    && pair.get(0).stored().identity.equals(pair.get(1).stored().identity)) {
                for (String column : old.differences(current)) {
                    Set<String> values = Set.copyOf(valuesOf(List.of(old, current), column));
                    if (values.stream().noneMatch(Masks::hasDigit)) {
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

    /** Returns the part of a row on which equal operations agree. */
    public Row apply(Row row) {
        return !row.isWhole()
                ? row
                : masked.computeIfAbsent(row, any -> {
                    Map<String, String> cells = new LinkedHashMap<>();
                    varyingNames.generalize(row).cells().forEach((name, value) -> {
                        Mask mask = byColumn.get(row.table() + "." + name);
                        (mask == null ? Optional.of(value) : mask.apply(value))
                                .ifPresent(kept -> cells.put(name, kept));
                    });
                    return Row.whole(row.table(), cells);
                });
    }

    /** See {@link ColumnMask#detail}. */
    int detailOf(Column column) {
        Mask mask = byColumn.getOrDefault(column.place(), new Mask(Level.NONE, Set.of()));
        return switch (mask.level) {
            case PRESENCE, RESTART -> 0;
            case VALUE -> 1;
            case WORDS_WITH_DIGITS -> 2;
            case VARYING_WORDS -> 2 + mask.stable.size();
            case NONE -> ColumnMask.EXACT;
        };
    }

    /** Returns the reason for each column that is not compared exactly. */
    Map<String, String> reasons() {
        return Maps.filterValues(
                Maps.transformValues(byColumn, mask -> mask.level.reason), reason -> !reason.isEmpty());
    }
}
