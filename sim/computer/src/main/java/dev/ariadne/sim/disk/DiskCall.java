package dev.ariadne.sim.disk;

/** The kinds of disk calls. The kind determines a call's duration and the faults that can affect it. */
public enum DiskCall {
    READ,
    /** Changes the contents or the length of a file. */
    WRITE,
    /** Makes a file or the directory durable. */
    SYNC,
    /** Reads or changes a directory, or queries a size. */
    META,
}
