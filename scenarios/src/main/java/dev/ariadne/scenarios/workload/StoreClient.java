package dev.ariadne.scenarios.workload;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvRequest;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client of a key-value store, which performs one operation of a {@link Workload} at a time. */
public interface StoreClient {
    boolean isIdle();

    /** Starts an operation without blocking. The client must be idle, and is idle again when it reports the outcome. */
    void start(KvOperation operation, Consumer<Outcome> then);

    /** Returns the request to our own store that awaits a response, or null if the current operation has not sent one. */
    default KvRequest.@Nullable Body waitsFor() {
        return null;
    }
}
