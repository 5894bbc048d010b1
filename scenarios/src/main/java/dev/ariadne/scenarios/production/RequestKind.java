package dev.ariadne.scenarios.production;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.scenarios.workload.PlannedOperation.Kind;
import java.util.List;
import java.util.function.Consumer;

/** One kind of request in the varied load. */
sealed interface RequestKind {
    String name();

    /** Returns the name under which the statistics count the requests that got their responses. */
    default String condition() {
        return "request " + name();
    }

    /** Performs an operation, and reports its outcome. */
    interface Sender {
        void send(Turn turn, KvOperation operation, Consumer<Outcome> then);
    }

    /** A way to perform an operation of the linearizable history, which has one of the given kinds. */
    record Recorded(String name, List<Kind> kinds, Sender sender) implements RequestKind {}

    /** Requests that check their own responses, and then call {@link Turn#end}. */
    record SelfChecking(String name, Consumer<Turn> action) implements RequestKind {}
}
