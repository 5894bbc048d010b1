package dev.ariadne.kvstore.machine;

import dev.ariadne.raft.log.Bytes;

/** The value of a key, and the index of the log entry that set it. */
public record Stored(Bytes value, long revision) {}
