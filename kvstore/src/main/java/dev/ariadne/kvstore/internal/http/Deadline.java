package dev.ariadne.kvstore.internal.http;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.raft.log.Bytes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The deadline that all steps of one HTTP request share. The time starts when this object is created. */
public final class Deadline {
    /** The time of a request, which is longer than an election takes. */
    public static final long NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Ends the loop early on a node that rejects its reads at once, as it does while its disk hangs. */
    private static final int LOCAL_READS_MAX = 5;

    private static final Get ANY_KEY = new Get(Bytes.EMPTY);

    private final HttpApi.Backend backend;
    private final long end = System.nanoTime() + NANOS;

    Deadline(HttpApi.Backend backend) {
        this.backend = backend;
    }

    /** Executes an operation within the remaining time. */
    CompletableFuture<Outcome> execute(Operation operation) {
        return backend.execute(operation, end - System.nanoTime());
    }

    /** Waits until this node has applied every change that was acknowledged earlier, and returns whether it has. */
    CompletableFuture<Boolean> catchUp() {
        return catchUp(LOCAL_READS_MAX).completeOnTimeout(false, end - System.nanoTime(), TimeUnit.NANOSECONDS);
    }

    /** A local read fails at once during an election, so a forwarded read waits for a leader before the next attempt. */
    private CompletableFuture<Boolean> catchUp(int attempts) {
        return backend.readHere(ANY_KEY).thenCompose(local -> {
            if (local instanceof Outcome.Done || attempts == 1) {
                return CompletableFuture.completedFuture(local instanceof Outcome.Done);
            }
            return execute(ANY_KEY)
                    .thenCompose(forwarded -> forwarded instanceof Outcome.Done
                            ? catchUp(attempts - 1)
                            : CompletableFuture.completedFuture(false));
        });
    }
}
