package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation.Read;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange.Objection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Converts the outcome of an operation to an HTTP response. */
public final class OutcomeResponses {
    private OutcomeResponses() {}

    /** Returns the HTTP status of an outcome. */
    public static int status(Operation operation, Outcome outcome) {
        return of(operation, outcome).status();
    }

    static CompletableFuture<ApiResponse> execute(HttpApi.Backend backend, Operation operation) {
        return backend.execute(operation).thenApply(outcome -> of(operation, outcome));
    }

    static CompletableFuture<ApiResponse> execute(Deadline deadline, Operation operation) {
        return deadline.execute(operation).thenApply(outcome -> of(operation, outcome));
    }

    static ApiResponse of(Operation operation, Outcome outcome) {
        if (outcome instanceof Outcome.Done done) {
            return of(done.result());
        } else if (outcome instanceof Outcome.Refused refused) {
            return ofRefusal(operation, refused);
        } else if (outcome instanceof Outcome.Unknown) {
            return ApiResponse.line(
                    504,
                    operation instanceof Read
                            ? "the request timed out"
                            : "the request timed out and the outcome is unknown: it may have taken effect, or may still do so");
        }
        throw new AssertionError(outcome);
    }

    private static ApiResponse ofRefusal(Operation operation, Outcome.Refused refused) {
        // If the client manages the session, an earlier attempt at the same update may still be in the network.
        boolean mayBeRetry = operation instanceof Command.InSession;
        if (refused.last() == KvReply.Reason.CHANGE_REFUSED) {
            return ApiResponse.line(409, refused.message());
        } else if (refused.last() == KvReply.Reason.STORE_FULL) {
            return ApiResponse.line(
                    507, (mayBeRetry ? "this attempt had no effect: " : "nothing was done: ") + refused.message());
        } else if (refused.last() == KvReply.Reason.VALUE_DIFFERS && !mayBeRetry) {
            return ApiResponse.line(412, "nothing was changed: the key has another value");
        }
        String nextStep = operation instanceof Administration ? "; check /ready on the nodes, and retry" : "";
        return ApiResponse.unavailable("nothing was done: " + refused.message() + nextStep);
    }

    private static ApiResponse of(Result result) {
        if (result instanceof Result.Value value) {
            Bytes bytes = value.value();
            return bytes == null
                    ? ApiResponse.line(404, "there is no such key")
                    : ApiResponse.bytes(bytes).ofRevision(value.revision());
        } else if (result instanceof Result.Written written) {
            return ApiResponse.NO_CONTENT.ofRevision(written.revision());
        } else if (result instanceof Result.Swapped swapped) {
            return ApiResponse.NO_CONTENT.ofRevision(swapped.revision());
        } else if (result instanceof Result.MembersChanged || result instanceof Result.TransferBegun) {
            return ApiResponse.NO_CONTENT;
        } else if (result instanceof Result.Deleted deleted) {
            return deleted.existed() ? ApiResponse.NO_CONTENT : ApiResponse.line(404, "there was no such key");
        } else {
            return ofFailure(result);
        }
    }

    static ApiResponse ofObjection(Objection objection) {
        int status = switch (objection.problem()) {
            case NOT_A_MEMBER -> 404;
            case OTHER_INCARNATION -> 412;
            case ALREADY_A_MEMBER, ADDRESS_IN_USE, ONLY_VOTER -> 409;
        };
        return ApiResponse.line(status, objection.message());
    }

    private static String names(List<NodeId> nodes) {
        return nodes.stream().map(node -> "node " + node).collect(Collectors.joining(" and "));
    }

    private static ApiResponse ofFailure(Result result) {
        if (result instanceof Result.NotSwapped not) {
            return ApiResponse.line(
                    412,
                    not.actual() == null
                            ? "nothing was changed: there is no such key"
                            : "nothing was changed: the key has another value");
        } else if (result instanceof Result.RevisionDiffers differs) {
            return ApiResponse.line(
                            412,
                            differs.actual() == 0
                                    ? "nothing was changed: there is no such key"
                                    : "nothing was changed: the key has revision " + differs.actual())
                    .with("Revision", Long.toString(differs.actual()));
        } else if (result instanceof Result.NotCaughtUp not) {
            return ApiResponse.line(
                    409,
                    "the learner has not caught up and could block commits as a voter: it is known to have "
                            + not.match() + " of " + not.commit() + " entries; retry later");
        } else if (result instanceof Result.NoMajority none) {
            return ApiResponse.line(
                    409,
                    "nothing was changed: without " + names(none.missing())
                            + " the new configuration has no responsive majority, and the cluster would stop permanently;"
                            + " check the ID, then start or repair the missing nodes until their /ready returns 200, or first remove those that are permanently lost");
        } else if (result instanceof Result.ChangeRejected rejected) {
            return ofObjection(rejected.objection());
        } else if (result instanceof Result.SessionExpired) {
            return ApiResponse.line(
                    409,
                    "the session is unknown or has expired: this attempt had no effect, but an earlier one may have;"
                            + " read the key, and open a new session (POST /v1/sessions)");
        } else if (result instanceof Result.Superseded) {
            return ApiResponse.line(
                    409,
                    "the session has already applied a higher sequence number: this attempt had no effect, but an"
                            + " earlier one may have");
        }
        throw new AssertionError(result);
    }
}
