package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Care;
import dev.ariadne.requests.Bench.Result;
import dev.ariadne.requests.Intervention.Kind;
import dev.ariadne.requests.Intervention.Point;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.effects.compare.ColumnMask;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.Conclusion.Comparison;
import dev.ariadne.sim.suite.requests.Subject;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Performs the experiments with two requests, which may be the same, and confirms their anomalies. */
final class Pair {
    private final Bench bench;
    private final Samples samples;
    private final Coverage coverage;
    private final Consumer<Anomaly> findings;
    private final Request a;
    private final Request b;
    private final Oracle oracle;

    /** The anomalies that need no further confirmation. The experiments continue after one, because a user may accept it. */
    private final Set<FindingId> confirmed = new HashSet<>();

    /** A lost response and a failure of the next write usually leave the same rows, which are then one finding. */
    private final Set<Evidence> evidenceOfFailedWrites = new HashSet<>();

    /** These two fields describe the experiments since the latest comparison was added to the coverage. */
    private final Set<String> excused = new TreeSet<>();

    private boolean hasIntervened;

    private interface Experiment {
        Result perform(Care care) throws SQLException, InterruptedException, NotCheckableException;
    }

    Pair(Bench bench, Samples samples, Coverage coverage, Consumer<Anomaly> findings, Request a, Request b)
            throws SQLException, InterruptedException, NotCheckableException {
        this.bench = bench;
        this.samples = samples;
        this.coverage = coverage;
        this.findings = findings;
        this.a = a;
        this.b = b;
        oracle = new Oracle(bench, samples, a, b);
    }

    boolean changesRows(Result result) {
        return !oracle.outcomes.changedTables(result.tables()).isEmpty();
    }

    void requireEffect() throws SQLException, InterruptedException, NotCheckableException {
        for (Result alone : samples.of(List.of(a))) {
            Set<String> changed = oracle.outcomes.changedTables(alone.tables());
            if (changed.isEmpty()) {
                throw new NotCheckableException("Its replay changes no row, apart from times and generated values.");
            } else if (oracle.outcomes.unstableTables().containsAll(changed)) {
                throw new NotCheckableException(
                        "Equal replays leave different rows in " + String.join(", ", changed) + ".");
            }
        }
    }

    void race() throws SQLException, InterruptedException, NotCheckableException {
        Subject subject = Subject.race(a.endpoint(), b.endpoint());
        for (Point hold : Points.toHold(samples.alone(a), a, coverage)) {
            check(subject, care -> bench.race(a, hold, b, care));
        }
        if (!a.equals(b)) {
            for (Point hold : Points.toHold(samples.alone(b), b, coverage)) {
                check(subject, care -> {
                    Result result = bench.race(b, hold, a, care);
                    return result.with(List.of(result.executions().get(1), result.first()));
                });
            }
        }
        addComparison(subject);
    }

    /** Fails the first write after each commit, and then loses the response to each commit. */
    void injectFaults() throws SQLException, InterruptedException, NotCheckableException {
        inject(Subject.fault(a.endpoint()), Kind.FAIL, Points.toFail(samples.alone(a), coverage));
        inject(Subject.lostResponse(a.endpoint()), Kind.LOSE_RESPONSE, Points.ofCommits(samples.alone(a), coverage));
    }

    private void inject(Subject subject, Kind kind, List<Point> points)
            throws SQLException, InterruptedException, NotCheckableException {
        for (Point point : points) {
            Experiment experiment =
                    care -> bench.failAndRetry(a, kind, point, oracle.successesOfA::acknowledgesDespiteFault, care);
            // A fault in the background may be unrepeatable, so its first experiment must be able to supply the report.
            Result first = experiment.perform(point.inBackground() ? Care.CAREFUL : Care.QUICK);
            count(subject, first);
            if (point.inBackground() && first.hasIntervened() && hasWorkEnded()) {
                String remark = "The background work has not run again within " + Pace.RECOVERY.toMinutes()
                        + " minutes. The service has not been restarted.";
                oracle.check(subject, first).ifPresent(anomaly -> report(withRemark(anomaly, remark)));
                break;
            }
            compare(subject, first, experiment);
        }
        addComparison(subject);
    }

    /** An exception can end a worker permanently. Further experiments and samples would then lack its rows. */
    private boolean hasWorkEnded() throws SQLException, InterruptedException, NotCheckableException {
        Result next = bench.serial(List.of(a), Care.QUICK);
        return !next.hasBackgroundWork()
                && next.first().isAcknowledged()
                && !bench.awaitRecovery(next, Result::hasBackgroundWork).hasBackgroundWork();
    }

    private void addComparison(Subject subject) {
        if (hasIntervened) {
            List<ColumnMask> masks = oracle.outcomes.lossyMasks();
            coverage.comparisons.add(new Comparison(subject, !a.equals(b), masks, List.copyOf(excused)));
            List<String> masked = oracle.outcomes.maskedValues();
            if (!masked.isEmpty()) {
                coverage.gaps.add("The values of " + String.join(", ", masked)
                        + " are not compared exactly, because they differ between equal serial runs.");
            }
            if (oracle.outcomes.hasIgnoredOrphans()) {
                coverage.gaps.add("Some races are discarded, because H2 has let them violate a foreign key.");
            }
            oracle.routineTables.forEach(table -> coverage.gaps.add("The rows of " + table
                    + " are not compared, because the service changes them without any request."));
        }
        hasIntervened = false;
        excused.clear();
    }

    private void check(Subject subject, Experiment experiment)
            throws SQLException, InterruptedException, NotCheckableException {
        Result quick = experiment.perform(Care.QUICK);
        count(subject, quick);
        compare(subject, quick, experiment);
    }

    private void count(Subject subject, Result result) {
        if (result.hasIntervened()) {
            coverage.tried.add(subject);
            hasIntervened = true;
        } else {
            coverage.gaps.add("Some experiments have not reached their statements, because the replays differ.");
        }
        coverage.indeterminate += oracle.countIndeterminate(subject, result);
    }

    private void compare(Subject subject, Result first, Experiment experiment)
            throws SQLException, InterruptedException, NotCheckableException {
        Anomaly anomaly = oracle.check(subject, first).filter(this::isNew).orElse(null);
        if (anomaly != null) {
            confirm(anomaly, experiment);
        }
        coverage.unstableTables.addAll(oracle.outcomes.unstableTables());
    }

    /** Slow background work, or a value that has not varied by chance, can cause a difference in a quick experiment. */
    private void confirm(Anomaly first, Experiment experiment)
            throws SQLException, InterruptedException, NotCheckableException {
        Subject subject = first.subject();
        boolean hasWork = bench.pace.hasWork(a) || bench.pace.hasWork(b);
        Result careful = experiment.perform(Care.CAREFUL);
        if (careful.hasBackgroundWork() && !hasWork) {
            // A scheduled job may have run by chance, as one did in GridSuite. The next experiment lacks its rows.
            careful = experiment.perform(Care.CAREFUL);
        }
        Anomaly suspected = oracle.check(subject, careful).orElse(null);
        if (suspected == null) {
            coverage.gaps.add("One experiment has left "
                    + first.mismatch().difference().identity() + " after " + subject.text()
                    + ", but its repetition has not.");
            return;
        } else if (!isNew(suspected)) {
            return;
        }
        oracle.learnMore();
        Anomaly anomaly = oracle.check(subject, careful).orElse(null);
        boolean polls = !bench.pace.routine().polls().isEmpty();
        if (anomaly == null) { // the new samples hide the difference, which may still be a bug
            coverage.unstableTables.addAll(suspected.tables());
        } else if (isExcused(anomaly) ? hasWork && polls : hasWork || (polls && !subject.isRace())) {
            afterRecovery(anomaly, experiment).ifPresent(this::report);
        } else {
            report(anomaly);
        }
    }

    /** A service may repeat failed work minutes later. That can repair the rows, but it can also apply the work twice. */
    private Optional<Anomaly> afterRecovery(Anomaly early, Experiment experiment)
            throws SQLException, InterruptedException, NotCheckableException {
        Subject subject = early.subject();
        Result late = bench.awaitRecovery(
                experiment.perform(Care.CAREFUL),
                result -> oracle.check(subject, result).isEmpty());
        Optional<Anomaly> remaining = oracle.check(subject, late);
        if (remaining.isPresent()
                && !isExcused(remaining.get())
                && (isExcused(early) || !remaining.get().id().equals(early.id()))) {
            oracle.learnSlowChanges();
            remaining = oracle.check(subject, late);
        }
        String remark = subject.isRace()
                ? "The service's background work has not corrected the rows within " + Pace.RECOVERY.toMinutes()
                        + " minutes."
                : "The rows are still wrong after " + Pace.RECOVERY.toMinutes()
                        + " minutes. The service has not been restarted.";
        return remaining.map(each -> withRemark(each, remark));
    }

    private static Anomaly withRemark(Anomaly anomaly, String remark) {
        return new Anomaly(anomaly.subject(), anomaly.mismatch(), anomaly.participants(), List.of(remark));
    }

    private void report(Anomaly anomaly) {
        if (isExcused(anomaly)) {
            excused.add(describeExcuse(anomaly));
        } else if (isNew(anomaly)) {
            confirmed.add(anomaly.id());
            if (anomaly.subject().kind() == Subject.Kind.FAULT) {
                evidenceOfFailedWrites.add(anomaly.mismatch().difference().evidence());
            }
            findings.accept(anomaly);
        }
    }

    private boolean isNew(Anomaly anomaly) {
        return isExcused(anomaly)
                ? !excused.contains(describeExcuse(anomaly))
                : !confirmed.contains(anomaly.id())
                        && !evidenceOfFailedWrites.contains(
                                anomaly.mismatch().difference().evidence());
    }

    private static boolean isExcused(Anomaly anomaly) {
        return anomaly.mismatch().excuse() != null;
    }

    private static String describeExcuse(Anomaly anomaly) {
        return anomaly.mismatch().difference().identity() + " after "
                + anomaly.subject().text() + ", because " + anomaly.mismatch().excuse();
    }
}
