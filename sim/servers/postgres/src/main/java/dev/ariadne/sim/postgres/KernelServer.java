package dev.ariadne.sim.postgres;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.linux.net.Tap;
import dev.ariadne.sim.linux.process.Kernel;
import dev.ariadne.sim.linux.server.Images;
import dev.ariadne.sim.linux.server.LinuxServer;
import dev.ariadne.sim.machine.DiskImage;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.IntermittentFault;
import dev.ariadne.sim.postgres.common.History;
import dev.ariadne.sim.postgres.common.Initdb;
import dev.ariadne.sim.postgres.common.Installation;
import dev.ariadne.sim.postgres.common.Message;
import dev.ariadne.sim.postgres.common.MessageStream;
import dev.ariadne.sim.postgres.common.Recipe;
import dev.ariadne.sim.postgres.common.Server;
import dev.ariadne.sim.postgres.common.SessionObserver;
import dev.ariadne.sim.postgres.common.Settings;
import dev.ariadne.sim.postgres.common.SqlDecoder;
import dev.ariadne.sim.postgres.common.SqlToken;
import dev.ariadne.sim.postgres.common.Statement;
import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A server that runs with all of its processes on a machine, and has its data on the simulated disk. */
final class KernelServer implements Server, LinuxServer.Product {
    private static final String SETTINGS_FILE = "/etc/postgresql.conf";
    private static final String RULES_FILE = "/etc/pg_hba.conf";

    /** A new session costs more than its queries, but the sessions that stay open must leave some of the ten WAL senders to clients. */
    private static final int FURTHER_SESSIONS_MAX = 4;

    private static final String SIGINT = "2";
    private static final Pattern READY = Pattern.compile("ready to accept (read.only )?connections");

    private final Sim sim;
    private final Initdb initdb;
    private final Settings settings;
    private final LinuxServer server;
    private final boolean isStandby;
    private final History history;
    private final IntermittentFault lostCommitResponse;
    private final Set<String> knownRoles = new HashSet<>(Set.of("", "postgres", Settings.DATABASE));

    /** Supplies the data directory; null once that is installed. */
    private @Nullable Supplier<DiskImage> data;

    /** The lines of the configuration that only this server of a pair has. */
    String ownSettings = "";

    private @Nullable TestSession session;
    private final Map<String, TestSession> furtherSessions = new TreeMap<>();
    private final Set<String> databasesOfClients = new HashSet<>();

    /** @param primary the server that this one is the standby of, if any */
    KernelServer(
            Sim sim,
            String name,
            Installation installation,
            Initdb initdb,
            Settings settings,
            Supplier<DiskImage> data,
            @Nullable KernelServer primary) {
        this.sim = sim;
        this.initdb = initdb;
        this.settings = settings;
        this.data = data;
        isStandby = primary != null;
        var program = new LinuxServer.Program(
                "PostgreSQL",
                "postgres",
                initdb.program(installation.program("postgres"))
                        .withProperty(Linux.STOP_SIGNAL_PROPERTY, SIGINT), // a fast shutdown
                List.of("-D", Images.DIRECTORY, "--config-file=" + SETTINGS_FILE),
                READY);
        server = new LinuxServer(sim, name, program, this);
        Machine machine = server.machine();
        history = primary == null ? History.analyzedBy(sim.world().trace(), machine.id()) : primary.history;
        lostCommitResponse =
                primary == null ? Server.newLostCommitResponse(sim.world(), machine) : primary.lostCommitResponse;
        sim.world().trace().decode(machine.id(), Postgres.PORT, SqlDecoder::new);
        ServerHarness.of(sim).beforeServersStart(this::installData);
        if (primary != null) {
            ServerHarness.of(sim).beforeServersStart(() -> machine.write(Images.DIRECTORY + "/standby.signal", ""));
            ownSettings = "primary_conninfo = 'host=" + primary.machine().name()
                    + " user=postgres connect_timeout=2'\nwal_retrieve_retry_interval = 500ms\n";
        }
    }

    /** Adds a primary, and a standby for each further host name. */
    static List<KernelServer> add(
            Sim sim, List<String> hosts, Installation installation, Initdb initdb, Recipe recipe, Settings settings) {
        Supplier<DiskImage> data = () -> new DataDirectories(installation, initdb).of(sim, recipe, settings);
        List<KernelServer> all = new ArrayList<>();
        for (String host : hosts) {
            all.add(new KernelServer(
                    sim, host, installation, initdb, settings, data, all.isEmpty() ? null : all.get(0)));
        }
        return all;
    }

    /** Installs the data once the settings are final. Its preparation runs simulations of its own, so this must not run on a simulated thread. */
    private void installData() {
        Supplier<DiskImage> source = data;
        if (source != null) {
            ServerHarness.of(sim).onDriver(() -> {
                source.get().installOn(machine());
                initdb.installLocales(machine());
                return source;
            });
            data = null;
        }
    }

    @Override
    public int port() {
        return Postgres.PORT;
    }

    @Override
    public boolean isStandby() {
        return isStandby;
    }

    @Override
    public Machine machine() {
        return server.machine();
    }

    @Override
    public boolean hasStarted() {
        return server.hasStarted();
    }

    @Override
    public IntermittentFault lostCommitResponse() {
        return lostCommitResponse;
    }

    @Override
    public void boots(Kernel kernel) {
        if (sim.supervisor().process(machine().id()).disk().wipes() > 0) {
            String message = "The fault WIPE hit " + server.name()
                    + ", which cannot start without its data directory. Aim it at other machines with Faults.on.";
            ServerHarness.of(sim).violated(FailureType.NOT_SIMULATED, message, new AssertionError(message));
        }
    }

    @Override
    public void writeFiles() {
        machine()
                .write(
                        SETTINGS_FILE,
                        "include '" + Images.DIRECTORY + "/postgresql.conf'\nhba_file = '" + RULES_FILE + "'\n"
                                + ownSettings + settings.text());
        machine()
                .write(
                        RULES_FILE,
                        "host all all 127.0.0.1/32 trust\nhost all all ::1/128 trust\n" + initdb.hostRules()
                                + "\nhost replication all all trust\n");
    }

    // The test's own statements.

    @Override
    public List<List<@Nullable String>> query(String sql) {
        installData();
        return SimThread.simulate(() -> {
            closeFurtherSessionsBefore(sql);
            if (session == null || !session.connection.isUsable()) {
                session = open(settings.database);
            }
            List<List<@Nullable String>> rows = session.query(sql);
            if (settings.mayLoseCommits() && session.mayHaveCommitted()) {
                session.query("checkpoint"); // the test's data is durable, like a file that the test writes
                Services.syncAll(machine());
            }
            return rows;
        });
    }

    @Override
    public List<List<@Nullable String>> queryIn(String database, String sql) {
        return SimThread.simulate(() -> {
            TestSession further = furtherSessions.get(database);
            if (further == null || !further.connection.isUsable()) {
                further = open(database);
                furtherSessions.put(database, further);
            }
            return further.query(sql);
        });
    }

    @Override
    public void release(String database) {
        TestSession further = furtherSessions.get(database);
        if (further != null && (!further.isWalSender || furtherSessions.size() > FURTHER_SESSIONS_MAX)) {
            furtherSessions.remove(database);
            SimThread.simulate(further.connection::close);
        }
    }

    private void closeFurtherSessionsBefore(String sql) {
        if (!furtherSessions.isEmpty() && Statement.needsUnusedDatabase(sql)) {
            furtherSessions.values().forEach(further -> further.connection.hangUp());
            furtherSessions.clear();
        }
    }

    @Override
    public boolean hasHadClientIn(String database) {
        return databasesOfClients.contains(database);
    }

    /** Runs statements one after another in a session of their own. */
    void execute(String database, List<String> scripts) {
        installData();
        TestSession own = open(database);
        try {
            scripts.forEach(own::query);
        } finally {
            own.connection.close();
        }
    }

    private TestSession open(String database) {
        return new TestSession(server, initdb.superuser(), database);
    }

    // The sessions of clients.

    @Override
    public Tap tap(ClientConnection client) {
        SessionObserver observer = new SessionObserver(client, sim.world()::now, history, lostCommitResponse);
        MessageStream requests = new MessageStream(true);
        return new Tap() {
            @Override
            public void received(byte[] bytes) {
                requests.add(bytes, bytes.length);
                for (Message message; (message = requests.next()) != null; ) {
                    beforeRequest(message, observer.conversation.request(message));
                }
            }

            @Override
            public boolean sends(byte[] bytes) {
                return observer.respond(bytes);
            }

            @Override
            public void waits() {
                if (observer.conversation.current() != null) {
                    observer.waits("");
                }
            }
        };
    }

    private void beforeRequest(Message message, @Nullable String sql) {
        if (sql != null) {
            closeFurtherSessionsBefore(sql);
        }
        if (message.type == Message.STARTUP) {
            databasesOfClients.add(message.database());
            createRoleIfMissing(message.user());
        } else if (sql != null && session != null && !session.isInTransaction() && Statement.needsUnusedDatabase(sql)) {
            session.connection.hangUp(); // the statement waits for a few seconds until other sessions have ended
        }
    }

    /** Lets a service connect with the user name of its usual configuration. A container has only the roles of its image. */
    private void createRoleIfMissing(String user) {
        if (initdb.equals(Initdb.USUAL) && !knownRoles.contains(user) && server.isServing()) {
            String creation = "do $role$ begin create role " + SqlToken.quoted(user)
                    + " superuser login; exception when duplicate_object then end $role$";
            try {
                execute(
                        settings.database,
                        List.of("set synchronous_commit = local; set default_transaction_read_only = off", creation));
                knownRoles.add(user);
            } catch (IllegalStateException e) {
                // A standby cannot create the role, for example. PostgreSQL then rejects the client.
            }
        }
    }
}
