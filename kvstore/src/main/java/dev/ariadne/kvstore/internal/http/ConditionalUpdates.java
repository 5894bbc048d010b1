package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.Update;
import dev.ariadne.kvstore.command.Result;
import java.util.concurrent.CompletableFuture;

/**
 * Executes a put or a delete under {@link TagConditions}. The store compares a key with only one revision, whereas the
 * conditions can permit many. A failed comparison reports the actual revision, so the next attempt uses that revision
 * if the conditions permit it.
 */
final class ConditionalUpdates {
    /** Each attempt after the second means that another client has changed the key in between. */
    private static final int ATTEMPTS_MAX = 16;

    private ConditionalUpdates() {}

    static CompletableFuture<ApiResponse> execute(HttpApi.Backend backend, TagConditions conditions, Update update) {
        if (conditions.isEmpty()) {
            return OutcomeResponses.execute(backend, update);
        }
        long guess = conditions.permitted().stream().findFirst().orElse(TagConditions.UNNAMED);
        return attempt(backend, conditions, new IfRevision(guess, update), ATTEMPTS_MAX);
    }

    private static CompletableFuture<ApiResponse> attempt(
            HttpApi.Backend backend, TagConditions conditions, IfRevision update, int attemptsLeft) {
        if (attemptsLeft == 0) {
            return ApiResponse.unavailable("nothing was done: other clients keep changing the key")
                    .atOnce();
        }
        return backend.execute(update).thenCompose(outcome -> {
            if (outcome instanceof Outcome.Done done && done.result() instanceof Result.RevisionDiffers differs) {
                if (differs.actual() == 0 && update.then() instanceof Delete) {
                    // RFC 9110, §13.2.1: the error of the unconditional request takes precedence.
                    return OutcomeResponses.of(update, new Outcome.Done(new Result.Deleted(false)))
                            .atOnce();
                } else if (conditions.holdFor(differs.actual())) {
                    return attempt(
                            backend, conditions, new IfRevision(differs.actual(), update.then()), attemptsLeft - 1);
                }
            }
            return OutcomeResponses.of(update, outcome).atOnce();
        });
    }
}
