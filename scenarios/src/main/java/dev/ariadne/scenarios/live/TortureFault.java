package dev.ariadne.scenarios.live;

import java.util.Locale;

/** The kinds of faults that {@link Torture} injects. */
enum TortureFault {
    KILL_LEADER("kill -9 of the leader"),
    KILL_MINORITY("kill -9 of a minority"),
    KILL_ALL("kill -9 of all nodes"),
    PAUSE_LEADER("pause of the leader"),
    PAUSE_MINORITY("pause of a minority"),
    ISOLATE_LEADER("isolation of the leader"),
    PARTITION("isolation of a minority"),
    ONE_WAY("one-way partition"),
    SLOW_LINKS("delayed and throttled links"),
    WRONG_CLOCKS("drifting clocks"),
    SKIPPED_CLOCK("clock jump"),
    FULL_DISK("full disk"),
    ROLLING_RESTART("rolling restart"),
    REPLACE("replacement of a member");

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
            // A rolling restart or a replacement is already over when the call that injects it returns. While one is in
            // progress, and while a disk is full, the service is only intermittently available.
            case KILL_ALL, ONE_WAY, SLOW_LINKS, FULL_DISK, ROLLING_RESTART, REPLACE -> false;
        };
    }

    /** Returns the name used on the command line. */
    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
