package dev.ariadne.kvstore.client;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The outcome of an operation, as far as the client can determine it. */
public sealed interface Outcome {
    /**
     * Returns the errors of the network, of TLS or of HTTP that a failed operation has met. The exception's message names each
     * affected server. The cause does not affect the equality of outcomes.
     */
    default Optional<IOException> cause() {
        return OutcomeCauses.of(this);
    }

    /** The operation took effect exactly once, between its start and its end. */
    record Done(Result result) implements Outcome {}

    /**
     * The operation had no effect and never will. Either every attempt was refused, or the operation was never sent
     * because no session could be opened.
     *
     * @param last the reason for the last refusal, or null if no server refused a request
     */
    record Refused(KvReply.@Nullable Reason last) implements Outcome {
        /** Returns a one-line explanation for users, which includes the {@link #cause}. */
        public String message() {
            return reason()
                    + cause().map(error -> " (" + error.getMessage() + ")").orElse("");
        }

        private String reason() {
            if (last == null) {
                return "no node responded in time";
            }
            return switch (last) {
                case NOT_LEADER -> "no leader was found in time";
                case BUSY -> "too many requests are pending";
                case STOPPED -> "no reachable node is accepting requests";
                case DISK_FULL -> "the leader's disk is full";
                case STORE_FULL ->
                    "the store is full; delete keys, or raise the quota (--quota-mib) and the heap (-Xmx) of every node";
                case VALUE_DIFFERS ->
                    "the key has another value, which the sessions have no space to retain; read the key, or use a"
                            + " condition on its revision";
                case CHANGE_REFUSED ->
                    "the membership change was rejected: another change is in progress, or this change is invalid for"
                            + " the current members; check /v1/members and retry";
            };
        }
    }

    /**
     * The operation is indeterminate: it may have taken effect, may take effect once at any later time, or may never do
     * so.
     */
    record Unknown() implements Outcome {}
}
