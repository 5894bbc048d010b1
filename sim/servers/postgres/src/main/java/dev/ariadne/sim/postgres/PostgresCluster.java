package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.Rows;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.JavaProgram;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL with all of its processes, on simulated disks, and optionally with a standby. Unlike with {@link Postgres}, the statements of
 * different sessions overlap, power losses and disk faults affect the data, and replication and logical decoding work. A run takes longer.
 *
 * <pre>{@code
 * PostgresCluster db = PostgresCluster.withStandby(sim, "db", Schema.resources("schema.sql")).synchronous();
 * sim.clients(3, client -> client.retry(() -> pay(db.url(), client.id())));
 * sim.run(Faults.of(CRASH, PARTITION).plus("failover", any -> db.failover()));
 * assertThat(db.queryLong("select count(*) from payment")).isEqualTo(3);
 * }</pre>
 */
public final class PostgresCluster {
    private static final String SETTINGS_FILE = "/etc/postgresql.conf";
    private static final String SIGINT = "2";
    private static final long RETRY_MILLIS = 100;

    private final Sim sim;
    private final List<Machine> machines;
    private final Console console;
    private final Console operator;
    private final List<String> settings = new ArrayList<>(List.of(
            "listen_addresses = '*'",
            "unix_socket_directories = ''",
            "hba_file = '/etc/pg_hba.conf'",
            "timezone = 'UTC'",
            "shared_buffers = 16MB",
            "jit = off",
            "wal_keep_size = 1GB"));
    private boolean isSynchronous;
    private boolean hasFailedOver;

    PostgresCluster(Sim sim, List<String> hosts, Installation installation, DiskImage data) {
        this.sim = sim;
        JavaProgram program = Linux.program(installation.program("postgres"))
                .withProperty(Linux.STOP_SIGNAL_PROPERTY, SIGINT); // a fast shutdown
        machines = hosts.stream()
                .map(host -> sim.server(host, program, "-D", Images.DIRECTORY, "--config-file=" + SETTINGS_FILE)
                        .readyOnLog(Pattern.compile("ready to accept (read.only )?connections")))
                .toList();
        for (Machine machine : machines) {
            data.installOn(machine);
            machine.write("/etc/pg_hba.conf", "host all all all trust\nhost replication all all trust\n");
            sim.world().trace().decode(machine.id(), QueryClient.PORT, SqlDecoder::new);
        }
        machines.stream().skip(1).forEach(standby -> standby.write(Images.DIRECTORY + "/standby.signal", ""));
        console = new Console(sim, hosts.get(0) + "-console");
        operator = new Console(sim, hosts.get(0) + "-operator");
        writeSettings();
    }

    /**
     * Adds one server whose database "app" has the given contents. The superuser "app" can connect with any password. The server starts when
     * simulated time next passes.
     *
     * @param name the machine's host name
     */
    public static PostgresCluster on(Sim sim, String name, Schema schema) {
        return add(sim, List.of(name), schema);
    }

    /** Adds a primary and an asynchronous hot standby, whose host names are {@code name} followed by 1 and 2; see {@link #on}. */
    public static PostgresCluster withStandby(Sim sim, String name, Schema schema) {
        return add(sim, List.of(name + 1, name + 2), schema);
    }

    private static PostgresCluster add(Sim sim, List<String> hosts, Schema schema) {
        return Simulator.of(sim).onDriver(() -> {
            try {
                Installation installation = Installation.find();
                return new PostgresCluster(
                        sim, hosts, installation, ClusterImages.of(sim, installation, schema.recipe));
            } catch (IOException e) {
                throw sim.fail(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run a cluster in a simulation. */
    public static Optional<String> whyUnavailable() {
        try {
            return Linux.whyUnavailable(Installation.find().program("postgres"));
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Sets a configuration parameter of all servers, such as {@code wal_level}. It takes effect at a server's next start. */
    public PostgresCluster setting(String name, String value) {
        if (!name.matches("[A-Za-z][\\w.]*") || value.contains("\n")) {
            throw new IllegalArgumentException(
                    "'" + name + "' must be the name of a PostgreSQL setting, and its value must be one line.");
        }
        settings.add(name + " = '" + value.replace("\\", "\\\\").replace("'", "''") + "'");
        writeSettings();
        return this;
    }

    /** Sets a parameter to a number or another value; see {@link #setting(String, String)}. */
    public PostgresCluster setting(String name, Object value) {
        return setting(name, value.toString());
    }

    /** Makes the first primary wait until the standby has synced a transaction before it acknowledges the commit. Call it before the servers start. */
    public PostgresCluster synchronous() {
        requireStandby("synchronous");
        if (machines.get(0).isUp()) {
            throw new IllegalStateException(machines.get(0)
                    + " has already started. Call synchronous() before any query, and before simulated time passes.");
        }
        isSynchronous = true;
        writeSettings();
        return this;
    }

    private void writeSettings() {
        String common = String.join("\n", settings) + "\n";
        machines.get(0).write(SETTINGS_FILE, common + (isSynchronous ? "synchronous_standby_names = '*'\n" : ""));
        String source = "primary_conninfo = 'host=" + machines.get(0).name()
                + " user=postgres connect_timeout=2'\nwal_retrieve_retry_interval = 500ms\n";
        machines.stream().skip(1).forEach(standby -> standby.write(SETTINGS_FILE, source + common));
    }

    /**
     * Cuts the power of the first primary permanently, and starts to promote the standby. The call does not wait, so it can be the action of a
     * fault. The promotion is repeated until it succeeds. Further calls have no effect.
     */
    public void failover() {
        requireStandby("failover");
        if (!hasFailedOver) {
            hasFailedOver = true;
            String standby = machines.get(1).name();
            Simulator.of(sim).onDriver(() -> {
                machines.get(0).powerOff();
                sim.supervisor().retire(machines.get(0).id());
                operator.start(() -> promote(standby));
                return standby;
            });
        }
    }

    private static void promote(String standby) throws InterruptedException {
        String sql = "select case when pg_is_in_recovery() then pg_promote(true, 1) else true end";
        while (true) {
            try {
                if (QueryClient.query(standby, "postgres", sql, Duration.ofSeconds(3))
                        .equals(List.of(List.of("t")))) {
                    return;
                }
            } catch (IOException e) {
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS); // a fault has hit the standby
            }
        }
    }

    private void requireStandby(String method) {
        if (machines.size() == 1) {
            throw new IllegalStateException(method + "() needs a standby, but " + machines.get(0)
                    + " has none. Add it with PostgresCluster.withStandby.");
        }
    }

    /** Returns a JDBC URL that leads to the current primary, such as {@code jdbc:postgresql://db1,db2/app?targetServerType=primary}. */
    public String url() {
        return machines.stream()
                .map(Machine::name)
                .collect(Collectors.joining(",", "jdbc:postgresql://", "/app?targetServerType=primary"));
    }

    /** Returns the machine of the first primary, and that of the standby if there is one. */
    public List<Machine> machines() {
        return machines;
    }

    /** Returns the machine of the first primary, or that of the former standby once a {@link #failover} has begun. */
    public Machine primary() {
        return machines.get(hasFailedOver ? 1 : 0);
    }

    /**
     * Runs SQL on the primary as a superuser, and returns the rows as text, with null for NULL. A client on another machine runs it, so
     * simulated time passes, and only the test method can call this.
     *
     * @throws IllegalStateException if the query fails
     */
    public List<List<@Nullable String>> query(String sql) {
        return query("app", sql);
    }

    List<List<@Nullable String>> query(String database, String sql) {
        operator.await("the failover");
        String host = primary().name();
        return console.call(
                Statement.task(sql) + " on " + host, () -> QueryClient.query(host, database, sql, Duration.ZERO));
    }

    /** Returns the first column of a {@link #query(String)}. */
    public List<@Nullable String> queryColumn(String sql) {
        return Rows.firstColumn(query(sql));
    }

    /** Returns the result of a {@link #query(String)} that must be a single integer. */
    public long queryLong(String sql) {
        return Rows.singleLong(sql, query(sql));
    }

    /** Runs statements in the same way as {@link #query(String)}, for example to insert test data. */
    public void execute(String sql) {
        query(sql);
    }
}
