package dev.ariadne.kvstore.host;

import dev.ariadne.raft.host.NodeLoop;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Runs queries on the node loop, for state that no other thread may access. */
final class LoopQueries {
    private static final long NANOS_MAX = Duration.ofSeconds(1).toNanos();

    private final NodeLoop loop;

    LoopQueries(NodeLoop loop) {
        this.loop = loop;
    }

    /** Submits a query. The result is empty if the query returns null or the loop does not run it in time. */
    <T> CompletableFuture<Optional<T>> ask(LongFunction<@Nullable T> question) {
        CompletableFuture<Optional<T>> answer = new CompletableFuture<>();
        boolean taken = loop.offer(now -> answer.complete(Optional.ofNullable(question.apply(now))));
        return taken
                ? answer.completeOnTimeout(Optional.empty(), NANOS_MAX, TimeUnit.NANOSECONDS)
                : CompletableFuture.completedFuture(Optional.empty());
    }
}
