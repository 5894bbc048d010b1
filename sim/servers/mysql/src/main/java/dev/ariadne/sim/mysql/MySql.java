package dev.ariadne.sim.mysql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.Rows;
import dev.ariadne.sim.linux.server.Texts;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A machine that runs the unmodified MySQL server. Its threads, clocks, sockets and files are simulated, so all faults apply to it.
 *
 * <pre>{@code
 * MySql db = MySql.on(sim, "db", Schema.resources("schema.sql"));
 * sim.clients(3, client -> client.retry(() -> pay(db.url(), client.id())));
 * sim.run(Faults.of(CRASH, POWER_LOSS, PARTITION));
 * assertThat(db.queryLong("select count(*) from payment")).isEqualTo(3);
 * }</pre>
 */
public final class MySql {
    public static final int PORT = 3306;

    /** The account of the test's own queries, which keep working if the test changes the accounts "root" and "app". */
    private static final String TEST_USER = "ariadne";

    private final MySqlServer server;

    private MySql(Sim sim, String name, DiskImage data) {
        server = new MySqlServer(sim, name, Product.MYSQL, data);
        setting("tls_version", ""); // lets the report show the statements
        ServerHarness.of(sim).addStore(List.of(name), server.store(new MySqlServer.Login(TEST_USER, "", "app", false)));
    }

    /**
     * Adds a server with the empty database "app", and the accounts "app" and "root" without passwords. It starts when simulated time next passes.
     *
     * @param name the machine's host name
     */
    public static MySql on(Sim sim, String name) {
        return on(sim, name, Schema.sql());
    }

    /** Adds a server whose database "app" has the given contents. */
    public static MySql on(Sim sim, String name, Schema schema) {
        return ServerHarness.of(sim).onDriver(() -> {
            MySql db = new MySql(sim, name, image(sim, schema));
            schema.scripts.forEach(db.server.triggers::observe);
            if (!schema.migrations.isEmpty()) {
                db.server.assumeTriggers();
            }
            return db;
        });
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run MySQL in a simulation. */
    public static Optional<String> whyUnavailable() {
        return Product.MYSQL.program.whyUnavailable();
    }

    private static DiskImage image(Sim user, Schema schema) {
        boolean isEmpty = schema.scripts.isEmpty() && schema.migrations.isEmpty();
        List<Object> key = List.of(MySql.class, Product.MYSQL.program.path(), schema.scripts, schema.migrations);
        return Images.of(user, key, sim -> {
                    MySql db = new MySql(
                            sim, "db", isEmpty ? Product.MYSQL.initialized(sim, List.of()) : image(sim, Schema.sql()));
                    Images.inThePast(db.machine(), isEmpty ? 2 : 1);
                    if (isEmpty) {
                        db.server.createAccounts("root", "app", TEST_USER);
                        db.query("", "create database app");
                    }
                    schema.scripts.forEach(db::execute);
                    schema.migrations.forEach(program -> program.run(sim));
                    return List.of(db.machine());
                })
                .get(0);
    }

    /**
     * Sets an option of {@code my.cnf}, such as {@code innodb_flush_log_at_trx_commit}. It takes effect at the server's next start, and does not
     * apply while the schema is prepared.
     */
    public MySql setting(String name, Object value) {
        if (!name.matches("[A-Za-z][\\w.-]*") || value.toString().contains("\n")) {
            throw new IllegalArgumentException("'" + name + "=" + Texts.clip(value.toString(), 80)
                    + "' is not an option of MySQL. Pass a name without dashes in front, and a value on one line.");
        }
        server.addOption(name + "=" + value);
        return this;
    }

    /** Returns the JDBC URL, such as {@code jdbc:mysql://db/app}. */
    public String url() {
        return "jdbc:mysql://" + machine().name() + "/app";
    }

    /** Returns the machine, for example to restart it or to aim faults at it. */
    public Machine machine() {
        return server.machine;
    }

    /**
     * Runs statements in the database "app" with all privileges. Returns the rows of the last result as text, with null for NULL. A client on
     * another machine runs the statements, so simulated time passes, and only the test method can call this.
     *
     * @throws IllegalStateException if a statement fails
     */
    public List<List<@Nullable String>> query(String sql) {
        return query("app", sql);
    }

    private List<List<@Nullable String>> query(String database, String sql) {
        return server.run(
                "\"" + Texts.clip(sql, 200) + "\"",
                new MySqlServer.Login(TEST_USER, "", database, false),
                List.of(sql.getBytes(UTF_8)));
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
