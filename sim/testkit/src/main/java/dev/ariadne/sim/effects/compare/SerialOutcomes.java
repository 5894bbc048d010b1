package dev.ariadne.sim.effects.compare;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Circumstances.Event;
import dev.ariadne.sim.effects.rows.Column;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.ForeignKeys;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.thread.SimThread;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rule of the check of effects to requests that can be repeated from the same rows. All changes then belong to those requests, so no row
 * needs an owner. The comparison takes no simulated time.
 */
public final class SerialOutcomes {
    /** The name of the order that leaves the rows unchanged. */
    public static final String NO_REQUEST = "no request";

    /** The name of the order with only the first request. */
    public static final String A_ALONE = "A alone";

    /** The name of the order with only the second request, unless that request is a copy. */
    public static final String B_ALONE = "B alone";

    /** The name of the order in which the second request, which may be a copy, follows the first one. */
    public static final String A_THEN_B = "A, then B";

    private static final int DIFFERENCES_SHOWN = 12;

    private final List<Table> start;
    private final boolean isOnH2;

    /** The changes of each sample of each order. A changed row counts negatively with its old values, and positively with its new ones. */
    private final Map<String, List<Counts>> samples = new LinkedHashMap<>();

    /** The changes of one request that is sent three times. They must not hide a column, because no experiment is compared with them. */
    private final List<Counts> repetitions = new ArrayList<>();

    /** The tables that are not compared for a reason that the caller reports. */
    private final Set<String> ignoredTables = new TreeSet<>();

    /** The changes of the compared experiments. */
    private final Set<Counts> experiments = new LinkedHashSet<>();

    /** The lowest detail with which each masked column has been compared. */
    private final Map<Column, Integer> lowestDetails = new LinkedHashMap<>();

    /** The most rows that violate a declared foreign key after any serial order. They are counted only on H2. */
    private long mostSerialOrphans;

    private boolean hasIgnoredOrphans;

    /** Null until a comparison needs the masks of the current samples. */
    private @Nullable Masks masks;

    /**
     * Rows that equal those of no serial order.
     *
     * @param columns the columns that have wrong values, each with its current mask
     * @param excuse says why a correct service can leave these rows, so that they count as not compared; null for wrong data
     */
    public record Mismatch(
            Difference difference,
            List<ColumnMask> columns,
            @Nullable String excuse) {}

    private record Candidate(String order, Counts expected, RowDiff diff) {}

    /**
     * @param start every later list must have the same tables in the same order
     * @param isOnH2 H2 does not lock the parent of a new row, so a race can violate a foreign key there
     */
    public SerialOutcomes(List<Table> start, boolean isOnH2) {
        this.start = start;
        this.isOnH2 = isOnH2;
    }

    /** Excludes a table from all comparisons. This must precede the samples. */
    public void ignore(String table) {
        ignoredTables.add(table);
    }

    /** Adds the rows that a serial order has left. Each order needs two samples, so that its generated values differ. */
    public void learn(String order, List<Table> end) {
        SimThread.simulate(() -> {
            samples.computeIfAbsent(order, any -> new ArrayList<>()).add(changesOf(end));
            masks = null;
            if (isOnH2) {
                mostSerialOrphans = Math.max(mostSerialOrphans, countOrphans(end));
            }
        });
    }

    /** Adds the rows that the first request has left when it succeeded three times. They identify a toggle, and a request that only sets values. */
    public void learnRepetition(List<Table> end) {
        SimThread.simulate(() -> {
            repetitions.add(changesOf(end));
        });
    }

    /** Returns the tables whose compared values differ from the start. */
    public Set<String> changedTables(List<Table> end) {
        return SimThread.simulate(() -> changesOf(end).map(masks()::apply).tables());
    }

    /** Returns the tables that are not compared, because no mask makes the samples of an order agree. */
    public Set<String> unstableTables() {
        return SimThread.simulate(this::findUnstableTables);
    }

    /** Returns whether an experiment has not been compared, because H2 has let it violate a foreign key. */
    public boolean hasIgnoredOrphans() {
        return hasIgnoredOrphans;
    }

    /** Returns the masks that may have hidden a wrong value from a comparison. The mask of a generated key hides none. */
    public List<ColumnMask> lossyMasks() {
        return SimThread.simulate(() -> {
            List<Counts> replays = Stream.concat(samples.values().stream().flatMap(List::stream), experiments.stream())
                    .toList();
            return lowestDetails.entrySet().stream()
                    .filter(entry -> !GeneratedKeys.fill(entry.getKey(), replays))
                    .map(entry -> new ColumnMask(entry.getKey().place(), entry.getValue()))
                    .toList();
        });
    }

    /** Returns the columns of those masks for a summary. It omits keys and UUIDs, which differ between equal runs of nearly every service. */
    public List<String> maskedValues() {
        List<ColumnMask> lossy = lossyMasks();
        return SimThread.simulate(() -> {
            Set<String> keys = new TreeSet<>();
            for (Table table : start) {
                Stream.concat(table.key().stream(), table.foreignKeys().stream().flatMap(key -> key.columns().stream()))
                        .forEach(column -> keys.add(new Column(table.name(), column).place()));
            }
            firstSampleOf(A_ALONE)
                    .rows()
                    .forEach(row -> row.cells().forEach((column, value) -> {
                        if (StoredRow.IS_UUID.test(value)) {
                            keys.add(new Column(row.table(), column).place());
                        }
                    }));
            return lossy.stream()
                    .map(ColumnMask::column)
                    .filter(column -> !keys.contains(column))
                    .toList();
        });
    }

    /** Returns the difference from the closest of the permitted orders, or nothing if the rows are right. */
    public Optional<Mismatch> compare(List<Table> end, List<String> permitted, Circumstances circumstances) {
        return SimThread.simulate(() -> {
            Set<String> unstable = findUnstableTables();
            UnaryOperator<Counts> compared =
                    changes -> changes.map(masks()::apply).filter(row -> !unstable.contains(row.table()));
            Counts unmasked = changesOf(end);
            experiments.add(unmasked);
            Counts actual = compared.apply(unmasked);
            if (actual.isEmpty() && permitted.contains(NO_REQUEST)) {
                return Optional.empty();
            }
            // A partial write is easier to understand as the rows that it lacks, so the report never compares with the
            // start.
            Stream<Candidate> candidates = permitted.stream()
                    .flatMap(order -> samplesOf(order)
                            .map(compared)
                            .map(expected -> new Candidate(order, expected, diff(expected, actual, unmasked))));
            Candidate closest = OrderRules.closest(candidates, Candidate::diff).orElseThrow();
            if (closest.diff.lines.isEmpty()) {
                return Optional.empty();
            } else if (isOnH2 && countOrphans(end) > mostSerialOrphans) {
                hasIgnoredOrphans = true;
                return Optional.empty();
            }
            TableRoles roles = rolesOf(circumstances, compared);
            return Optional.of(new Mismatch(
                    describe(closest),
                    wrongColumnsOf(closest.expected, actual),
                    excuseOf(actual, permitted, circumstances, roles, compared).orElse(null)));
        });
    }

    /** Returns the columns in which each missing row differs from the most similar extra row of its table. */
    private List<ColumnMask> wrongColumnsOf(Counts expected, Counts actual) {
        List<Row> extra = actual.minus(expected).positive().rows().toList();
        return expected.minus(actual)
                .positive()
                .rows()
                .flatMap(missing -> extra.stream()
                        .filter(row -> row.table().equals(missing.table()))
                        .map(missing::differences)
                        .min(Comparator.comparingInt(Set::size))
                        .stream()
                        .flatMap(Set::stream)
                        .map(name -> new Column(missing.table(), name)))
                .distinct()
                .map(column -> new ColumnMask(column.place(), masks().detailOf(column)))
                .toList();
    }

    private Stream<Counts> samplesOf(String order) {
        return samples.getOrDefault(order, List.of()).stream();
    }

    private TableRoles rolesOf(Circumstances circumstances, UnaryOperator<Counts> compared) {
        List<String> statements = new ArrayList<>(circumstances.usual().own());
        statements.addAll(circumstances.usual().background());
        boolean hasOneRequest = samples.keySet().equals(Set.of(A_ALONE, A_THEN_B));
        return new TableRoles(
                start,
                samples.values().stream().flatMap(List::stream).toList(),
                hasOneRequest ? secondEffect(compared) : Counts.NONE,
                masks()::apply,
                statements);
    }

    /** Returns the changes that the second request makes after the first one. */
    private Counts secondEffect(UnaryOperator<Counts> compared) {
        return compared.apply(firstSampleOf(A_THEN_B).minus(firstSampleOf(A_ALONE)));
    }

    private Counts firstSampleOf(String order) {
        return samplesOf(order).findFirst().orElse(Counts.NONE);
    }

    /** Says why the rows may be right although they equal no permitted order, if there is a reason. */
    private Optional<String> excuseOf(
            Counts actual,
            List<String> permitted,
            Circumstances circumstances,
            TableRoles roles,
            UnaryOperator<Counts> compared) {
        Map<String, List<String>> reasonsByOrder = new LinkedHashMap<>();
        permitted.forEach(order -> reasonsByOrder.put(order, List.of()));
        for (String order : circumstances.ordersIfRejected()) {
            reasonsByOrder.putIfAbsent(
                    order,
                    List.of("the response of the request without an effect may report an error despite its status"));
        }
        if (circumstances.event().isOfCopies() || circumstances.event() == Event.RACE_OF_ONE_USER) {
            whyCopiesMayCountOnce(circumstances.event(), roles, compared)
                    .ifPresent(reason -> reasonsByOrder.putIfAbsent(A_ALONE, List.of(reason)));
        }
        return reasonsByOrder.entrySet().stream()
                .flatMap(order -> new HarmlessDifferences(
                                roles, circumstances, compared.apply(firstSampleOf(order.getKey())), actual)
                                .explain()
                                .map(reasons -> Stream.concat(order.getValue().stream(), reasons.stream())
                                        .toList())
                                .stream())
                .min(Comparator.comparingInt(List::size))
                .map(reasons -> String.join(", and ", reasons));
    }

    /** A lost addition also leaves the rows of a single request, but a third addition neither restores nor keeps the rows. */
    private Optional<String> whyCopiesMayCountOnce(Event event, TableRoles roles, UnaryOperator<Counts> compared) {
        if (repetitions.isEmpty()) {
            return Optional.empty();
        }
        Set<Column> versions = event == Event.RACE_OF_IDEMPOTENT_COPIES ? roles.versions : Set.of();
        UnaryOperator<Counts> data = changes -> compared.apply(changes)
                .filter(row -> !roles.logs.contains(row.table()))
                .map(row -> TableRoles.without(versions, row));
        Counts once = data.apply(firstSampleOf(A_ALONE));
        Counts twice = data.apply(firstSampleOf(A_THEN_B));
        Counts threeTimes = data.apply(repetitions.get(0));
        boolean haveSameEffect = samplesOf(B_ALONE).map(data).allMatch(once::equals);
        if (haveSameEffect && threeTimes.equals(once) && !twice.equals(once)) { // as with two likes in Iced Latte
            return Optional.of("a repetition undoes the request, and a double click may count once");
        }
        // A stock of two also stops changing after two requests, so the second request must not change a number.
        boolean onlyReplacesTexts = diff(once, twice, Counts.NONE).changes().stream()
                .allMatch(change -> !change.column().isEmpty()
                        && !change.before().equals("null")
                        && !StoredRow.IS_NUMBER.test(change.after()));
        return event.isOfCopies() && threeTimes.equals(twice) && onlyReplacesTexts
                ? Optional.of("the request only sets values, and a double click may count once")
                : Optional.empty();
    }

    private Masks masks() {
        if (masks == null) {
            masks = new Masks()
                    .learnFromRows(samples.values().stream()
                            .map(group -> group.stream().map(Counts::positive).toList())
                            .toList());
            noteDetails(masks);
        }
        return masks;
    }

    private void noteDetails(Masks current) {
        samples.values().stream()
                .flatMap(List::stream)
                .flatMap(Counts::rows)
                .flatMap(row -> row.cells().keySet().stream().map(name -> new Column(row.table(), name)))
                .distinct()
                .filter(column -> current.detailOf(column) != ColumnMask.EXACT)
                .forEach(column -> lowestDetails.merge(column, current.detailOf(column), Math::min));
    }

    private Set<String> findUnstableTables() {
        Set<String> tables = new TreeSet<>();
        for (List<Counts> group : samples.values()) {
            tables.addAll(OrderRules.varyingTables(Lists.transform(group, sample -> sample.map(masks()::apply))));
        }
        return tables;
    }

    private Counts changesOf(List<Table> end) {
        Counts changes = Counts.NONE;
        for (int index = 0; index < start.size(); index++) {
            Table table = end.get(index);
            if (!table.equals(start.get(index)) && !ignoredTables.contains(table.name())) {
                Multiset<Map<String, String>> before =
                        LinkedHashMultiset.create(start.get(index).rows());
                Multiset<Map<String, String>> after = LinkedHashMultiset.create(table.rows());
                changes = changes.plus(countsOf(table, Multisets.difference(after, before)))
                        .minus(countsOf(table, Multisets.difference(before, after)));
            }
        }
        return changes;
    }

    private static Counts countsOf(Table table, Multiset<Map<String, String>> rows) {
        return Counts.of(rows.stream()
                .map(row ->
                        Row.whole(table.name(), new StoredRow(table.name(), table, row, any -> false, null).cells)));
    }

    /** Adds the old rows that either side has changed or deleted, so that both sides are rows that exist. */
    private RowDiff diff(Counts expected, Counts actual, Counts unmasked) {
        Counts old =
                expected.times(-1).combine(actual.times(-1), BigDecimal::max).positive();
        return new RowDiff(expected.plus(old), actual.plus(old), row -> keyOf(row, unmasked));
    }

    /** Returns the primary key of a masked row in parentheses, or an empty string. */
    private String keyOf(Row masked, Counts unmasked) {
        Row whole = unmasked.rows()
                .filter(row -> masks().apply(row).equals(masked))
                .findFirst()
                .orElse(masked);
        List<String> cells = start.stream()
                .filter(table -> table.name().equals(whole.table()))
                .flatMap(table -> table.key().stream())
                .map(column -> column + "=" + whole.valueOf(column))
                .toList();
        return cells.isEmpty() ? "" : " (" + String.join(", ", cells) + ")";
    }

    /** Counts the rows that violate a declared foreign key. */
    private static long countOrphans(List<Table> tables) {
        Map<String, Table> byName = new LinkedHashMap<>();
        tables.forEach(table -> byName.put(table.name(), table));
        ForeignKeys keys = new ForeignKeys(byName);
        long orphans = 0;
        for (Table table : tables) {
            for (Map<String, String> row : table.rows()) {
                Set<List<String>> resolved =
                        keys.linksOf(table, row, ForeignKeys.Parent::table).keySet();
                orphans += table.foreignKeys().stream()
                        .filter(key -> row.keySet().containsAll(key.columns()) && !resolved.contains(key.columns()))
                        .count();
            }
        }
        return orphans;
    }

    private static Difference describe(Candidate closest) {
        RowDiff diff = closest.diff;
        List<String> introduction =
                List.of("No serial order leaves these rows. The closest one is: " + closest.order + ".");

        List<String> lines = new ArrayList<>(introduction);
        diff.sideBySide("expected", "actual").stream()
                .limit(1 + DIFFERENCES_SHOWN)
                .forEach(lines::add);
        if (diff.lines.size() > DIFFERENCES_SHOWN) {
            lines.add("  and " + (diff.lines.size() - DIFFERENCES_SHOWN) + " more");
        }

        WrongData data = new WrongData(
                String.join("\n", lines),
                List.copyOf(diff.tables(RowDiff.Kind.EXTRA, RowDiff.Kind.CHANGED)),
                List.copyOf(diff.tables(RowDiff.Kind.MISSING)),
                List.of(),
                List.of(),
                0,
                new WrongData.Parts(introduction, diff.changes(), List.of()));
        return new Difference(0, diff.summary(), diff.evidence(), data);
    }
}
