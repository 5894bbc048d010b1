package dev.ariadne.scenarios.live;

import java.util.Locale;

/** The kinds of faults that {@link Torture} injects. */
enum TortureFault {
    KILL_LEADER("kill -9 of the leader"),
    KILL_MINORITY("kill -9 of a minority"),
    KILL_ALL("kill -9 of all"),
    PAUSE_LEADER("pause of the leader"),
    PAUSE_MINORITY("pause of a minority"),
    ISOLATE_LEADER("the leader cut off"),
    PARTITION("a minority cut off"),
    ONE_WAY("links cut one way"),
    SLOW_LINKS("delayed and throttled links"),
    WRONG_CLOCKS("drifting clocks"),
    SKIPPED_CLOCK("a clock that skips ahead"),
    FULL_DISK("a full disk"),
    ROLLING_RESTART("a rolling restart"),
    REPLACE("a member replaced");

    private final String summary;

    TortureFault(String summary) {
        this.summary = summary;
    }

    String summary() {
        return summary;
    }

    /** Returns whether the fault requires a proxy between the nodes. */
    boolean needsLinks() {
        return this == ISOLATE_LEADER || this == PARTITION || this == ONE_WAY || this == SLOW_LINKS;
    }

    /** Returns whether a majority is unaffected, so that the service must recover while the fault is still active. */
    boolean leavesQuorum() {
        return switch (this) {
            case KILL_LEADER,
                    KILL_MINORITY,
                    PAUSE_LEADER,
                    PAUSE_MINORITY,
                    ISOLATE_LEADER,
                    PARTITION,
                    WRONG_CLOCKS,
                    SKIPPED_CLOCK -> true;
            // A rolling restart or replacement has ended when its injection returns. During those, and with a full
            // disk, the service is intermittent.
            case KILL_ALL, ONE_WAY, SLOW_LINKS, FULL_DISK, ROLLING_RESTART, REPLACE -> false;
        };
    }

    /** Returns the name used on the command line. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
