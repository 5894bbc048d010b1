package dev.ariadne.kvstore.client;

import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Result;
import org.jspecify.annotations.Nullable;

/** The outcome of an operation, as far as the client can determine it. */
public sealed interface Outcome {
    /** The operation took effect exactly once, between its start and its end. */
    record Done(Result result) implements Outcome {}

    /**
     * The operation had no effect and never will. Either every attempt was refused, or the operation was never sent
     * because no session could be opened.
     *
     * @param last the reason for the last refusal, or null if no server refused a request
     */
    record Refused(KvReply.@Nullable Reason last) implements Outcome {}

    /**
     * The operation is indeterminate: it may have taken effect, may take effect once at any later time, or may never do
     * so.
     */
    record Unknown() implements Outcome {}
}
