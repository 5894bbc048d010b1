package dev.ariadne.kvstore.internal.http;

/** The limits that the server enforces on connections. {@code HttpLimits} documents and validates each component. */
public record ConnectionLimits(
        int connectionsMax,
        int lineBytesMax,
        int headersBytesMax,
        int bodyBytesMax,
        long bodiesBytesMax,
        int pipelinedMax,
        long requestNanos,
        long answerNanos,
        long idleNanos) {}
