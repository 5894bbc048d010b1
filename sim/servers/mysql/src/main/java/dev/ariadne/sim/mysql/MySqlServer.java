package dev.ariadne.sim.mysql;

import dev.ariadne.sim.effects.DataStore;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.server.Console;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** The machine of a MySQL or MariaDB server. {@link MySql} and the containers add their own accounts and databases to it. */
@Internal
public final class MySqlServer {
    private static final String SETTINGS_FILE = "/etc/ariadne.cnf";
    private static final String STATEMENTS_FILE = "/etc/accounts.sql";

    /**
     * The parameters of a session.
     *
     * @param database empty for none
     * @param isLatin1 whether the client declares the character set latin1 instead of utf8mb4
     */
    public record Login(String user, String password, String database, boolean isLatin1) {}

    public final Machine machine;
    final Triggers triggers = new Triggers();

    private final Console console;
    private final List<String> lines;

    /** @param arguments options that override those of {@link #addOption} */
    public MySqlServer(Sim sim, String name, Product product, DiskImage data, String... arguments) {
        machine = sim.server(
                        name,
                        Linux.program(product.program.path().toString()),
                        Stream.concat(Stream.of("--defaults-file=" + SETTINGS_FILE), Stream.of(arguments))
                                .toArray(String[]::new))
                .readyOnLog("ready for connections");
        ServerHarness.of(sim).addDependency(machine);
        data.installOn(machine);

        console = new Console(sim, name + "-console");
        sim.world().trace().decode(machine.id(), MySql.PORT, () -> new StatementDecoder(triggers, sim.world()));
        lines = new ArrayList<>(product.settings());
        addOption("socket=/tmp/mysql.sock");
        addOption("skip_name_resolve=ON");
    }

    /** Declares that unknown statements have prepared the server's data, so that it may have triggers. */
    public void assumeTriggers() {
        triggers.assume();
    }

    /** Returns the tables that an account can read. Those outside the login's database have their database in their names. */
    public DataStore store(Login login) {
        return new MySqlStore(console, machine, login);
    }

    /** Adds a line to the server's section of {@code my.cnf}. */
    public void addOption(String line) {
        if (line.matches("init.file=.*")) {
            triggers.assume();
        }
        lines.add(line);
        machine.write(SETTINGS_FILE, "[mysqld]\n" + String.join("\n", lines) + "\n");
    }

    /** Makes the server create accounts with all privileges and without passwords when it starts. Each name is valid SQL. */
    public void createAccounts(String... names) {
        String accounts = String.join(", ", names);
        machine.write(
                STATEMENTS_FILE,
                "create user " + accounts + ";\ngrant all on *.* to " + accounts + " with grant option;\n");
        addOption("init_file=" + STATEMENTS_FILE);
    }

    /**
     * Sends requests in one session, and returns the rows of the last result.
     *
     * @param task describes the requests in a message
     * @throws IllegalStateException if a statement fails
     */
    public List<List<@Nullable String>> run(String task, Login login, List<byte[]> requests) {
        String host = machine.name();
        return console.call(task + " on " + host, () -> QueryClient.run(host, login, requests));
    }
}
