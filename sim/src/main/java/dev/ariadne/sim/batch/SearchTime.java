package dev.ariadne.sim.batch;

import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.run.RunResult;
import dev.ariadne.sim.settings.Deadline;
import dev.ariadne.sim.settings.Options;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Divides the time of a batch between its search, its final runs and its reports. */
final class SearchTime {
    /** The share of the remaining time in which a test searches for further failures, if their reports are written afterwards. */
    private static final int SEARCH_PERCENT_AFTER_FAILURE = 30;

    /**
     * The first run that searches for data races rewrites all classes again, and cannot be interrupted. After a failure, it starts only if the time
     * left is this many times that of the warm-up run. A report that is not shrunk needs less time.
     */
    private static final int WARM_UPS_LEFT_MIN = 10;

    private static final int WARM_UPS_LEFT_MIN_WITHOUT_SHRINKING = 3;

    final Deadline deadline;
    final boolean isLimited;

    /** The end of the search, which precedes the deadline if a failure needs time for its report. */
    private volatile Deadline searchEnd;

    private Duration warmUp = Duration.ZERO;

    /** The time that must be left for a further run to start. */
    private volatile Duration reserved = Duration.ZERO;

    private volatile boolean isSuspended;

    SearchTime(Options options) {
        Duration cpuTime = options.duration(SimOption.CPU, Options.UNLIMITED);
        isLimited = isLimited(options);
        searchEnd = Deadline.after(options.time()).or(Deadline.afterCpuTime(cpuTime));
        // The flag of the command line limits only the search.
        deadline = options.isCommandLine() ? Deadline.none() : searchEnd;
    }

    static boolean isLimited(Options options) {
        return !options.time().equals(Options.UNLIMITED)
                || !options.duration(SimOption.CPU, Options.UNLIMITED).equals(Options.UNLIMITED);
    }

    @Nullable
    RunResult measureWarmUp(Supplier<@Nullable RunResult> run) {
        Duration before = deadline.left();
        RunResult result = run.get();
        warmUp = before.minus(deadline.left());
        return result;
    }

    Duration left() {
        return searchEnd.left();
    }

    boolean isUp() {
        return searchEnd.hasPassed();
    }

    void reserveForReports() {
        if (searchEnd.equals(deadline)) {
            searchEnd = deadline.share(SEARCH_PERCENT_AFTER_FAILURE);
        }
    }

    void reserve(double seconds) {
        reserved = Duration.ofMillis((long) (1_000 * seconds));
    }

    /** Lets runs start regardless of the limit, or ends that exception. */
    void suspendLimit(boolean suspends) {
        isSuspended = suspends;
    }

    /** Returns whether a further run may start. Any thread may call this method. */
    boolean allowsRun() {
        return isSuspended || left().compareTo(reserved) > 0;
    }

    boolean allowsReloadingClasses(boolean mustShrinkAfterwards) {
        int warmUps = mustShrinkAfterwards ? WARM_UPS_LEFT_MIN : WARM_UPS_LEFT_MIN_WITHOUT_SHRINKING;
        return deadline.left().compareTo(warmUp.multipliedBy(warmUps)) > 0;
    }
}
