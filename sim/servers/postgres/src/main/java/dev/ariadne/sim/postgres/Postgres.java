package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.RealWorld;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.linux.server.Fallback;
import dev.ariadne.sim.linux.server.Rows;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.MachineFault;
import dev.ariadne.sim.postgres.common.Initdb;
import dev.ariadne.sim.postgres.common.Installation;
import dev.ariadne.sim.postgres.common.Server;
import dev.ariadne.sim.postgres.common.Settings;
import dev.ariadne.sim.postgres.common.Statement;
import dev.ariadne.sim.postgres.fallback.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;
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
 * <p>The server runs with all of its processes, and its data is on the simulated disk. The order of statements, lock waits, timeouts, the clock and
 * random values all follow the seed. The server must be installed; the system property {@code sim.postgres} selects an installation by its bin folder.
 */
public final class Postgres {
    public static final int PORT = Server.PORT;

    private final Settings settings;

    /** The first primary, and its standby if there is one. */
    private final List<? extends Server> servers;

    private final Console console;
    private final Failover failover;

    private Postgres(Sim sim, Settings settings, List<? extends Server> servers) {
        this.settings = settings;
        this.servers = servers;
        console = new Console(sim, machine().name() + "-console");
        failover = new Failover(sim, machine().name());
        ServerHarness.of(sim)
                .addStore(
                        servers.stream().map(server -> server.machine().name()).toList(),
                        new PostgresStore(this::primaryServer));
    }

    /**
     * Adds a server with the empty database "app". It starts when simulated time next passes, and is ready before other servers start.
     *
     * @param name the machine's host name
     */
    public static Postgres on(Sim sim, String name) {
        return on(sim, name, Schema.sql());
    }

    /** Adds a server whose database "app" has the given contents. */
    public static Postgres on(Sim sim, String name, Schema schema) {
        return add(sim, List.of(name), Initdb.USUAL, schema);
    }

    /**
     * Adds a primary and an asynchronous hot standby, whose host names are {@code name} followed by 1 and 2. The test's own statements then take
     * simulated time; see {@link #query}.
     */
    public static Postgres withStandby(Sim sim, String name, Schema schema) {
        Fallback.reject(sim, "A standby");
        return add(sim, List.of(name + 1, name + 2), Initdb.USUAL, schema);
    }

    /** Adds a server whose cluster has other options, and only the roles that {@code initdb} creates. */
    @Internal
    public static Postgres on(Sim sim, String name, Initdb initdb) {
        return add(sim, List.of(name), initdb, Schema.sql());
    }

    private static Postgres add(Sim sim, List<String> hosts, Initdb initdb, Schema schema) {
        return ServerHarness.of(sim).onDriver(() -> {
            try {
                Installation installation = Installation.find();
                Settings settings = new Settings(Fallback.isUsed());
                return new Postgres(
                        sim,
                        settings,
                        Fallback.isUsed()
                                ? List.of(PostgresServer.add(
                                        sim, hosts.get(0), installation, initdb, schema.recipe, settings))
                                : KernelServer.add(sim, hosts, installation, initdb, schema.recipe, settings));
            } catch (IOException e) {
                throw ServerHarness.of(sim).fail(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run PostgreSQL in a simulation. */
    public static Optional<String> whyUnavailable() {
        return RealWorld.call(Postgres::findObstacle);
    }

    private static Optional<String> findObstacle() {
        try {
            Installation installation = Installation.find();
            if (Fallback.isUsed()) {
                PostgresServer.checkAvailable(installation);
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Sets a configuration parameter, such as {@code deadlock_timeout}, before the servers start. It also applies while the schema is prepared,
     * unless it is a timeout or another limit on sessions.
     *
     * @throws IllegalArgumentException if Ariadne could not control or observe the server with this value
     */
    public Postgres setting(String name, String value) {
        requireUnstarted("setting");
        settings.put(name, value);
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
        settings.database = name;
        return this;
    }

    /** Makes the first primary wait until the standby has synced a transaction before it acknowledges the commit. Call it before the servers start. */
    public Postgres synchronous() {
        requireStandby("synchronous");
        requireUnstarted("synchronous");
        ((KernelServer) servers.get(0)).ownSettings = "synchronous_standby_names = '*'\n";
        return this;
    }

    /**
     * Cuts the power of the first primary permanently, and starts to promote the standby. The call does not wait, so it can be the action of a
     * fault. The promotion is repeated until it succeeds. Further calls have no effect.
     */
    public void failover() {
        requireStandby("failover");
        failover.begin(machine(), servers.get(1).machine());
    }

    private void requireUnstarted(String method) {
        if (servers.get(0).hasStarted()) {
            throw new IllegalStateException("PostgreSQL on " + machine().name() + " has already started. Call " + method
                    + "() before any query, and before simulated time passes.");
        }
    }

    private void requireStandby(String method) {
        if (servers.size() == 1) {
            throw new IllegalStateException(
                    method + "() needs a standby, but " + machine() + " has none. Add it with Postgres.withStandby.");
        }
    }

    /**
     * Returns the JDBC URL, such as {@code jdbc:postgresql://db/app}. With a standby, it leads to the current primary, as in
     * {@code jdbc:postgresql://db1,db2/app?targetServerType=primary}.
     */
    public String url() {
        String hosts = machines().stream().map(Machine::name).collect(Collectors.joining(","));
        return "jdbc:postgresql://" + hosts + "/" + settings.database
                + (servers.size() == 1 ? "" : "?targetServerType=primary");
    }

    /** Returns the machine of the only server or of the first primary, for example to restart it or to aim faults at it. */
    public Machine machine() {
        return servers.get(0).machine();
    }

    /** Returns the machine of the first primary, and that of the standby if there is one. */
    public List<Machine> machines() {
        return servers.stream().map(Server::machine).toList();
    }

    /** Returns the machine of the first primary, or that of the former standby once a {@link #failover} has begun. */
    public Machine primary() {
        return primaryServer().machine();
    }

    private Server primaryServer() {
        return servers.get(failover.hasBegun() ? 1 : 0);
    }

    /**
     * Returns a fault for {@code Faults.plus}: a transaction that has changed rows commits, and its connection is then reset before the
     * client receives the response. The fault hits one of the next two such transactions, and then others at growing intervals until it ends.
     */
    public MachineFault lostCommitResponse() {
        return servers.get(0).lostCommitResponse();
    }

    /**
     * Runs SQL as a superuser, and returns the rows as text, with null for NULL. The query bypasses the network and takes no simulated time. It works
     * even while the machine is down, in which case it sees the data that a restart would recover.
     *
     * <p>With a standby, a commit may have to wait for the other server. A client on another machine therefore runs the SQL on the current primary,
     * simulated time passes, and only the test method can call this method.
     *
     * @throws IllegalStateException if the query fails, or if it takes no time and would wait for a lock
     */
    public List<List<@Nullable String>> query(String sql) {
        return servers.size() == 1 ? servers.get(0).query(sql) : queryOverNetwork(sql);
    }

    List<List<@Nullable String>> queryOverNetwork(String sql) {
        failover.await();
        String host = primary().name();
        String database = settings.database;
        return console.call(
                Statement.task(sql) + " on " + host, () -> QueryClient.query(host, database, sql, Duration.ZERO));
    }

    /** Returns whether Ariadne itself sets a parameter, so that ALTER SYSTEM must not change it. */
    @Internal
    public boolean isFixed(String name) {
        return settings.isFixed(name);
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
