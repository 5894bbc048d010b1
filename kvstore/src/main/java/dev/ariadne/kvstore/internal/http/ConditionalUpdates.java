package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.IfRevisionIn;
import dev.ariadne.kvstore.command.KvOperation.Update;
import dev.ariadne.kvstore.command.Result;
import java.util.concurrent.CompletableFuture;

/**
 * Executes a put or a delete under {@link TagConditions}. The state machine evaluates them.
 *
 * <p>While the cluster has a member without {@link IfRevisionIn}, it can compare a key with only one revision. A failed
 * comparison reports the actual revision, so the next attempt then uses that revision if the conditions permit it.
 */
final class ConditionalUpdates {
    /** Each attempt after the second means that another client has changed the key in between. */
    private static final int ATTEMPTS_MAX = 16;

    private ConditionalUpdates() {}

    static CompletableFuture<ApiResponse> execute(HttpApi.Backend backend, TagConditions conditions, Update update) {
        if (conditions.isEmpty()) {
            return OutcomeResponses.execute(backend, update);
        }
        Deadline deadline = new Deadline(backend);
        Update guarded = conditions.guard(update);
        return supports(backend, guarded)
                .thenCompose(isSupported -> isSupported
                        ? deadline.execute(guarded).thenApply(outcome -> response(update, outcome))
                        : attempt(
                                deadline,
                                conditions,
                                new IfRevision(conditions.permitted().get(0), update),
                                ATTEMPTS_MAX));
    }

    /** Executes an update in a session, which uses each sequence number once and so cannot try several revisions. */
    static CompletableFuture<ApiResponse> executeInSession(
            HttpApi.Backend backend, TagConditions conditions, InSession command) {
        if (conditions.isEmpty()) {
            return OutcomeResponses.execute(backend, command);
        }
        Deadline deadline = new Deadline(backend);
        Update guarded = conditions.guard(command.update());
        return supports(backend, guarded)
                .thenCompose(isSupported -> isSupported
                        ? OutcomeResponses.execute(
                                deadline, new InSession(command.session(), command.sequence(), guarded))
                        : ApiResponse.unavailable(
                                        "this attempt had no effect: in a session, this condition needs format "
                                                + IfRevisionIn.FORMAT
                                                + "; run the current version without --hold-format on all members, or use If-Match with exactly one revision")
                                .atOnce());
    }

    private static CompletableFuture<Boolean> supports(HttpApi.Backend backend, Update update) {
        return update instanceof IfRevisionIn ? backend.raiseFormat() : CompletableFuture.completedFuture(true);
    }

    /** The error of the unconditional request takes precedence over a failed condition (RFC 9110, section 13.2.1). */
    private static ApiResponse response(Update unconditional, Outcome outcome) {
        boolean isAbsent = outcome.equals(new Outcome.Done(new Result.RevisionDiffers(0)));
        return OutcomeResponses.of(
                unconditional,
                isAbsent && unconditional instanceof Delete ? new Outcome.Done(new Result.Deleted(false)) : outcome);
    }

    private static CompletableFuture<ApiResponse> attempt(
            Deadline deadline, TagConditions conditions, IfRevision update, int attemptsLeft) {
        if (attemptsLeft == 0) {
            return ApiResponse.unavailable("nothing was done: other clients keep changing the key")
                    .atOnce();
        }
        return deadline.execute(update).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Done done
                    && done.result() instanceof Result.RevisionDiffers differs
                    && conditions.holdFor(differs.actual())) {
                return attempt(deadline, conditions, new IfRevision(differs.actual(), update.then()), attemptsLeft - 1);
            }
            return response(update.then(), outcome).atOnce();
        });
    }
}
