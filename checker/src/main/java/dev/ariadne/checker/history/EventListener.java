package dev.ariadne.checker.history;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Receives the events of a history in order. */
@Internal
public interface EventListener {
    /** Reports an invocation. The operation may not have its outcome yet. */
    void invoked(Operation operation);

    /** Reports a completion. An operation that never completes has no such event. */
    void completed(Operation operation);
}
