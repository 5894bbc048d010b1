package dev.ariadne.sim.engine.batch;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import java.time.Duration;

/** Divides the time of a batch between its search and its reports. */
public final class SearchTime {
    /** A complete report usually costs as much as this number of the search's runs. */
    private static final int RUNS_PER_REPORT = 30;

    /** The report of a cheap test has many more runs, because only {@code -Dsim.shrink} limits them. */
    private static final Duration REPORT_TIME_MIN = Duration.ofMinutes(2);

    /** The last run of the search can fail too. This number of runs suffices to end that run, and to repeat it with a trace. */
    private static final int RUNS_FOR_LATE_FAILURE = 4;

    /** The largest share of the time that a passing test leaves unused. */
    private static final int PERCENT_BEFORE_FAILURE = 10;

    /** The largest share of the remaining time that the reports get. A larger share leaves less time to find a second bug. */
    private static final int PERCENT_AFTER_FAILURE = 70;

    final Deadline deadline;
    final boolean isLimited;

    private final Deadline searchEnd;

    /** The time before the deadline in which the search starts no run. */
    private volatile Duration reserve = Duration.ZERO;

    private Duration reserveMax = Duration.ZERO;
    private Duration leftAfterFirstRun = Duration.ZERO;
    private int runs;
    private int findings;

    public SearchTime(Options options) {
        isLimited = options.hasDeadline();
        searchEnd = options.deadline();
        // The flag of the command line limits only the search.
        deadline = options.isCommandLine() ? Deadline.none() : searchEnd;
    }

    /** Limits both the search and its reports to the given deadline. */
    SearchTime(Deadline deadline) {
        this.deadline = deadline;
        isLimited = true;
        searchEnd = deadline;
    }

    Duration left() {
        return Comparators.max(Duration.ZERO, searchEnd.left().minus(reserve));
    }

    /** Returns whether the search must start no further run. Any thread may call this method. */
    public boolean isUp() {
        return left().isZero();
    }

    /**
     * Adapts the time that is reserved for the reports. The first run loads the classes, so only the later runs show the cost of a run.
     *
     * @param failures the number of findings so far that need a report
     */
    void runEnded(int failures) {
        if (!isLimited || !searchEnd.equals(deadline)) {
            return;
        }
        Duration left = deadline.left();
        if (runs == 0) {
            leftAfterFirstRun = left;
            reserveMax = percentOf(left, PERCENT_BEFORE_FAILURE);
        }
        if (failures > findings) {
            findings = failures;
            reserveMax = Comparators.max(reserveMax, percentOf(left, PERCENT_AFTER_FAILURE));
        }
        Duration run = leftAfterFirstRun.minus(left).dividedBy(Math.max(1, runs));
        Duration report = Comparators.max(REPORT_TIME_MIN, run.multipliedBy(RUNS_PER_REPORT));
        reserve = Comparators.min(
                reserveMax, run.multipliedBy(RUNS_FOR_LATE_FAILURE).plus(report.multipliedBy(findings)));
        runs++;
    }

    private static Duration percentOf(Duration time, int percent) {
        return time.multipliedBy(percent).dividedBy(100);
    }
}
