package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.Fallback;
import dev.ariadne.sim.linux.server.Rows;
import dev.ariadne.sim.machine.Machine;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The former class for servers with a standby or with real power losses. Its methods are those of {@link Postgres}, except that the test's statements
 * always take simulated time, and that a setting can change between two starts.
 *
 * @deprecated use {@link Postgres}
 */
@Deprecated
public final class PostgresCluster {
    private final Postgres db;

    private PostgresCluster(Postgres db) {
        this.db = db;
    }

    public static PostgresCluster on(Sim sim, String name, Schema schema) {
        Fallback.reject(sim, "PostgresCluster");
        return new PostgresCluster(Postgres.on(sim, name, schema));
    }

    public static PostgresCluster withStandby(Sim sim, String name, Schema schema) {
        return new PostgresCluster(Postgres.withStandby(sim, name, schema));
    }

    public static Optional<String> whyUnavailable() {
        return Linux.whyUnavailable("/bin/sh").or(Postgres::whyUnavailable);
    }

    public PostgresCluster setting(String name, String value) {
        db.settings().putEvenIfFixed(name, value);
        return this;
    }

    public PostgresCluster setting(String name, Object value) {
        return setting(name, value.toString());
    }

    public PostgresCluster synchronous() {
        db.synchronous();
        return this;
    }

    public void failover() {
        db.failover();
    }

    public String url() {
        return db.url() + (machines().size() == 1 ? "?targetServerType=primary" : "");
    }

    public List<Machine> machines() {
        return db.machines();
    }

    public Machine primary() {
        return db.primary();
    }

    public List<List<@Nullable String>> query(String sql) {
        return db.queryOverNetwork(sql);
    }

    public List<@Nullable String> queryColumn(String sql) {
        return Rows.firstColumn(query(sql));
    }

    public long queryLong(String sql) {
        return Rows.singleLong(sql, query(sql));
    }

    public void execute(String sql) {
        query(sql);
    }
}
