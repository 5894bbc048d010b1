package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Care;
import dev.ariadne.requests.Bench.Result;
import dev.ariadne.sim.effects.compare.SerialOutcomes;
import dev.ariadne.sim.effects.compare.SerialOutcomes.Circumstances;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.suite.requests.Anomaly;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.Conclusion.Comparison;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import dev.ariadne.sim.suite.requests.Subject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Chooses the experiments for one call, and compares their rows with those of the serial orders. */
final class Explorer {
    /** A request is held at no more than this many of its statements. Each further one costs two races for each partner. */
    private static final int HOLDS_MAX = 8;

    private static final int FAULTS_MAX = 6;

    /** A call races with this many of the test's other requests, and with this many deletions. Each partner costs about 30 requests. */
    private static final int PARTNERS_MAX = 3;

    /** Most derived deletions are rejected, and each of those costs only one request. */
    private static final int CANDIDATES_MAX = 20;

    /** This time passes between two samples of an order, so that a time with whole seconds differs too. */
    private static final Duration BETWEEN_SAMPLES = Duration.ofMillis(1_100);

    private static final String A = SerialOutcomes.A_ALONE;
    private static final String B = "B alone";
    private static final String A_THEN_B = "A, then B";
    private static final String B_THEN_A = "B, then A";

    private final RequestRun run;
    private final CallId id;
    private final Request request;
    private final Bench bench;
    private final Map<List<Request>, List<Result>> samples = new HashMap<>();
    private final List<Subject> tried = new ArrayList<>();
    private final List<Comparison> comparisons = new ArrayList<>();
    private final Set<String> unstableTables = new TreeSet<>();

    private interface Experiment {
        Result perform(Care care) throws SQLException, InterruptedException, NotCheckableException;
    }

    Explorer(RequestRun run, CallId id, Request request, Bench bench) {
        this.run = run;
        this.id = id;
        this.request = request;
        this.bench = bench;
    }

    /** @param neighbours the other requests of the test, the most promising first */
    Conclusion explore(List<Request> neighbours) throws SQLException, InterruptedException, NotCheckableException {
        bench.awaitBackgroundWork(Care.QUICK);
        bench.start.restoreExactly();
        for (Result alone : samplesOf(List.of(request))) {
            requireSuccess(alone, "Its replay ");
        }
        Pair copies = new Pair(request, request);
        copies.requireEffect();
        Scope scope = run.scope();
        if (scope != Scope.PARTNERS) {
            copies.race();
            if (tried.isEmpty()) {
                throw new NotCheckableException("Its replays do not repeat their statements, so none could be held.");
            }
            new Pair(request, request).failBetweenCommits();
        }
        if (scope != Scope.OWN) {
            raceWithSomeOf(neighbours);
            raceWithSomeOf(request.deletions());
        }

        // State in memory, such as a rate limit, may have rejected the requests of all races.
        Result control = bench.serial(List.of(request), Care.QUICK);
        requireSuccess(control, "After several replays, it ");
        if (copies.outcomes.changedTables(control.tables()).isEmpty()) {
            throw new NotCheckableException("After several replays, it no longer changes any row.");
        }
        boolean writesInBackground = bench.hadBackgroundWrites();
        copies.requireEffect(); // further samples may have shown that none of the request's tables can be compared
        return new Conclusion(
                id, "", tried, List.copyOf(unstableTables), comparisons, writesInBackground, 0, List.of());
    }

    private static void requireSuccess(Result result, String opening) throws NotCheckableException {
        if (!result.first().isAcknowledged()) {
            throw new NotCheckableException(
                    opening + result.first().result() + ". It may depend on a servlet filter or on state in memory.");
        }
    }

    private void raceWithSomeOf(List<Request> candidates)
            throws SQLException, InterruptedException, NotCheckableException {
        Set<String> texts = new HashSet<>(List.of(request.text()));
        Set<String> endpoints = new HashSet<>();
        for (Request other : candidates) {
            if (endpoints.size() == PARTNERS_MAX || texts.size() > CANDIDATES_MAX) {
                return;
            }
            if (!endpoints.contains(other.endpoint()) && texts.add(other.text()) && hasEffect(other)) {
                endpoints.add(other.endpoint());
                new Pair(request, other).race();
            }
        }
    }

    private boolean hasEffect(Request other) throws SQLException, InterruptedException, NotCheckableException {
        Result alone = bench.serial(List.of(other), Care.QUICK);
        samples.put(List.of(other), new ArrayList<>(List.of(alone)));
        return alone.first().isAcknowledged() && !alone.first().commits().isEmpty();
    }

    /** Returns at least two results of an order. The values in which they differ are generated, and the comparison hides them. */
    private List<Result> samplesOf(List<Request> order)
            throws SQLException, InterruptedException, NotCheckableException {
        List<Result> known = samples.computeIfAbsent(order, any -> new ArrayList<>());
        while (known.size() < 2) {
            bench.pause(known.isEmpty() ? Duration.ZERO : BETWEEN_SAMPLES);
            known.add(bench.serial(order, Care.QUICK));
        }
        return known;
    }

    /** Returns the statements before which a request is held. In a long request, those are the first write after a read, and both sides of a commit. */
    private static List<Integer> holdsOf(List<Statement> all) {
        return spread(
                IntStream.range(all.size() > 1 ? 1 : 0, all.size())
                        .filter(index -> all.size() <= HOLDS_MAX
                                || all.get(index).commits()
                                || all.get(index - 1).commits()
                                || (all.get(index).writes()
                                        && !all.get(index - 1).writes()))
                        .boxed()
                        .toList(),
                HOLDS_MAX);
    }

    private static List<Integer> spread(List<Integer> all, int limit) {
        return all.size() <= limit
                ? all
                : IntStream.range(0, limit)
                        .mapToObj(index -> all.get(index * (all.size() - 1) / (limit - 1)))
                        .toList();
    }

    /** The experiments with two requests, which may be the same. */
    private final class Pair {
        final SerialOutcomes outcomes = new SerialOutcomes(
                bench.start.tables(),
                new SerialOutcomes.Schema(bench.start.isOnH2(), bench.service.hasGeneratedSchema()));
        private final Request a;
        private final Request b;
        private final Map<String, List<Request>> orders = new LinkedHashMap<>();

        /** The anomalies that need no further confirmation. The experiments continue after one, because a user may accept it. */
        private final Set<FindingId> confirmed = new HashSet<>();

        private final Set<String> excused = new TreeSet<>();

        private boolean hasIntervened;

        Pair(Request a, Request b) throws SQLException, InterruptedException, NotCheckableException {
            this.a = a;
            this.b = b;
            orders.put(A, List.of(a));
            orders.put(A_THEN_B, List.of(a, b));
            if (!a.equals(b)) {
                orders.put(B, List.of(b));
                orders.put(B_THEN_A, List.of(b, a));
            }
            for (Map.Entry<String, List<Request>> order : orders.entrySet()) {
                samplesOf(order.getValue()).forEach(sample -> outcomes.learn(order.getKey(), sample.tables()));
            }
        }

        void requireEffect() throws SQLException, InterruptedException, NotCheckableException {
            for (Result alone : samplesOf(List.of(a))) {
                Set<String> changed = outcomes.changedTables(alone.tables());
                if (changed.isEmpty()) {
                    throw new NotCheckableException("Its replay changes no row, apart from times and versions.");
                } else if (outcomes.unstableTables().containsAll(changed)) {
                    throw new NotCheckableException(
                            "Equal replays leave different rows in " + String.join(", ", changed) + ".");
                }
            }
        }

        void race() throws SQLException, InterruptedException, NotCheckableException {
            Subject subject = Subject.race(a.endpoint(), b.endpoint());
            for (int hold : holdsOf(samplesOf(List.of(a)).get(0).first().statements)) {
                check(subject, care -> bench.race(a, hold, b, care));
            }
            if (!a.equals(b)) {
                for (int hold : holdsOf(samplesOf(List.of(b)).get(0).first().statements)) {
                    check(subject, care -> {
                        Result result = bench.race(b, hold, a, care);
                        return new Result(List.of(result.executions().get(1), result.first()), result.tables());
                    });
                }
            }
            addComparison(subject);
        }

        /** Fails the first write after each commit. */
        void failBetweenCommits() throws SQLException, InterruptedException, NotCheckableException {
            Execution alone = samplesOf(List.of(a)).get(0).first();
            List<Integer> writes = alone.commits().stream()
                    .flatMap(commit -> IntStream.range(commit + 1, alone.statements.size())
                            .filter(index -> alone.statements.get(index).writes())
                            .limit(1)
                            .boxed())
                    .toList();
            for (int write : spread(writes, FAULTS_MAX)) {
                check(Subject.fault(a.endpoint()), care -> bench.failAndRetry(a, write, care));
            }
            addComparison(Subject.fault(a.endpoint()));
        }

        private void addComparison(Subject subject) {
            if (hasIntervened) {
                comparisons.add(new Comparison(subject, !a.equals(b), outcomes.lossyMasks(), List.copyOf(excused)));
            }
        }

        private void check(Subject subject, Experiment experiment)
                throws SQLException, InterruptedException, NotCheckableException {
            Result quick = experiment.perform(Care.QUICK);
            if (quick.executions().stream().anyMatch(Execution::hasIntervened)) {
                tried.add(subject);
                hasIntervened = true;
            }
            if (newAnomalyOf(subject, quick).isPresent()) {
                confirm(subject, experiment);
            }
            unstableTables.addAll(outcomes.unstableTables());
        }

        /** Slow background work, or a value that has not varied by chance, can cause a difference in a quick experiment. */
        private void confirm(Subject subject, Experiment experiment)
                throws SQLException, InterruptedException, NotCheckableException {
            Result careful = experiment.perform(Care.CAREFUL);
            if (bench.hadBackgroundWrites()) {
                // A scheduled job may have run by chance, as one did in GridSuite. The next experiment then lacks its
                // rows.
                careful = experiment.perform(Care.CAREFUL);
            }
            Anomaly suspected = newAnomalyOf(subject, careful).orElse(null);
            if (suspected == null) {
                return;
            }
            learnMore();
            Anomaly anomaly = anomalyOf(subject, careful).orElse(null);
            if (anomaly == null) { // the new samples hide the difference, which may still be a bug
                unstableTables.addAll(suspected.tables());
            } else if (anomaly.mismatch().excuse() != null) {
                excused.add(describeExcuse(anomaly));
            } else if (confirmed.add(anomaly.id())) {
                run.confirm(id, anomaly);
            }
        }

        /**
         * These samples follow the experiment, and the first ones precede it. They therefore differ in the values that change with each replay, such
         * as a history that Klaw keeps in memory.
         */
        private void learnMore() throws SQLException, InterruptedException, NotCheckableException {
            for (Map.Entry<String, List<Request>> order : orders.entrySet()) {
                outcomes.learn(
                        order.getKey(),
                        bench.serial(order.getValue(), Care.CAREFUL).tables());
            }
            if (a.equals(b)) {
                samplesOf(List.of(a, a, a)).forEach(sample -> outcomes.learnRepetition(sample.tables()));
            }
        }

        private Optional<Anomaly> newAnomalyOf(Subject subject, Result result) {
            return anomalyOf(subject, result)
                    .filter(anomaly -> anomaly.mismatch().excuse() == null
                            ? !confirmed.contains(anomaly.id())
                            : !excused.contains(describeExcuse(anomaly)));
        }

        private static String describeExcuse(Anomaly anomaly) {
            return anomaly.mismatch().difference().identity() + " after "
                    + anomaly.subject().text() + ", because "
                    + anomaly.mismatch().excuse();
        }

        private Optional<Anomaly> anomalyOf(Subject subject, Result result) {
            List<Execution> executions = result.executions();
            boolean needsA = executions.get(0).isAcknowledged();
            boolean needsB = executions.size() > 1 && executions.get(1).isAcknowledged();
            boolean isRace = subject.kind() == Subject.Kind.RACE;
            Circumstances circumstances = new Circumstances(
                    result.first().statements.stream().map(Statement::sql).toList(),
                    isRace
                            ? permittedOrders(
                                    needsA && !isUnusual(a, executions.get(0)),
                                    needsB && !isUnusual(b, executions.get(1)))
                            : List.of(),
                    !isRace && needsA);
            List<Anomaly.Participant> participants = new ArrayList<>();
            for (Execution each : executions) {
                Request sent = participants.isEmpty() ? a : b;
                participants.add(new Anomaly.Participant(sent.text(), each.result(), List.copyOf(each.statements)));
            }
            return outcomes.compare(result.tables(), permittedOrders(needsA, needsB), circumstances)
                    .map(mismatch -> new Anomaly(subject, mismatch, participants, List.of()));
        }

        /** Returns whether a request has one response in all serial orders, and another one in this execution. */
        private boolean isUnusual(Request sent, Execution execution) {
            Set<String> usual = new HashSet<>();
            for (List<Request> order : orders.values()) {
                for (Result sample : samples.getOrDefault(order, List.of())) {
                    IntStream.range(0, order.size())
                            .filter(index -> order.get(index).equals(sent))
                            .forEach(index ->
                                    usual.add(sample.executions().get(index).content()));
                }
            }
            return usual.size() == 1 && !usual.contains(execution.content());
        }

        /** A serial order must contain each acknowledged request, and may contain or omit a failed one. */
        private List<String> permittedOrders(boolean needsA, boolean needsB) {
            List<String> permitted = new ArrayList<>();
            if (!needsB) {
                permitted.add(A);
            }
            if (!needsA) {
                permitted.add(a.equals(b) ? A : B);
            }
            permitted.addAll(a.equals(b) ? List.of(A_THEN_B) : List.of(A_THEN_B, B_THEN_A));
            if (!needsA && !needsB) {
                permitted.add(SerialOutcomes.NO_REQUEST);
            }
            return permitted;
        }
    }
}
