package dev.ariadne.kvstore.command;

import dev.ariadne.raft.membership.NodeId;
import org.jspecify.annotations.Nullable;

/** A server's reply to a {@link KvRequest}. */
public sealed interface KvReply {
    RequestId id();

    /** The request was executed. For a command, this means that it is committed and applied. */
    record Done(RequestId id, Result result) implements KvReply {}

    /**
     * The request was not executed and will never take effect.
     *
     * @param leader the node to try instead, or null if the server does not know the leader
     */
    record Refused(RequestId id, Reason reason, @Nullable NodeId leader) implements KvReply {}

    /**
     * The server cannot determine the outcome. The command may have been applied, may be applied later, or may never
     * be.
     */
    record Unknown(RequestId id) implements KvReply {}

    /** The reason why a server refused a request. */
    enum Reason {
        NOT_LEADER(1),
        /** Too many requests are pending. */
        BUSY(2),
        /** The server has failed or was stopped. */
        STOPPED(3),
        /** The membership change or leadership transfer is invalid, or another change is in progress. */
        CHANGE_REFUSED(4),
        /** The leader's disk is full. */
        DISK_FULL(5);

        /** The code that represents this reason on the wire. */
        final int code;

        Reason(int code) {
            this.code = code;
        }
    }
}
