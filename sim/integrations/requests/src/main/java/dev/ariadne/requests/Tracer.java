package dev.ariadne.requests;

import dev.ariadne.sim.suite.requests.Anomaly.Fault;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/** Receives the statements of a {@link TracedConnection}, and can hold them or make them fail. */
interface Tracer {
    /** The time of the latest statement. No two statements have the same time, so that a report can order them. */
    AtomicLong LATEST_NANOS = new AtomicLong(Long.MIN_VALUE);

    /** A statement that is about to run. A commit and a rollback count as statements if their transaction has written. */
    record Step(Object connection, String sql, boolean writes, boolean commits) {}

    /**
     * The result of a step.
     *
     * @param commits is false if the step has failed
     * @param commitsChange whether the step has committed a transaction that may have changed a row
     * @param error the exception that the driver has thrown, or an empty string
     */
    record Outcome(long nanos, boolean commits, boolean commitsChange, OptionalLong changedRows, String error) {
        Statement of(Step step, Fault fault, boolean inBackground, boolean keepsStack) {
            List<StackTraceElement> stack = keepsStack ? List.of(new Throwable().getStackTrace()) : List.of();
            return new Statement(nanos, step.sql, step.writes, commits, fault, changedRows, error, inBackground, stack);
        }
    }

    static long nextNanos() {
        return LATEST_NANOS.updateAndGet(latest -> Math.max(latest + 1, System.nanoTime()));
    }

    /** Returns whether the step must fail instead of running. */
    boolean before(Step step) throws InterruptedException;

    /** Follows each call of {@link #before} that returns, and returns whether the step must throw an exception although it has succeeded. */
    boolean after(Step step, Outcome outcome);
}
