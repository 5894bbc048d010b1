package dev.ariadne.sim.postgres;

import dev.ariadne.sim.Internal;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.linux.server.Rows;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.MachineFault;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A machine that runs the real PostgreSQL server. Programs on other machines connect to its {@link #url} with their usual driver and pool, and
 * with any user name and password.
 *
 * <pre>{@code
 * Postgres db = Postgres.on(sim, "db", Schema.resources("schema.sql"));
 * sim.clients(3, client -> pay(db.url(), client.id()));
 * sim.run(Faults.of(CRASH, PARTITION).plus(db.lostCommitResponse()));
 * assertThat(db.queryLong("select count(*) from payment")).isEqualTo(3);
 * }</pre>
 *
 * <p>The order of statements, lock waits, timeouts, the clock and random values all follow the seed. The server must be installed; the system
 * property {@code sim.postgres} selects an installation by its bin folder.
 */
public final class Postgres {
    public static final int PORT = 5432;

    private final Bridge<PostgresServer> bridge;

    private Postgres(Bridge<PostgresServer> bridge) {
        this.bridge = bridge;
    }

    /**
     * Adds a server with the empty database "app". It starts when simulated time next passes.
     *
     * @param name the machine's host name
     */
    public static Postgres on(Sim sim, String name) {
        return on(sim, name, Schema.sql());
    }

    /** Adds a server whose database "app" has the given contents. */
    public static Postgres on(Sim sim, String name, Schema schema) {
        return add(sim, name, schema.recipe);
    }

    /** Adds a server whose cluster has other options, and only the roles that {@code initdb} creates. */
    @Internal
    public static Postgres on(Sim sim, String name, Initdb initdb) {
        return add(sim, name, new Schema.Custom(initdb));
    }

    private static Postgres add(Sim sim, String name, Schema.Recipe recipe) {
        return Simulator.of(sim).onDriver(() -> {
            try {
                Installation installation = Installation.find();
                if (!(recipe instanceof Schema.Custom)) {
                    Images.empty(installation); // reports a missing program at once
                }
                Settings settings = new Settings();
                return new Postgres(
                        PostgresServer.add(sim, name, settings, () -> Images.of(installation, recipe, settings)));
            } catch (IOException e) {
                throw sim.fail(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run PostgreSQL in a simulation. */
    public static Optional<String> whyUnavailable() {
        try {
            Images.empty(Installation.find());
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Sets a configuration parameter, such as {@code deadlock_timeout}, before the server starts. It also applies while the schema is prepared,
     * unless it is a timeout or another limit on sessions.
     *
     * @throws IllegalArgumentException if the value would make the server nondeterministic or reachable from outside
     */
    public Postgres setting(String name, String value) {
        requireUnstarted("setting");
        bridge.server().settings().put(name, value);
        return this;
    }

    /** Sets a parameter to a number or another value; see {@link #setting(String, String)}. */
    public Postgres setting(String name, Object value) {
        return setting(name, value.toString());
    }

    /** Gives the database "app" another name, before the server starts. */
    public Postgres database(String name) {
        requireUnstarted("database");
        if (name.isEmpty() || name.matches("template[01]")) {
            throw new IllegalArgumentException(
                    "The name of a database must not be empty, template0 or template1, but is '" + name + "'.");
        }
        bridge.server().database = name;
        return this;
    }

    private void requireUnstarted(String method) {
        if (bridge.hasStarted()) {
            throw new IllegalStateException(bridge.server().name() + " has already started. Call " + method
                    + "() before any query, and before simulated time passes.");
        }
    }

    /** Returns the JDBC URL, such as {@code jdbc:postgresql://db/app}. */
    public String url() {
        return "jdbc:postgresql://" + machine().name() + "/" + bridge.server().database;
    }

    /** Returns the machine, for example to restart it or to aim faults at it. */
    public Machine machine() {
        return bridge.machine();
    }

    /**
     * Returns a fault for {@code Faults.plus}: a transaction that has changed rows commits, and its connection is then reset before the
     * client receives the response. The fault hits one of the next two such transactions, and then others at growing intervals until it ends.
     */
    public MachineFault lostCommitResponse() {
        return bridge.server().lostCommitResponse();
    }

    /**
     * Runs SQL as a superuser, and returns the rows as text, with null for NULL. The query bypasses the network and takes no simulated time. It works
     * even while the machine is down, in which case it sees the data that a restart would recover.
     *
     * @throws IllegalStateException if the query fails or would wait for a lock
     */
    public List<List<@Nullable String>> query(String sql) {
        if (bridge.server().isClosed()) {
            throw new IllegalStateException(bridge.server().name() + " no longer exists, because its run has ended.");
        }
        bridge.server().prepare();
        return bridge.call(server -> server.query(sql));
    }

    /** Returns the first column of a {@link #query}. */
    public List<@Nullable String> queryColumn(String sql) {
        return Rows.firstColumn(query(sql));
    }

    /** Returns the result of a {@link #query} that must be a single integer. */
    public long queryLong(String sql) {
        return Rows.singleLong(sql, query(sql));
    }

    /** Runs statements in the same way as {@link #query}, for example to insert test data. */
    public void execute(String sql) {
        query(sql);
    }
}
