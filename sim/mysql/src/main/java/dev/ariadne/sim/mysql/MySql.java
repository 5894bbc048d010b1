package dev.ariadne.sim.mysql;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.Rows;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A machine that runs the unmodified MySQL server. Its threads, clocks, sockets and files are simulated, so all faults apply to it.
 *
 * <pre>{@code
 * MySql db = MySql.on(sim, "db", MySql.script("schema.sql"));
 * sim.clients(3, client -> client.retry(() -> pay(db.url(), client.id())));
 * sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION));
 * assertThat(db.queryLong("select count(*) from payment")).isEqualTo(3);
 * }</pre>
 */
public final class MySql {
    public static final int PORT = 3306;

    private static final String PROGRAM = "mysqld";
    private static final String SETTINGS_FILE = "/etc/my.cnf";
    private static final String ACCOUNTS_FILE = "/etc/accounts.sql";
    /** The account of the test's own queries, which keep working if the test changes the accounts "root" and "app". */
    private static final String TEST_USER = "ariadne";

    /** These settings only reduce the size of the files and the work of each start. */
    private static final List<String> SMALL = List.of(
            "innodb_redo_log_capacity=8M",
            "innodb_buffer_pool_size=32M",
            "innodb_log_buffer_size=2M",
            "innodb_use_native_aio=OFF",
            "innodb_read_io_threads=1",
            "innodb_write_io_threads=1",
            "innodb_buffer_pool_load_at_startup=OFF",
            "innodb_spin_wait_delay=0",
            "innodb_sync_spin_loops=0",
            "performance_schema=OFF",
            "loose_mysqlx=OFF");

    private final Machine machine;
    private final Console console;
    private final List<String> settings = new ArrayList<>(SMALL);

    private MySql(Sim sim, String name, DiskImage data) {
        machine = sim.server(name, Linux.program(PROGRAM), "--defaults-file=" + SETTINGS_FILE)
                .readyOnLog("ready for connections");
        data.installOn(machine);
        console = new Console(sim, name + "-console");
        sim.world().trace().decode(machine.id(), PORT, StatementDecoder::new);
        setting("datadir", Images.DIRECTORY);
        setting("socket", "/tmp/mysql.sock");
        setting("skip_name_resolve", "ON");
        setting("tls_version", ""); // lets the report show the statements
    }

    /**
     * Adds a server with the database "app", and the accounts "app" and "root" without passwords. It starts when simulated time next passes.
     *
     * @param name the machine's host name
     * @param scripts SQL that creates the contents of the database. Equal scripts run only once in a JVM, and each run starts from a copy of
     *     the result.
     */
    public static MySql on(Sim sim, String name, String... scripts) {
        return sim.onDriver(() -> new MySql(sim, name, image(sim, List.of(scripts))));
    }

    /** Reads a script from the class path, for {@link #on} or {@link #execute}. */
    public static String script(String path) {
        return Texts.resource(path);
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run MySQL in a simulation. */
    public static Optional<String> whyUnavailable() {
        return Linux.whyUnavailable(PROGRAM);
    }

    private static DiskImage image(Sim user, List<String> scripts) {
        return Images.of(user, List.of(Linux.path(PROGRAM), scripts), sim -> {
                    MySql server = new MySql(sim, "db", scripts.isEmpty() ? initialized(sim) : image(sim, List.of()));
                    Images.inThePast(server.machine, scripts.isEmpty() ? 2 : 1);
                    if (scripts.isEmpty()) {
                        server.createAccounts();
                    }
                    scripts.forEach(server::execute);
                    sim.awaitReady();
                    return List.of(server.machine);
                })
                .get(0);
    }

    private static DiskImage initialized(Sim sim) {
        Stream<String> own = Stream.of("no-defaults", "initialize-insecure", "datadir=" + Images.DIRECTORY);
        return Images.initialized(
                sim,
                PROGRAM,
                Stream.concat(own, SMALL.stream()).map(option -> "--" + option).toArray(String[]::new));
    }

    private void createAccounts() {
        String accounts = "root, app, " + TEST_USER;
        machine.write(
                ACCOUNTS_FILE,
                "create database app;\ncreate user " + accounts + ";\ngrant all on *.* to " + accounts
                        + " with grant option;\n");
        setting("init_file", ACCOUNTS_FILE);
    }

    /**
     * Sets an option of {@code my.cnf}, such as {@code innodb_flush_log_at_trx_commit}. It takes effect at the server's next start, and does not
     * apply while the scripts run.
     */
    public MySql setting(String name, Object value) {
        if (!name.matches("[A-Za-z][\\w.-]*") || value.toString().contains("\n")) {
            throw new IllegalArgumentException("'" + name + "=" + Texts.clip(value.toString(), 80)
                    + "' is not an option of MySQL. Pass a name without dashes in front, and a value on one line.");
        }
        settings.add(name + "=" + value);
        machine.write(SETTINGS_FILE, "[mysqld]\n" + String.join("\n", settings) + "\n");
        return this;
    }

    /** Returns the JDBC URL, such as {@code jdbc:mysql://db/app}. */
    public String url() {
        return "jdbc:mysql://" + machine.name() + "/app";
    }

    /** Returns the machine, for example to restart it or to aim faults at it. */
    public Machine machine() {
        return machine;
    }

    /**
     * Runs statements in the database "app" with all privileges. Returns the rows of the last result as text, with null for NULL. A client on
     * another machine runs the statements, so simulated time passes, and only the test method can call this.
     *
     * @throws IllegalStateException if a statement fails
     */
    public List<List<@Nullable String>> query(String sql) {
        String host = machine.name();
        return console.call(
                "\"" + Texts.clip(sql, 200) + "\" on " + host, () -> QueryClient.query(host, TEST_USER, "app", sql));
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
