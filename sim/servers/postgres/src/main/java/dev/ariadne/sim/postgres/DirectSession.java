package dev.ariadne.sim.postgres;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A superuser's session that bypasses the simulated network, for the test and for preparing a cluster. No time passes during its queries. */
final class DirectSession implements Backend.Owner {
    private final String serverName;
    private final Backends backends;
    private final Backend backend;
    private final MessageStream responses = new MessageStream(false);

    private String sql = "(connect)";
    private List<List<@Nullable String>> rows = new ArrayList<>();
    private @Nullable String error;
    private boolean isReady;
    private boolean isInTransaction;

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
        return isInTransaction;
    }

    /**
     * Runs statements, and returns the rows of the last one that returns rows.
     *
     * @throws IllegalStateException if a statement fails or would have to wait
     */
    List<List<@Nullable String>> query(String statements) throws IOException {
        if (statements.indexOf(0) >= 0) {
            throw new IllegalArgumentException("SQL must not contain the character NUL.");
        }
        Unsupported.check(serverName, statements);
        sql = statements;
        exchange(Message.query(statements));
        return rows;
    }

    private void exchange(byte[] request) throws IOException {
        rows = new ArrayList<>();
        error = null;
        isReady = false;
        backend.write(request);
        backends.settle();
        if (!isReady && isOpen()) {
            backends.settleWithoutPreemption(); // a preempted backend may hold the lock that this session needs
        }
        if (!isReady && isOpen()) {
            String event = backend.waitEvent();
            backend.signal(Backend.SIGTERM);
            backends.settle();
            throw new IllegalStateException(serverName + " cannot run " + task() + ": it would wait (" + event
                    + "), but no time passes during the test's own statements. Run it in a client instead.");
        } else if (error != null) {
            throw new IllegalStateException(serverName + " cannot run " + task() + ": " + error);
        }
    }

    void close() throws IOException {
        backend.hangUp();
        backends.settle();
    }

    @Override
    public void output(byte[] data) {
        responses.add(data, data.length);
        for (Message message; (message = responses.next()) != null; ) {
            switch (message.type) {
                case 'T' -> rows = new ArrayList<>();
                case 'D' -> rows.add(message.readTexts());
                case 'E' -> error = message.readError();
                case 'Z' -> {
                    isReady = true;
                    isInTransaction = message.readChar() != 'I';
                }
                default -> {}
            }
        }
    }

    @Override
    public void exited() {}

    @Override
    public String task() {
        return Statement.task(sql);
    }
}
