package dev.ariadne.sim.disk;

/** The kinds of crashes, as they affect the disk. */
public enum Crash {
    /** Only the process ends; the page cache stays. */
    PROCESS_KILL,
    /** Unsynced changes may or may not survive. */
    POWER_FAILURE,
}
