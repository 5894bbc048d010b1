package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.workload.load.Failure;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Outcomes;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Looks for lasting effects of the faults that {@link Recovery} accepts: occasional failures, and operations that are moderately slow. Further
 * operations cost CPU time, so they run only if the test requests them, or if the load is still slow. Times are nanoseconds.
 */
public final class RecoveryConfirmation {
    /** A correct pool may fail once for each stale connection, so one bad series proves nothing. */
    private static final int SERIES_MAX = 3;

    /** Few pools have more slots than this. */
    private static final int ENOUGH_OPERATIONS = 100;

    private static final long SLOW_MILLIS = 1_000;

    private final Load load;
    private final Harness harness;

    /** The length of a series, or zero if the test has requested none. */
    private final int operations;

    /** The start of the recovery, or of the current series. */
    private long start;

    RecoveryConfirmation(Load load, int operations, long start) {
        this.load = load;
        this.operations = operations;
        harness = load.harness();
        this.start = start;
    }

    /** Runs further series of operations if they are necessary. */
    public void runSeries() {
        Optional<String> firstSlowness = harness.isUndisturbed() ? Optional.empty() : slowness();
        if (operations == 0 && firstSlowness.isEmpty()) {
            return;
        }
        int length = operations == 0 ? ENOUGH_OPERATIONS : operations;
        load.resume();
        for (int series = 0; series < SERIES_MAX; series++) {
            start = harness.world().now();
            while (share().all() < length && isAdvancing()) {
                harness.poll(load.settings().interval(), () -> false);
            }
            if (succeedsAsUsual() && slowness().isEmpty()) {
                return;
            }
        }
        String detail = "The workload " + load.name() + " has not fully recovered after " + SERIES_MAX
                + " further series of operations. ";
        Failure failure = load.lastFailure();
        if (failure != null && !succeedsAsUsual()) {
            LoadAlarms.raiseAt(
                    harness,
                    failure,
                    GenericCheck.RECOVERY,
                    detail + "Only " + share().successes() + " of the last " + share().all() + " succeeded.\n"
                            + failure.id() + " failed with " + failure.text());
        } else {
            harness.alarms()
                    .raise(GenericCheck.RECOVERY, new Alarm(detail + slowness().orElse("")));
        }
    }

    /** Lists a recovery with few operations as a gap. The last operations must have ended. */
    public void reportGap() {
        if (operations > 0 || harness.isUndisturbed()) {
            return;
        }

        boolean isReopened = load.settings().isEmbedded() && load.settings().reopens();
        if (load.lastFailure() != null && !isReopened && share().all() < ENOUGH_OPERATIONS) {
            load.reportGap(
                    "recovery",
                    "The recovery check of " + load.name() + " ended after " + share().all()
                            + " operations, so it can miss a broken connection in a larger pool. Extend it with Workload.confirmingRecovery");
        }
    }

    private Outcomes.Share share() {
        return load.outcomes().share(start, Long.MAX_VALUE);
    }

    private boolean isAdvancing() {
        long now = harness.world().now();
        return load.outcomes()
                        .share(now - Recovery.ENDLESS.toNanos(), Long.MAX_VALUE)
                        .all()
                > 0;
    }

    private boolean succeedsAsUsual() {
        Outcomes.Share share = share();
        return share.successes() == share.all()
                || Recovery.isUsual(share, Recovery.usualPerMille(load, harness).orElse(1_000));
    }

    private Optional<String> slowness() {
        LongSummaryStatistics durations = load.outcomes().durationsSince(start);
        long fastestMillis = TimeUnit.NANOSECONDS.toMillis(durations.getMin());
        if (durations.getCount() == 0 || fastestMillis < SLOW_MILLIS) {
            return Optional.empty();
        }
        return Recovery.usualLongestMillis(load, harness).stream()
                .filter(usual -> fastestMillis >= SLOW_MILLIS + 2 * usual)
                .mapToObj(usual -> "Each of its last " + durations.getCount() + " operations took at least "
                        + fastestMillis + " ms, but the slowest takes " + usual + " ms without faults.")
                .findFirst();
    }
}
