package dev.ariadne.scenarios.cluster;

import dev.ariadne.kvstore.command.KvCodec;
import dev.ariadne.raft.codec.CodecException;
import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.log.Bytes;
import java.util.Arrays;

/** Checks the headers of simulated datagrams, and describes their contents for traces. */
final class Datagrams {
    /** The size of the header on messages between nodes: both incarnations and their checksum. */
    private static final int HEADER_BYTES = 3 * Long.BYTES;

    private Datagrams() {}

    /** Returns a checksum that detects any single-bit corruption of either incarnation. */
    static long checksum(long sender, long receiver) {
        return 31 * sender + receiver;
    }

    /** Describes a message for the trace. */
    static String describe(long clusterId, byte[] bytes) {
        try {
            byte[] message = Arrays.copyOfRange(bytes, Math.min(bytes.length, HEADER_BYTES), bytes.length);
            return MessageCodec.decode(clusterId, message).toString();
        } catch (CodecException e) {
            return describeClient(Bytes.wrap(bytes));
        }
    }

    private static String describeClient(Bytes bytes) {
        try {
            return KvCodec.decodeRequest(bytes).toString();
        } catch (CodecException notRequest) {
            return describeReply(bytes);
        }
    }

    private static String describeReply(Bytes bytes) {
        try {
            return KvCodec.decodeReply(bytes).toString();
        } catch (CodecException neither) {
            return "damaged message: " + neither.getMessage();
        }
    }
}
