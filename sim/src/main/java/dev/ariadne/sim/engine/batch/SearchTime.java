package dev.ariadne.sim.engine.batch;

import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.option.SimOption;
import java.time.Duration;

/** Divides the time of a batch between its search and its reports. */
final class SearchTime {
    /** The share of the remaining time in which a test searches for further failures, if their reports are written afterwards. */
    private static final int SEARCH_PERCENT_AFTER_FAILURE = 30;

    final Deadline deadline;
    final boolean isLimited;

    /** The end of the search, which precedes the deadline if a failure needs time for its report. */
    private volatile Deadline searchEnd;

    SearchTime(Options options) {
        isLimited = isLimited(options);
        searchEnd = deadlineOf(options);
        // The flag of the command line limits only the search.
        deadline = options.isCommandLine() ? Deadline.none() : searchEnd;
    }

    /** Limits both the search and its reports to the given deadline. */
    SearchTime(Deadline deadline) {
        this.deadline = deadline;
        isLimited = true;
        searchEnd = deadline;
    }

    /** Returns the deadline of work that begins now. */
    static Deadline deadlineOf(Options options) {
        return Deadline.after(options.time())
                .or(Deadline.afterCpuTime(options.duration(SimOption.CPU, Options.UNLIMITED)));
    }

    static boolean isLimited(Options options) {
        return options.get(SimOption.TIME).isPresent()
                || options.get(SimOption.CPU).isPresent();
    }

    Duration left() {
        return searchEnd.left();
    }

    /** Returns whether the search must start no further run. Any thread may call this method. */
    boolean isUp() {
        return searchEnd.hasPassed();
    }

    void reserveForReports() {
        if (searchEnd.equals(deadline)) {
            searchEnd = deadline.share(SEARCH_PERCENT_AFTER_FAILURE);
        }
    }
}
