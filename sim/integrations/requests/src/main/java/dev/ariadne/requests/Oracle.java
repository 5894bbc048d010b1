package dev.ariadne.requests;

import static dev.ariadne.sim.effects.compare.SerialOutcomes.A_ALONE;
import static dev.ariadne.sim.effects.compare.SerialOutcomes.A_THEN_B;
import static dev.ariadne.sim.effects.compare.SerialOutcomes.B_ALONE;

import dev.ariadne.requests.Bench.Care;
import dev.ariadne.requests.Bench.Result;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.effects.compare.Circumstances;
import dev.ariadne.sim.effects.compare.Circumstances.Event;
import dev.ariadne.sim.effects.compare.SerialOutcomes;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.suite.requests.Subject;
import dev.ariadne.sim.text.SqlTables;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Learns the serial orders of two requests, which may be the same, and checks their experiments against those orders. */
final class Oracle {
    private static final String B_THEN_A = "B, then A";

    final SerialOutcomes outcomes;
    final Successes successesOfA;

    /** The tables that are not compared, because only the service's routine changes them. */
    final Set<String> routineTables = new TreeSet<>();

    private final Successes successesOfB;
    private final Bench bench;
    private final Samples samples;
    private final Request a;
    private final Request b;
    private final Map<String, List<Request>> orders = new LinkedHashMap<>();
    private final Circumstances.Statements usual;
    private final int usualBackgroundCommits;

    /** Whether each request is rejected after the other one. */
    private final boolean areRivals;

    Oracle(Bench bench, Samples samples, Request a, Request b)
            throws SQLException, InterruptedException, NotCheckableException {
        this.bench = bench;
        this.samples = samples;
        this.a = a;
        this.b = b;
        outcomes = new SerialOutcomes(bench.start().tables(), bench.start().isOnH2());
        successesOfA = new Successes(samples.of(List.of(a)));
        successesOfB = a.equals(b) ? successesOfA : new Successes(samples.of(List.of(b)));
        orders.put(A_ALONE, List.of(a));
        orders.put(A_THEN_B, List.of(a, b));
        successesOfB.learn(samples.of(List.of(a, b)), 1);
        if (!a.equals(b)) {
            orders.put(B_ALONE, List.of(b));
            orders.put(B_THEN_A, List.of(b, a));
            successesOfA.learn(samples.of(List.of(b, a)), 1);
        }
        List<Execution> executions = new ArrayList<>();
        for (List<Request> order : orders.values()) {
            samples.of(order).forEach(sample -> executions.addAll(sample.executions()));
        }
        usual = new Circumstances.Statements(
                sqlOf(executions, each -> each.statements), sqlOf(executions, each -> each.background));
        areRivals = rejectsSecond(List.of(a, b), successesOfB) && rejectsSecond(List.of(b, a), successesOfA);
        usualBackgroundCommits = samples.alone(a).background().commits();
        ignoreUnrelatedTables();
        for (Map.Entry<String, List<Request>> order : orders.entrySet()) {
            samples.of(order.getValue()).forEach(sample -> outcomes.learn(order.getKey(), sample.tables()));
        }
    }

    /** A service may reject a request with the status 200. A repeated PUT has no effect either, but it is a success. */
    private boolean rejectsSecond(List<Request> order, Successes ofSecond)
            throws SQLException, InterruptedException, NotCheckableException {
        boolean areAlike = areOfOneUser() && a.text().equals(b.text());
        return samples.of(order).stream()
                .map(sample -> sample.executions().get(1))
                .allMatch(second -> !second.isAcknowledged()
                        || (!areIdempotentCopies() && ofSecond.isRejectedInBody(second))
                        || (!areAlike && second.allStatements().stream().noneMatch(Statement::hasEffect)));
    }

    private boolean areIdempotentCopies() {
        return a.equals(b) && a.endpoint().startsWith("PUT ");
    }

    /** Such requests may be a double click. Only their effects show whether their other differences matter. */
    private boolean areOfOneUser() {
        return a.endpoint().equals(b.endpoint())
                && !a.identity().differencesFrom(b.identity()).contains("login");
    }

    private static List<String> sqlOf(List<Execution> executions, Function<Execution, List<Statement>> statements) {
        return executions.stream()
                .flatMap(each -> statements.apply(each).stream())
                .map(Statement::sql)
                .distinct()
                .toList();
    }

    private void ignoreUnrelatedTables() {
        Set<String> ofRoutine = bench.pace.routine().writtenTables();
        for (Table table : bench.start().tables()) {
            String name = table.name();
            if (ofRoutine.stream().anyMatch(other -> SqlTables.isSame(name, other))
                    && usual.own().stream().noneMatch(sql -> SqlTables.writes(sql, name))) {
                outcomes.ignore(name);
                routineTables.add(name);
            }
        }
    }

    /**
     * These samples follow an experiment, and the first ones precede it. They therefore differ in the values that change with each replay, such as a
     * history that Klaw keeps in memory.
     */
    void learnMore() throws SQLException, InterruptedException, NotCheckableException {
        for (Map.Entry<String, List<Request>> order : orders.entrySet()) {
            outcomes.learn(
                    order.getKey(), bench.serial(order.getValue(), Care.CAREFUL).tables());
        }
        if (areOfOneUser()) {
            Result repeated = samples.of(List.of(a, b, a)).get(0);
            if (repeated.executions().stream().allMatch(Execution::isAcknowledged)) {
                outcomes.learnRepetition(repeated.tables());
            }
        }
    }

    /** These samples last as long as a recovery, so they include the changes of slow jobs, such as the removal of old rows. */
    void learnSlowChanges() throws SQLException, InterruptedException, NotCheckableException {
        for (Map.Entry<String, List<Request>> order : orders.entrySet()) {
            Result early = bench.serial(order.getValue(), Care.CAREFUL);
            outcomes.learn(
                    order.getKey(), bench.awaitRecovery(early, any -> false).tables());
        }
    }

    /** Returns whether the response to each request of an experiment acknowledges its writes. */
    private List<Boolean> acknowledgementsIn(Subject subject, Result result) {
        List<Boolean> all = new ArrayList<>();
        all.add(
                subject.isRace()
                        ? successesOfA.acknowledges(result.first())
                        : result.executions().size() == 1);
        result.executions().stream().skip(1).forEach(second -> all.add(successesOfB.acknowledges(second)));
        return all;
    }

    /** Counts the responses that have the status of a success, but acknowledge nothing. */
    int countIndeterminate(Subject subject, Result result) {
        long statuses =
                result.executions().stream().filter(Execution::isAcknowledged).count();
        return (int) (statuses
                - acknowledgementsIn(subject, result).stream()
                        .filter(each -> each)
                        .count());
    }

    Optional<Anomaly> check(Subject subject, Result result) {
        List<Execution> executions = result.executions();
        List<Boolean> acknowledged = acknowledgementsIn(subject, result);
        boolean hasB = executions.size() > 1;
        // In a race, the status decides first, so that the summary names each difference that only a body excuses.
        List<String> permitted = subject.kind() == Subject.Kind.LOST_RESPONSE && !hasB
                ? List.of(A_ALONE)
                : permittedOrders(
                        subject.isRace() ? result.first().isAcknowledged() : acknowledged.get(0),
                        hasB && executions.get(1).isAcknowledged());
        boolean hasFailed = subject.kind() == Subject.Kind.LOST_RESPONSE && hasB;
        Circumstances circumstances = new Circumstances(
                subject.isRace() ? eventOfRace(acknowledged) : eventOfFault(subject, result, acknowledged),
                usual,
                hasB ? permittedOrders(acknowledged.get(0), acknowledged.get(1)) : List.of(),
                hasFailed ? writesAfterFault(result.first()) : List.of());
        List<Anomaly.Participant> participants = new ArrayList<>();
        for (Execution each : executions) {
            String text = participants.isEmpty() ? a.text() : describeB();
            participants.add(new Anomaly.Participant(text, each.result(), each.allStatements()));
        }
        return outcomes.compare(result.tables(), permitted, circumstances)
                .map(mismatch -> new Anomaly(subject, mismatch, participants, List.of()));
    }

    private String describeB() {
        List<String> differences = b.identity().differencesFrom(a.identity());
        return differences.isEmpty() || !a.text().equals(b.text())
                ? b.text()
                : "(with another " + String.join(" and ", differences) + ") " + b.text();
    }

    private Event eventOfRace(List<Boolean> acknowledged) {
        if (acknowledged.contains(false)) {
            return Event.RACE_WITH_FAILURE;
        } else if (!a.equals(b)
                && (a.endpoint().startsWith("DELETE ") || b.endpoint().startsWith("DELETE "))) {
            return Event.RACE_WITH_DELETION;
        } else if (areRivals) {
            return Event.RACE_OF_RIVALS;
        } else if (!a.equals(b)) {
            return areOfOneUser() ? Event.RACE_OF_ONE_USER : Event.RACE;
        }
        return areIdempotentCopies() ? Event.RACE_OF_IDEMPOTENT_COPIES : Event.RACE_OF_COPIES;
    }

    private Event eventOfFault(Subject subject, Result result, List<Boolean> acknowledged) {
        Execution first = result.first();
        if (first.background.stream().anyMatch(Statement::fails)) {
            return hasDoneItsWork(first.background) ? Event.FAILURE_AFTER_WORK : Event.FAILURE;
        } else if (acknowledged.get(0)) {
            return Event.IGNORED_FAILURE;
        }
        return subject.kind() == Subject.Kind.LOST_RESPONSE
                        && acknowledged.get(1)
                        && result.executions().get(1).hasBackgroundWork()
                ? Event.RETRY_WITH_WORK
                : Event.FAILURE;
    }

    /** Returns whether the failed commit is the last one of the background work, or whether that work had already changed more than its queue. */
    private boolean hasDoneItsWork(List<Statement> background) {
        int commits = 0;
        for (Statement statement : background) {
            commits += statement.commits() ? 1 : 0;
            if (statement.hasEffect()
                    && SqlTables.writtenBy(statement.sql())
                            .filter(usual::isQueue)
                            .isEmpty()) {
                return true;
            } else if (statement.fails()) {
                break;
            }
        }
        return commits >= usualBackgroundCommits;
    }

    private static List<String> writesAfterFault(Execution execution) {
        return execution.statements.stream()
                .dropWhile(each -> !each.fails())
                .skip(1)
                .filter(Statement::hasEffect)
                .map(Statement::sql)
                .toList();
    }

    /** A serial order must contain each acknowledged request, and may contain or omit a failed one. */
    private List<String> permittedOrders(boolean needsA, boolean needsB) {
        List<String> permitted = new ArrayList<>();
        if (!needsB) {
            permitted.add(A_ALONE);
        }
        if (!needsA) {
            permitted.add(a.equals(b) ? A_ALONE : B_ALONE);
        }
        permitted.addAll(a.equals(b) ? List.of(A_THEN_B) : List.of(A_THEN_B, B_THEN_A));
        if (!needsA && !needsB) {
            permitted.add(SerialOutcomes.NO_REQUEST);
        }
        return permitted;
    }
}
