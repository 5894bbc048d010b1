package dev.ariadne.sim.postgres.fallback;

import dev.ariadne.sim.postgres.common.Message;
import dev.ariadne.sim.postgres.common.Results;
import dev.ariadne.sim.postgres.common.Statement;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A superuser's session that bypasses the simulated network, for the test and for preparing a cluster. No time passes during its queries. */
final class DirectSession implements Backend.Owner {
    private final String serverName;
    private final Backends backends;
    private final Backend backend;
    private final Results results = new Results();

    private String sql = "(connect)";

    DirectSession(String serverName, Backends backends, String database) throws IOException {
        this(serverName, backends, database, backends::open);
    }

    /** Starts the backend of a session. */
    interface Opener {
        Backend open(Backend.Owner owner) throws IOException;
    }

    DirectSession(String serverName, Backends backends, String database, Opener opener) throws IOException {
        this.serverName = serverName;
        this.backends = backends;
        backend = opener.open(this);
        exchange(Message.startup(backends.superuser(), database));
    }

    boolean isOpen() {
        return !backend.hasExited();
    }

    boolean isInTransaction() {
        return results.isInTransaction;
    }

    /**
     * Runs statements, and returns the rows of the last one that returns rows.
     *
     * @throws IllegalStateException if a statement fails or would have to wait
     */
    List<List<@Nullable String>> query(String statements) throws IOException {
        Unsupported.check(serverName, statements);
        sql = statements;
        exchange(Message.query(statements));
        return results.rows;
    }

    private void exchange(byte[] request) throws IOException {
        results.clear();
        backend.write(request);
        backends.settle();
        if (!results.isReady && isOpen()) {
            backends.settleWithoutPreemption(); // a preempted backend may hold the lock that this session needs
        }
        if (!results.isReady && isOpen()) {
            String event = backend.waitEvent();
            backend.signal(Backend.SIGTERM);
            backends.settle();
            throw Results.failure(serverName, sql, Results.wouldWait(event));
        } else if (results.error != null) {
            throw Results.failure(serverName, sql, results.error);
        }
    }

    void close() throws IOException {
        backend.hangUp();
        backends.settle();
    }

    @Override
    public void output(byte[] data) {
        results.add(data, data.length);
    }

    @Override
    public void exited() {}

    @Override
    public String task() {
        return Statement.task(sql);
    }
}
