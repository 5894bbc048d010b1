package dev.ariadne.sim.world;

import org.jetbrains.annotations.ApiStatus.Internal;

/** A property in which real computers differ. Most runs have the regular behaviour, and {@link Variations} says which runs do not. */
@Internal
public enum Variation {
    // Files

    LISTING_ORDER("listing-order", "directories are not listed in alphabetical order"),
    GROWING_LISTING("growing-listing", "a directory stream also returns files that were created after it was opened"),
    INODE_REUSE("inode-reuse", "a new file gets the inode number and the file key of a deleted file"),
    FILE_TIME_LAG("file-time-lag", "the time of a file is earlier than the clock was before the change"),
    LATE_WATCH_EVENTS("late-watch-events", "a watch service reports changes after a short delay"),
    FILE_SWITCHES("file-switches", "another thread runs just before a system call on a file"),

    // Network

    SMALL_SEGMENTS("small-segments", "the bytes of one write to a socket arrive in several parts"),
    SPLIT_WRITES("split-writes", "the bytes of a small write to a socket arrive in two parts"),
    MERGED_WRITES("merged-writes", "several writes to a socket can arrive in one read"),
    SMALL_SEND_BUFFER("small-send-buffer", "the send buffer of a socket holds only 85 KiB"),
    READY_ORDER("ready-order", "a selector does not report its channels in the order in which they were opened"),

    // Clocks and the JVM

    DATES("dates", "the date advances on all machines"),
    COARSE_CLOCKS("coarse-clocks", "two readings of a clock can be equal"),
    LATE_TIMERS("late-timers", "sleeps and timeouts end slightly late"),
    SAME_PID("same-pid", "all processes have the same process ID, as they do in containers"),
    UPTIME("uptime", "System.nanoTime() begins anew when a machine boots");

    public static final String KNOB_PREFIX = "vary.";

    /** Saved plans contain this name, and it determines the random numbers. */
    public final String knob;

    /** Completes the sentence "The run fails only if". */
    public final String condition;

    Variation(String name, String condition) {
        knob = KNOB_PREFIX + name;
        this.condition = condition;
    }
}
