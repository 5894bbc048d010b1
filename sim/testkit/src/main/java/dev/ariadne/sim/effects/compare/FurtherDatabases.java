package dev.ariadne.sim.effects.compare;

import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.rows.Counts;
import dev.ariadne.sim.effects.rows.Observer;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Row;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.effects.rows.Snapshot;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the rows of each operation in the databases that a server has in addition to the test's own. Such a database may belong to another program,
 * such as an identity provider. It therefore takes no part in the rest of the check, and only the rows that belong to an operation are compared.
 */
@SuppressWarnings("serial")
public final class FurtherDatabases implements Serializable {
    /** The time that background work gets to remove a difference. */
    private static final Duration WAIT = Duration.ofSeconds(16);

    /** For each trial, an equal one that has its rows in the further databases. */
    private final Map<Trial, Trial> twins = new LinkedHashMap<>();

    private final Masks masks = new Masks();

    /** The tables that get different rows from equal operations. */
    private final Set<String> irregular = new TreeSet<>();

    private List<Row> sharedRows = List.of();

    /** The observer's latest snapshot must be from after the trials. */
    public void learn(List<Trial> trials, Observer observer) {
        observer.withFurtherDatabases(List.of()).ifPresent(snapshot -> {
            sharedRows = snapshot.sharedRows.named;
            for (Trial trial : trials) {
                Trial twin = new Trial(trial.operation, trial.order, trial.pace);
                twin.rows = rowsOf(trial.operation, snapshot);
                twins.put(trial, twin);
            }
        });
        var groups = Trial.byOrder(List.copyOf(twins.values()), pace -> pace == Trial.Pace.PAUSE_BEFORE_EACH);
        masks.learnVaryingNames(groups);
        masks.learn(groups);
        for (TrialGroup group : groups) {
            irregular.addAll(OrderRules.varyingTables(
                    Lists.transform(group.trials(), twin -> twin.owned().map(masks::apply))));
        }
    }

    /** Returns a noun phrase for each table that is not compared. */
    List<String> gaps() {
        return irregular.stream()
                .map(table -> "the table " + table + ", which gets different rows from equal operations")
                .toList();
    }

    private static List<Snapshot.Owned> rowsOf(Operation operation, Snapshot snapshot) {
        return snapshot.rowsOf(operation).stream()
                .filter(row -> !row.isClaim() && snapshot.reader.isFurther(row.stored().table))
                .toList();
    }

    /** @param spare the simulated time that may be spent on waiting */
    List<Difference> differences(
            Specification specification,
            List<Operation> operations,
            Observer observer,
            Service service,
            Duration spare) {
        if (compare(specification, operations, observer).isEmpty()) {
            return List.of();
        }
        service.idle(spare.compareTo(WAIT) < 0 ? spare : WAIT);
        observer.snapshot();
        return Multimaps.asMap(Multimaps.index(compare(specification, operations, observer), Case::evidence))
                .values()
                .stream()
                .map(cases -> describe(cases.get(0), specification))
                .toList();
    }

    private record Case(Operation operation, RowDiff diff) {
        Evidence evidence() {
            return diff.evidence().and(diff.evidenceOfAmounts());
        }
    }

    private List<Case> compare(Specification specification, List<Operation> operations, Observer observer) {
        Snapshot snapshot = twins.isEmpty()
                ? null
                : observer.withFurtherDatabases(sharedRows).orElse(null);
        List<Case> cases = new ArrayList<>();
        if (snapshot == null) {
            return cases;
        }
        Masks ofRun = masks.copy();
        for (Operation operation : operations) {
            Counts actual = compared(rowsOf(operation, snapshot), ofRun);
            // The other rows say which orders the operation has had. If none fits, they have their own finding.
            Counts usual = specification.maskOwned(snapshot.rowsOf(operation).stream()
                    .filter(row -> !snapshot.reader.isFurther(row.stored().table))
                    .toList());
            List<Specification.Effect> permitted = specification.permittedFor(operation).stream()
                    .filter(effect -> effect.owned().equals(usual))
                    .toList();
            if (permitted.stream().allMatch(effect -> twins.containsKey(effect.trial()))) {
                Stream<RowDiff> diffs = permitted.stream()
                        .map(effect -> compared(Objects.requireNonNull(twins.get(effect.trial())).rows, ofRun))
                        .distinct()
                        .map(expected -> new RowDiff(expected, actual));
                OrderRules.closest(diffs, diff -> diff)
                        .filter(diff -> !diff.lines.isEmpty())
                        .ifPresent(diff -> cases.add(new Case(operation, diff)));
            }
        }
        return cases;
    }

    private Counts compared(List<Snapshot.Owned> rows, Masks ofRun) {
        return Counts.of(rows.stream().map(row -> ofRun.apply(row.renamed())))
                .filter(row -> !irregular.contains(row.table()));
    }

    private static Difference describe(Case found, Specification specification) {
        List<Operation.Attempt> attempts = found.operation.attempts();
        int step = attempts.isEmpty() ? 0 : attempts.get(attempts.size() - 1).step;
        List<String> lines = new ArrayList<>();
        lines.add("The first such operation is " + found.operation.id + ", whose last request was "
                + specification.settings.requests().get(step).name() + ".");
        lines.addAll(found.diff.sideBySide("closest serial order", "this run"));
        lines.add("If that database only records attempts or belongs to another program, add "
                + Learned.settingFor(found.diff.tables(RowDiff.Kind.values())) + ".");
        return Difference.of(step, "An operation left " + found.diff.summary(), found.evidence(), lines);
    }
}
