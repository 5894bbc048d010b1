package dev.ariadne.sim.postgres;

import dev.ariadne.sim.linux.server.DirectConnection;
import dev.ariadne.sim.linux.server.LinuxServer;
import dev.ariadne.sim.postgres.common.Message;
import dev.ariadne.sim.postgres.common.Results;
import dev.ariadne.sim.postgres.common.Statement;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A superuser's session that bypasses the simulated network. No time passes during its statements. */
final class TestSession {
    private static final String APPLICATION = "ariadne-test";

    /** Removes these sessions from the views in which clients would see them. */
    static final String HIDE = """
            set allow_system_table_mods = on;
            do $$ declare name text; begin
                foreach name in array array['pg_stat_activity', 'pg_stat_replication'] loop
                    execute format('create or replace view pg_catalog.%I as select * from (%s) s where application_name is distinct from %L',
                        name, rtrim(pg_get_viewdef(name::regclass), ';'), 'APPLICATION');
                end loop;
            end $$
            """.replace("APPLICATION", APPLICATION);

    private final LinuxServer server;
    private final String user;
    private final String database;
    private final Results results = new Results();
    final DirectConnection connection;
    final boolean isWalSender;

    /**
     * Connects as a WAL sender if possible. Such a session can run SQL, but does not count toward {@code max_connections}.
     *
     * @throws IllegalStateException if the server rejects the session
     */
    TestSession(LinuxServer server, String user, String database) {
        this.server = server;
        this.user = user;
        this.database = database;
        DirectConnection sender = server.connect();
        connection = logIn(sender, "database") ? sender : server.connect();
        isWalSender = connection == sender;
        if (!isWalSender && !logIn(connection, "false")) {
            throw new IllegalStateException(server.name() + " rejects the session of the test: " + problem());
        }
    }

    private boolean logIn(DirectConnection to, String replication) {
        return exchange(
                to,
                "(connect)",
                Message.startup(user, database, "application_name", APPLICATION, "replication", replication));
    }

    private boolean exchange(DirectConnection to, String sql, byte[] request) {
        results.clear();
        return to.exchange(request, () -> Statement.task(sql), data -> results.add(data, data.length));
    }

    private String problem() {
        return Objects.requireNonNullElse(results.error, "the server did not respond");
    }

    boolean isInTransaction() {
        return results.isInTransaction;
    }

    /** Returns whether the last request may have committed a change. */
    boolean mayHaveCommitted() {
        return results.mayHaveWritten && !results.isInTransaction;
    }

    /**
     * Runs statements, and returns the rows of the last one that returns rows.
     *
     * @throws IllegalStateException if a statement fails or would have to wait
     */
    List<List<@Nullable String>> query(String sql) {
        // A WAL sender has its own SHOW and other commands, which the empty statement keeps it from recognizing.
        boolean isComplete = exchange(connection, sql, Message.query(";" + sql));
        if (!isComplete && connection.isOpen()) {
            throw Results.failure(server.name(), sql, Results.wouldWait(terminate()));
        } else if (!isComplete || results.error != null) {
            throw Results.failure(server.name(), sql, problem());
        }
        return results.rows;
    }

    /** Ends this session while it waits, and returns the name of its wait event. */
    private String terminate() {
        connection.hangUp();
        TestSession other = new TestSession(server, user, database);
        String sql = "select wait_event, pg_terminate_backend(pid) from pg_stat_get_activity(" + results.process + ")";
        other.exchange(other.connection, sql, Message.query(sql));
        other.connection.close();
        return other.results.rows.isEmpty()
                ? "unknown"
                : String.valueOf(other.results.rows.get(0).get(0));
    }
}
