package dev.ariadne.raft.host;

import java.io.Closeable;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Tracks connections that have not completed the handshake. Each connection has a fixed deadline, which incoming data
 * does not extend. The number of connections is limited, and a new connection beyond the limit evicts the oldest.
 * Thread-safe.
 */
final class PendingConnections implements Closeable {
    /**
     * The maximum number of pending connections. A real peer completes the handshake before it is evicted, even during
     * a flood of other connections.
     */
    static final int WAITING_MAX = OpenFiles.share(8, 64);

    private final long millisMax;
    private final ScheduledThreadPoolExecutor alarms = new ScheduledThreadPoolExecutor(1, PendingConnections::thread);

    /** The connections, oldest first, each with its timeout task. */
    private final Map<Socket, Future<?>> waiting = new LinkedHashMap<>();

    private boolean closed;

    PendingConnections(long millisMax) {
        this.millisMax = millisMax;
        alarms.setRemoveOnCancelPolicy(true);
        alarms.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private static Thread thread(Runnable body) {
        Thread thread = new Thread(body, "pending-connections");
        thread.setDaemon(true);
        return thread;
    }

    synchronized void enter(Socket socket) {
        if (closed) {
            TcpTransport.close(socket);
            return;
        }
        if (waiting.size() == WAITING_MAX) {
            turnOut(waiting.keySet().iterator().next());
        }
        waiting.put(socket, alarms.schedule(() -> turnOut(socket), millisMax, TimeUnit.MILLISECONDS));
    }

    /** Stops tracking a connection that has completed the handshake or was closed. */
    synchronized void leave(Socket socket) {
        Future<?> alarm = waiting.remove(socket);
        if (alarm != null) {
            alarm.cancel(false);
        }
    }

    private synchronized void turnOut(Socket socket) {
        if (waiting.containsKey(socket)) {
            leave(socket);
            TcpTransport.close(socket);
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        alarms.shutdown();
        List.copyOf(waiting.keySet()).forEach(this::turnOut);
    }
}
