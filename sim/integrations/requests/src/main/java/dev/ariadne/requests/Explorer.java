package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Care;
import dev.ariadne.requests.Bench.Result;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Chooses the partners and the experiments for one call, and concludes how much of it has been checked. */
final class Explorer {
    /** A call races with this many of the test's other requests, and with this many deletions. Each partner costs about 30 requests. */
    private static final int PARTNERS_MAX = 3;

    /** Most derived deletions are rejected, and each of those costs only one request. */
    private static final int CANDIDATES_MAX = 20;

    private final RequestRun run;
    private final CallId id;
    private final Request request;
    private final Coverage coverage = new Coverage();
    private Bench bench;
    private Samples samples;

    Explorer(RequestRun run, CallId id, Request request, Bench bench) {
        this.run = run;
        this.id = id;
        this.request = request;
        this.bench = bench;
        samples = new Samples(bench);
    }

    /** @param neighbours the other requests of the test, the most promising first */
    Conclusion explore(List<Request> neighbours) throws SQLException, InterruptedException, NotCheckableException {
        try {
            removeBacklog();
            experiment(neighbours);
        } finally {
            Background.end();
            if (bench.hasRunningRequest()) {
                run.markBroken();
            }
        }
        if (bench.pace.hasEndlessWork()) {
            coverage.gaps.add(
                    "Its background work does not stop writing, so its rows may have been compared too early.");
        }
        return new Conclusion(
                id,
                "",
                coverage.tried,
                List.copyOf(coverage.unstableTables),
                coverage.comparisons,
                bench.pace.hasWork(request),
                coverage.indeterminate,
                List.copyOf(coverage.gaps));
    }

    /** The backlog remains if the request needs it, as the cancellation of a pending order does. */
    private void removeBacklog() throws SQLException, InterruptedException, NotCheckableException {
        Bench settled = bench.withoutBacklog();
        Samples ofSettled = new Samples(settled);
        if (settled.equals(bench) || hasEffect(ofSettled.alone(request), settled)) {
            bench = settled;
            samples = ofSettled;
        }
    }

    private void experiment(List<Request> neighbours) throws SQLException, InterruptedException, NotCheckableException {
        Result first = samples.alone(request);
        requireSuccess(first, "Its replay ");
        if (!hasEffect(first, bench)) {
            throw new NotCheckableException("Its replay changes no row.");
        }
        for (Result alone : samples.of(List.of(request))) {
            requireSuccess(alone, "Its replay ");
        }
        Pair copies = pairWith(request);
        copies.requireEffect();
        Scope scope = run.scope();
        if (scope != Scope.PARTNERS) {
            copies.race();
            if (coverage.tried.isEmpty()) {
                throw new NotCheckableException("Its replays do not repeat their statements, so none could be held.");
            }
        }
        if (scope != Scope.OWN) {
            Set<String> idle = raceWithSomeOf(neighbours);
            if (!idle.isEmpty()) {
                coverage.gaps.add("A call has not raced with " + String.join(", ", idle)
                        + " of its test, which failed or changed nothing before that call.");
            }
            raceWithSomeOf(request.deletions()); // these requests are guesses, so their rejection is not a gap
        }

        // State in memory, such as a rate limit, may have rejected the requests of all races.
        Result control = bench.serial(List.of(request), Care.QUICK);
        requireSuccess(control, "After several replays, it ");
        if (!copies.changesRows(control)) {
            throw new NotCheckableException("After several replays, it no longer changes any row.");
        }
        copies.requireEffect(); // further samples may have shown that none of the request's tables can be compared
        if (scope != Scope.PARTNERS) {
            injectFaults(first);
        }
    }

    /** The faults come last, because an exception can end a thread of the service permanently. */
    private void injectFaults(Result first) throws SQLException, InterruptedException, NotCheckableException {
        pairWith(request).injectFaults();
        if (first.hasBackgroundWork() && !bench.probe(request).hasBackgroundWork()) {
            coverage.gaps.add(
                    "After a failed commit, its background work no longer runs, so the later faults have missed it.");
            run.markBroken();
        }
    }

    private Pair pairWith(Request other) throws SQLException, InterruptedException, NotCheckableException {
        return new Pair(bench, samples, coverage, anomaly -> run.confirm(id, anomaly), request, other);
    }

    private static void requireSuccess(Result result, String opening) throws NotCheckableException {
        if (!result.first().isAcknowledged()) {
            throw new NotCheckableException(
                    opening + result.first().result() + ". It may depend on a servlet filter or on state in memory.");
        }
    }

    private static boolean hasEffect(Result alone, Bench on) {
        return alone.first().isAcknowledged()
                && !alone.tables().equals(on.start().tables());
    }

    /** Races with one request of each endpoint, and returns the endpoints whose requests have no effect on the rows before the call. */
    private Set<String> raceWithSomeOf(List<Request> candidates)
            throws SQLException, InterruptedException, NotCheckableException {
        Set<RequestIdentity> known = new HashSet<>(List.of(request.identity()));
        Set<String> raced = new HashSet<>();
        Set<String> idle = new TreeSet<>();
        Set<String> omitted = new TreeSet<>();
        int probes = 0;
        for (Request other : candidates) {
            if (!known.add(other.identity())) {
                continue;
            }
            if (raced.contains(other.endpoint()) || raced.size() == PARTNERS_MAX || probes++ >= CANDIDATES_MAX) {
                omitted.add(other.endpoint());
            } else if (hasEffect(samples.alone(other), bench)) {
                raced.add(other.endpoint());
                pairWith(other).race();
            } else {
                idle.add(other.endpoint());
            }
        }
        if (!omitted.isEmpty()) {
            coverage.gaps.add("A call has not raced with every " + String.join(", ", omitted)
                    + ", because it gets one partner from each of at most " + PARTNERS_MAX + " endpoints.");
        }
        idle.removeAll(raced);
        return idle;
    }
}
