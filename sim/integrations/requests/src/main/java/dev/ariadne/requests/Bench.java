package dev.ariadne.requests;

import dev.ariadne.requests.Intervention.Kind;
import dev.ariadne.requests.Intervention.Point;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.suite.requests.RequestRun;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Performs experiments that each begin with the same rows. */
final class Bench {
    /** A statement that takes this time waits for a lock. A much higher value would exceed H2's lock timeout of two seconds. */
    private static final Duration BLOCKED = Duration.ofMillis(100);

    /** A request that pauses for this time between statements, and for twice its usual duration, waits for a lock in memory or for a connection. */
    private static final Duration STALLED = Duration.ofMillis(1_500);

    /** A request is held at most this long for the background work of the other request, because its transaction could time out. */
    private static final Duration HOLD_FOR_WORK_MAX = Duration.ofSeconds(1);

    private static final Duration TICK = Duration.ofMillis(20);

    final Pace pace;
    private final RequestRun run;
    private final Service service;
    private final Snapshot start;
    private List<Execution> latestExecutions = List.of();

    /** Most experiments are quick. A careful one confirms a difference and supplies its report. */
    enum Care {
        QUICK,
        CAREFUL
    }

    /**
     * The result of an experiment.
     *
     * @param tables the rows at its end
     * @param hasIntervened whether its hold or its fault has happened
     */
    record Result(List<Execution> executions, List<Table> tables, Background background, boolean hasIntervened) {
        Execution first() {
            return executions.get(0);
        }

        Result with(List<Execution> others) {
            return new Result(others, tables, background, hasIntervened);
        }

        boolean hasBackgroundWork() {
            return executions.stream().anyMatch(Execution::hasBackgroundWork);
        }
    }

    Bench(RequestRun run, Service service, Snapshot start) {
        this.run = run;
        this.service = service;
        this.start = start;
        pace = new Pace(run, service);
    }

    Snapshot start() {
        return start;
    }

    /**
     * Returns a bench whose rows have no backlog for the service's pollers, or this one if it has none. The work of earlier requests would otherwise
     * recur in each experiment.
     */
    Bench withoutBacklog() throws SQLException, InterruptedException, NotCheckableException {
        pace.settle();
        start.restoreExactly();
        service.clearCaches();
        return pace.awaitPollers() ? new Bench(run, service, start.readAgain()) : this;
    }

    /** Sends a request, and waits long enough to learn the pace of its background work. */
    Result probe(Request request) throws SQLException, InterruptedException, NotCheckableException {
        Trial trial = new Trial(Intervention.none(), Care.QUICK);
        pace.learn(request, trial.send(request).awaitEnd(), trial.background);
        return trial.result();
    }

    /** Sends requests one after another. */
    Result serial(List<Request> order, Care care) throws SQLException, InterruptedException, NotCheckableException {
        Trial trial = new Trial(Intervention.none(), care);
        for (Request request : order) {
            trial.send(request).awaitEnd();
            pace.awaitQuiet(trial.background, pace.quietTime(order, care));
        }
        return trial.result();
    }

    /** Holds a request or its background work before a statement, until another request and its background work have ended or are blocked. */
    Result race(Request held, Point point, Request other, Care care)
            throws SQLException, InterruptedException, NotCheckableException {
        Intervention hold = new Intervention(Kind.HOLD, point);
        Trial trial = new Trial(hold, care);
        Duration quiet = pace.quietTime(List.of(held, other), care);
        try {
            Execution first = trial.send(held);
            while (!hold.await(TICK) && !(first.hasEnded() && (!point.inBackground() || trial.isIdle(first, quiet)))) {
                if (trial.isIdle(first, Execution.HANG)) {
                    first.awaitEnd();
                }
            }
            Execution second = trial.send(other);
            Duration stalled = Pace.longer(STALLED, pace.usualDuration(other).multipliedBy(2));
            Duration forWork = pace.hasWork(other) ? pace.quietTime(List.of(other), Care.QUICK) : Duration.ZERO;
            if (!point.inBackground() && forWork.compareTo(HOLD_FOR_WORK_MAX) > 0) {
                forWork = HOLD_FOR_WORK_MAX;
            }
            long deadline = System.nanoTime() + Execution.HANG.toNanos();
            do {
                Thread.sleep(TICK.toMillis());
            } while (!trial.isIdle(second, second.hasEnded() ? forWork : stalled)
                    && !trial.isBlocked(second)
                    && System.nanoTime() < deadline);
        } finally {
            hold.release();
        }
        for (Execution each : trial.executions) {
            each.awaitEnd();
        }
        pace.awaitQuiet(trial.background, quiet);
        return trial.result();
    }

    /** Injects one fault. Unless the request is then acknowledged, it is sent again, as a client would. */
    Result failAndRetry(Request request, Kind kind, Point point, Predicate<Execution> isAcknowledged, Care care)
            throws SQLException, InterruptedException, NotCheckableException {
        Trial trial = new Trial(new Intervention(kind, point), care);
        // The service may retry the failed work after a delay, and that retry must not reach the next experiment.
        Duration quiet = pace.quietTime(List.of(request), pace.hasWork(request) ? Care.CAREFUL : care);
        Execution first = trial.send(request).awaitEnd();
        pace.awaitQuiet(trial.background, quiet);
        if (!isAcknowledged.test(first)) {
            trial.send(request).awaitEnd();
            pace.awaitQuiet(trial.background, quiet);
        }
        return trial.result();
    }

    /** Continues the latest experiment until its rows are right, or until the service has had the time to repeat any failed work. */
    Result awaitRecovery(Result latest, Predicate<Result> isRight)
            throws SQLException, InterruptedException, NotCheckableException {
        Result result = latest;
        for (Duration left = Pace.RECOVERY; left.compareTo(Duration.ZERO) > 0; left = left.minus(Pace.SLICE)) {
            long work = latest.background.latestWorkNanos();
            pace.sleep(Pace.SLICE);
            if (latest.background.latestWorkNanos() != work) {
                pace.awaitQuiet(latest.background, BLOCKED);
                result = new Result(latest.executions, readTables(), latest.background, latest.hasIntervened);
                if (isRight.test(result)) {
                    break;
                }
            }
        }
        return result;
    }

    /** Returns whether a request of the latest experiment has not ended. It may hold locks that later tests need. */
    boolean hasRunningRequest() {
        return !latestExecutions.stream().allMatch(Execution::hasEnded);
    }

    private List<Table> readTables() throws SQLException {
        return start.readAgain().tablesSince(start);
    }

    /** One experiment in progress. Its intervention applies to its first request, or to the background work. */
    private final class Trial {
        final List<Execution> executions = new ArrayList<>();
        final Background background;
        private final Intervention intervention;
        private final boolean keepsStacks;

        Trial(Intervention intervention, Care care) throws SQLException, NotCheckableException {
            this.intervention = intervention;
            keepsStacks = care == Care.CAREFUL;
            latestExecutions = executions;
            pace.renewLimits();
            start.restore();
            service.clearCaches();
            background = Background.begin(
                    pace.routine(),
                    intervention.point.inBackground() ? intervention : Intervention.none(),
                    keepsStacks);
        }

        Execution send(Request request) {
            boolean isTarget = executions.isEmpty() && !intervention.point.inBackground();
            Execution execution = new Execution(isTarget ? intervention : Intervention.none(), keepsStacks);
            executions.add(execution);
            return background.add(execution).start(request);
        }

        /** Returns whether neither a request nor any background work has been active for the given time. */
        boolean isIdle(Execution execution, Duration time) {
            return System.nanoTime() - Math.max(execution.latestNanos(), background.latestWorkNanos())
                    >= time.toNanos();
        }

        boolean isBlocked(Execution execution) {
            long limit = System.nanoTime() - BLOCKED.toNanos();
            return (execution.isInStatement() && execution.latestNanos() < limit)
                    || background.hasStatementFromBefore(limit);
        }

        Result result() throws SQLException {
            return new Result(List.copyOf(executions), readTables(), background, intervention.hasHappened());
        }
    }
}
