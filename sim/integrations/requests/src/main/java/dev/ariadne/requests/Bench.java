package dev.ariadne.requests;

import dev.ariadne.requests.Execution.Intervention;
import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.suite.requests.RequestRun;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Performs experiments that each begin with the same rows. */
final class Bench {
    /** The wait for background work ends after this many periods with writes, because a scheduled job may never stop writing. */
    private static final int BUSY_PERIODS_MAX = 5;

    /** Most experiments are quick. A careful one confirms a difference and supplies its report. */
    enum Care {
        QUICK(100),
        CAREFUL(3_000);

        /** The background work of the requests counts as complete after this time without a write. */
        private final long quietMillis;

        Care(long quietMillis) {
            this.quietMillis = quietMillis;
        }
    }

    /** The result of an experiment: its requests in the order of their starts, and the rows at its end. */
    record Result(List<Execution> executions, List<Table> tables) {
        Execution first() {
            return executions.get(0);
        }
    }

    final Service service;
    final Snapshot start;
    private final RequestRun run;
    private long backgroundWritesAtReset;

    Bench(RequestRun run, Service service, Snapshot start) {
        this.run = run;
        this.service = service;
        this.start = start;
    }

    /** Sends requests one after another. */
    Result serial(List<Request> order, Care care) throws SQLException, InterruptedException, NotCheckableException {
        reset();
        List<Execution> executions = new ArrayList<>();
        for (Request request : order) {
            executions.add(start(request, Intervention.NONE, care).awaitEnd());
            awaitBackgroundWork(care);
        }
        return resultOf(executions);
    }

    /** Holds a request before one of its statements, until another request has ended or is blocked. */
    Result race(Request held, int statement, Request other, Care care)
            throws SQLException, InterruptedException, NotCheckableException {
        reset();
        Execution first = start(held, new Intervention(Intervention.Kind.HOLD, statement), care);
        first.awaitHold();
        Execution second = start(other, Intervention.NONE, care);
        second.awaitEndOrBlock();
        first.release();
        List<Execution> both = List.of(first.awaitEnd(), second.awaitEnd());
        awaitBackgroundWork(care);
        return resultOf(both);
    }

    /** Fails one statement of a request. If the request then fails, it is sent again, as a client would. */
    Result failAndRetry(Request request, int statement, Care care)
            throws SQLException, InterruptedException, NotCheckableException {
        reset();
        List<Execution> executions = new ArrayList<>();
        executions.add(start(request, new Intervention(Intervention.Kind.FAIL, statement), care)
                .awaitEnd());
        awaitBackgroundWork(care);
        if (!executions.get(0).isAcknowledged()) {
            executions.add(start(request, Intervention.NONE, care).awaitEnd());
            awaitBackgroundWork(care);
        }
        return resultOf(executions);
    }

    void pause(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    /** Returns whether a thread has written outside a request during the latest experiment. */
    boolean hadBackgroundWrites() {
        return TracedConnection.backgroundWrites() > backgroundWritesAtReset;
    }

    private void reset() throws SQLException, NotCheckableException {
        if (!run.beginExperiment()) {
            throw new NotCheckableException(RequestRun.OUT_OF_TIME);
        }
        start.restore();
        service.clearCaches();
        backgroundWritesAtReset = TracedConnection.backgroundWrites();
    }

    private static Execution start(Request request, Intervention intervention, Care care) {
        return new Execution(intervention, /* keepsStacks= */ care == Care.CAREFUL).start(request);
    }

    void awaitBackgroundWork(Care care) throws InterruptedException {
        for (int period = 0; period < BUSY_PERIODS_MAX; period++) {
            long writes = TracedConnection.backgroundWrites();
            Thread.sleep(care.quietMillis);
            if (TracedConnection.backgroundWrites() == writes) {
                return;
            }
        }
    }

    private Result resultOf(List<Execution> executions) throws SQLException {
        return new Result(executions, start.readAgain().tablesSince(start));
    }
}
