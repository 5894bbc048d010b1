package dev.ariadne.kvstore.host;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Aborts the requests of one client when that client is closed. Other clients may share its transport. Thread-safe. */
final class Cancellation {
    private final Set<Runnable> aborts = new LinkedHashSet<>();
    private volatile boolean isCancelled;

    boolean isCancelled() {
        return isCancelled;
    }

    /** Registers the action that aborts a request, or runs it at once if the client is already closed. */
    synchronized void add(Runnable abort) {
        if (isCancelled) {
            abort.run();
        } else {
            aborts.add(abort);
        }
    }

    /** Guarantees that the action does not run after this method has returned. */
    synchronized void remove(Runnable abort) {
        aborts.remove(abort);
    }

    synchronized void cancel() {
        isCancelled = true;
        List.copyOf(aborts).forEach(Runnable::run);
        aborts.clear();
    }
}
