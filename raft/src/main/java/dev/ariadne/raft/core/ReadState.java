package dev.ariadne.raft.core;

import dev.ariadne.raft.log.Bytes;

/**
 * The result of a read index request. The read may be served once the entry at {@code index} is applied.
 *
 * @param context the context that was passed with the request
 */
public record ReadState(long index, Bytes context) {}
