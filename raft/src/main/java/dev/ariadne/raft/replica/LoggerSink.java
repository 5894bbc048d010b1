package dev.ariadne.raft.replica;

import com.google.common.util.concurrent.MoreExecutors;
import dev.ariadne.raft.wiring.NodeLog;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Writes the operational log of a replica in order and on another thread, so that a slow logger cannot delay the node. */
final class LoggerSink implements NodeLog.Sink {
    private final int node;
    private final System.Logger logger;
    private final Executor inOrder;

    LoggerSink(int node, System.Logger logger, Executor callbacks) {
        this.node = node;
        this.logger = logger;
        inOrder = MoreExecutors.newSequentialExecutor(callbacks);
    }

    @Override
    public void write(Level level, String message, Map<String, Object> fields) {
        StringBuilder line = new StringBuilder("node " + node + ": " + message);
        fields.forEach(
                (name, value) -> line.append(' ').append(name).append('=').append(value));
        inOrder.execute(() -> logger.log(level, line.toString()));
    }

    void failed(String reason, @Nullable Throwable bug) {
        inOrder.execute(() -> logger.log(Level.ERROR, "node " + node + " has failed: " + reason, bug));
    }

    /** Runs an action after the lines that have been submitted are written. */
    void afterPendingLines(Runnable action) {
        inOrder.execute(action);
    }
}
