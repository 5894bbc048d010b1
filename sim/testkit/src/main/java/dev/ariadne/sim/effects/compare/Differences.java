package dev.ariadne.sim.effects.compare;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.StoredRow;
import dev.ariadne.sim.observe.WrongData;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Groups the mismatches and the visible deviations of a comparison, and describes the first of each group. */
final class Differences {
    private final Specification specification;
    private final Comparison comparison;
    private final List<Operation> operations;

    /** @param operation null if no operation is known to have caused the difference */
    private record Case(
            @Nullable Operation operation,
            List<Integer> steps,
            RowDiff diff,
            String remark,
            boolean isDuplicateNumber) {
        boolean isRace() {
            return operation != null && operation.isRace;
        }
    }

    Differences(Specification specification, Comparison comparison, List<Operation> operations) {
        this.specification = specification;
        this.comparison = comparison;
        this.operations = operations;
    }

    /** @param wrongCommon the wrong part of the common data */
    List<Difference> all(Counts wrongCommon) {
        Stream<Case> ofOwners = comparison.findings.mismatches.stream()
                .map(each -> caseOf(
                        each.operation(), new RowDiff(each.expected(), each.actual()), "", each.isDuplicateNumber()));
        Counts ownerless = wrongCommon.filter(Row::isWhole);
        List<Case> parts = casesOf(
                ownerless.filter(row -> !isHistory(row.table())), ownerless.filter(row -> isHistory(row.table())));
        Stream<Case> ofCommon = Stream.concat(parts.stream(), casesOf(wrongCommon.minus(ownerless)).stream());
        List<Case> cases = new ArrayList<>();
        ListMultimap<String, Case> ofHistories = LinkedListMultimap.create();
        Stream.concat(ofOwners, ofCommon).forEach(found -> {
            Set<String> tables = found.diff.tables(RowDiff.Kind.values());
            if (!found.isDuplicateNumber && !tables.isEmpty() && tables.stream().allMatch(this::isHistory)) {
                tables.forEach(table -> ofHistories.put(table, found));
            } else {
                cases.add(found);
            }
        });
        ImmutableListMultimap<String, Case> byHeadline = Multimaps.index(cases, this::headline);
        // The first case of a headline stands for all of them. A case with other evidence may show another bug.
        Stream<List<Case>> further = Multimaps.asMap(Multimaps.index(cases, this::evidenceOf)).values().stream()
                .filter(group ->
                        !group.contains(byHeadline.get(headline(group.get(0))).get(0)));
        return Stream.concat(
                        Stream.concat(Multimaps.asMap(byHeadline).values().stream(), further)
                                .map(this::describeFailure),
                        ofHistories.keySet().stream().map(table -> describeHistory(table, ofHistories.get(table))))
                .toList();
    }

    /** @param remarks the remark for each deviation */
    List<Difference> ofDeviations(Map<Deviation, String> remarks) {
        List<Difference> all = new ArrayList<>();
        for (List<Deviation> equal : Multimaps.asMap(Multimaps.index(remarks.keySet(), Deviation::evidence))
                .values()) {
            Deviation first = equal.get(0);
            List<String> remark =
                    Objects.requireNonNull(remarks.get(first)).lines().toList();
            List<Case> group = equal.stream()
                    .map(Deviation::operation)
                    .distinct()
                    .map(operation -> new Case(operation, List.of(first.step()), first.diff(), "", false))
                    .toList();
            all.add(describe(group, first.claim(), first.evidence(), remark));
        }
        return all;
    }

    private Difference describeFailure(List<Case> group) {
        Case first = group.get(0);
        List<String> remarks = new ArrayList<>(first.remark.lines().toList());
        if (first.isDuplicateNumber) {
            Set<String> places = Set.of(first.diff.lines.get(0).label());
            remarks.add("If these numbers may begin again, add " + Learned.settingFor(places) + ".");
        } else if (mayBeAsynchronousLog(first.diff)) {
            remarks.add("If that table is only a log, add "
                    + Learned.settingFor(first.diff.tables(RowDiff.Kind.values())) + ".");
        }
        return describe(group, headline(first), evidenceOf(first), remarks);
    }

    /** No check can distinguish a lost entry of an audit log from one of a ledger. The user decides that once for the table, so its differences are one finding. */
    private Difference describeHistory(String table, List<Case> group) {
        Case first = group.get(0);
        List<String> remarks = new ArrayList<>(first.remark.lines().toList());
        remarks.add("This finding covers every difference in " + table + ". If that table is only a log, add "
                + Learned.settingFor(Set.of(table)) + ".");
        Difference found = describe(group, headline(first), Evidence.of(Evidence.Kind.TABLE, table), remarks);
        return new Difference(
                specification.firstWriterOf(Set.of(table)), found.identity(), found.evidence(), found.data());
    }

    private Evidence evidenceOf(Case found) {
        return Evidence.of(Evidence.Kind.REQUEST, subjectOf(found))
                .and(found.diff.evidence())
                .and(found.diff.evidenceOfAmounts());
    }

    private List<Case> casesOf(Counts... excesses) {
        return Stream.of(excesses)
                .filter(excess -> !excess.isEmpty())
                .map(this::caseOf)
                .toList();
    }

    private Case caseOf(Counts excess) {
        CommonData data = comparison.commonData;
        Counts actual = data.common;
        RowDiff diff = new RowDiff(actual.minus(excess), actual);
        if (excess.rows().noneMatch(Row::isWhole)) {
            return caseOf(null, diff, "All operations share these rows. The table shows their total change.", false);
        }
        // An orphan still has the key of its deleted parent. Rows that other operations leave too identify no
        // operation.
        Set<String> keys = comparison.snapshot.unowned.stream()
                .filter(row -> {
                    Row masked = specification.masks.apply(comparison.snapshot.rename(row));
                    return excess.get(masked).signum() > 0
                            && excess.get(masked).compareTo(data.common.get(masked)) == 0;
                })
                .flatMap(row -> row.links.values().stream())
                .collect(Collectors.toSet());
        Operation owner = operations.stream()
                .filter(each -> each.saved.values().stream()
                        .flatMap(value -> StoredRow.linksIn(value).stream())
                        .anyMatch(keys::contains))
                .findFirst()
                .orElse(null);
        return caseOf(
                owner,
                diff,
                "These rows have no owner: they contain no operation's ID, and are linked to no row that does.",
                false);
    }

    /** Names a race, or a failed request that writes the wrong tables, or else the first request that writes them. */
    private Case caseOf(@Nullable Operation operation, RowDiff diff, String remark, boolean isDuplicateNumber) {
        List<Integer> all = Orders.upTo(specification.settings.requests().size());
        List<Integer> writers = all.stream()
                .filter(step -> !Collections.disjoint(
                        specification.changeOf(step).tables(), diff.tables(RowDiff.Kind.values())))
                .toList();
        List<Integer> tail = operation == null ? List.of() : operation.stepsOfTail();
        boolean namesTail = operation != null
                && !tail.isEmpty()
                && (operation.isRace || writers.isEmpty() || writers.containsAll(tail));
        return new Case(
                operation, namesTail ? tail : writers.isEmpty() ? all : writers, diff, remark, isDuplicateNumber);
    }

    private String nameOf(int step) {
        return specification.settings.requests().get(step).name();
    }

    private String subjectOf(Case found) {
        List<String> names = new ArrayList<>(Lists.transform(found.steps, this::nameOf));
        if (found.operation != null && found.operation.racingRead != null) {
            names.add(nameOf(found.operation.racingRead));
        }
        return !found.isRace()
                ? names.get(0) + (names.size() == 1 ? "" : " or a later request")
                : names.size() == 1
                        ? "Two concurrent copies of " + names.get(0)
                        : "A race between " + String.join(" and ", names);
    }

    private String headline(Case found) {
        String subject = subjectOf(found);
        return Ascii.toUpperCase(subject.substring(0, 1))
                + subject.substring(1)
                + (found.diff.lines.isEmpty()
                        ? " had responses that no serial order has"
                        : " left " + found.diff.summary());
    }

    private Difference describe(List<Case> group, String headline, Evidence evidence, List<String> remarks) {
        Case first = group.get(0);
        Operation operation = first.operation;
        List<String> lines = new ArrayList<>();
        if (operation == null) {
            lines.add(headline + ".");
        } else {
            lines.add(headline + " (" + operation.id
                    + (group.size() == 1 ? "" : ", and " + Quantities.count(group.size() - 1, "more operation"))
                    + ").");
            lines.add(operation.describeResponses(specification.settings.requests()));
        }
        WrongData.Parts parts = new WrongData.Parts(List.copyOf(lines), first.diff.changes(), remarks);
        lines.addAll(
                first.diff.lines.isEmpty() ? List.of() : first.diff.sideBySide("closest serial order", "this run"));
        lines.addAll(remarks);
        List<String> keys = operation == null
                ? List.of()
                : comparison.snapshot.rowsOf(operation).stream()
                        .map(row -> row.stored().key)
                        .distinct()
                        .toList();
        return new Difference(
                first.steps.get(0),
                headline,
                evidence,
                new WrongData(
                        String.join("\n", lines),
                        List.copyOf(first.diff.tables(RowDiff.Kind.EXTRA, RowDiff.Kind.CHANGED)),
                        List.copyOf(first.diff.tables(RowDiff.Kind.MISSING)),
                        operation == null ? List.of() : identifiersOf(operation, keys),
                        keys.stream()
                                .filter(key -> key.contains("="))
                                .map(key -> key.substring(key.indexOf('=') + 1))
                                .toList(),
                        operation == null
                                ? 0
                                : operation.attempts().stream()
                                        .filter(each -> first.steps.contains(each.step))
                                        .mapToLong(each -> each.startNanos)
                                        .findFirst()
                                        .orElse(0),
                        parts));
    }

    private static List<String> identifiersOf(Operation operation, List<String> keys) {
        return Stream.concat(
                        Stream.of(operation.id, operation.id.replace("-", "")),
                        Stream.concat(keys.stream(), operation.saved.values().stream())
                                .flatMap(value -> StoredRow.linksIn(value).stream()))
                .distinct()
                .toList();
    }

    private boolean isHistory(String table) {
        return !comparison.snapshot.reader.isExternal(table) && specification.isHistory(table);
    }

    private boolean mayBeAsynchronousLog(RowDiff diff) {
        Set<String> tables = diff.tables(RowDiff.Kind.values());
        return tables.size() == 1
                && tables.stream()
                        .allMatch(table -> !comparison.snapshot.reader.isExternal(table)
                                && specification.learned.lateTables.contains(table)
                                && specification.isOnlyAppended(table));
    }
}
