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
        DISK_FULL(5),
        /** The write would make the data exceed the store's quota. Delete keys, or raise the quota. */
        STORE_FULL(6),
        /** A compare-and-set does not match the current value, and the sessions have no space to retain that value as a {@link Result.NotSwapped}. */
        VALUE_DIFFERS(7);

        /** The code that represents this reason on the wire. */
        final int code;

        Reason(int code) {
            this.code = code;
        }

        /** Returns whether the refusal depends on the store's data, so that a client should not retry automatically. */
        public boolean isFinal() {
            return this == STORE_FULL || this == VALUE_DIFFERS;
        }
    }
}
