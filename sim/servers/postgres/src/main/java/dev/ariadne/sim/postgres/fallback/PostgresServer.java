package dev.ariadne.sim.postgres.fallback;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.host.ServerException;
import dev.ariadne.sim.linux.server.Fallback;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.RealServer;
import dev.ariadne.sim.lockstep.RelayedConnection;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.IntermittentFault;
import dev.ariadne.sim.postgres.common.History;
import dev.ariadne.sim.postgres.common.Initdb;
import dev.ariadne.sim.postgres.common.Installation;
import dev.ariadne.sim.postgres.common.Recipe;
import dev.ariadne.sim.postgres.common.Server;
import dev.ariadne.sim.postgres.common.SessionObserver;
import dev.ariadne.sim.postgres.common.Settings;
import dev.ariadne.sim.postgres.common.SqlDecoder;
import dev.ariadne.sim.postgres.common.SqlToken;
import dev.ariadne.sim.postgres.common.Statement;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The fallback for one machine: a server that runs outside the simulation, in lockstep with it. It works on its own copy of a prepared cluster. */
public final class PostgresServer implements RealServer, Server {
    /** The simulated duration of a restart. The real recovery happens at its beginning. */
    private static final long RECOVERY_MICROS = 20_000;

    /** Supplies the prepared cluster from which the server starts. */
    interface ImageSource {
        Cluster get() throws IOException;
    }

    private final Bridge<PostgresServer> bridge;
    private final ImageSource imageSource;
    private final Settings settings;
    private final Draws testSeeds;
    private final IntermittentFault lostCommitResponse;
    private final History history;

    /** The sessions of clients, by the process IDs of their backends. */
    private final Map<Integer, ClientSession> sessions = new HashMap<>();

    private final Set<String> knownRoles = new HashSet<>(Set.of("", "postgres", Settings.DATABASE));

    private @Nullable Cluster image;
    private @Nullable Cluster cluster;
    private @Nullable Backends backends;
    private @Nullable DirectSession testSession;
    private @Nullable DirectSession furtherSession;
    final Set<String> databasesOfClients = new HashSet<>();
    private long recoveredAtMicros;
    private boolean isClosed;

    private PostgresServer(Bridge<PostgresServer> bridge, Settings settings, ImageSource imageSource) {
        this.bridge = bridge;
        this.settings = settings;
        this.imageSource = imageSource;
        testSeeds = bridge.sim().draws("postgres.test", bridge.machine().id());
        lostCommitResponse = Server.newLostCommitResponse(bridge.sim().world(), bridge.machine());
        Trace trace = bridge.sim().world().trace();
        history = History.analyzedBy(trace, bridge.machine().id());
        trace.decode(bridge.machine().id(), Server.PORT, SqlDecoder::new);
    }

    public static PostgresServer add(
            Sim sim, String name, Installation installation, Initdb initdb, Recipe recipe, Settings settings)
            throws IOException {
        Fallback.notChecked(sim, "PostgreSQL on " + name);
        if (initdb.equals(Initdb.USUAL)) {
            Images.empty(installation, initdb); // reports a missing program at once
        }
        ImageSource source = () -> {
            Cluster image = Images.of(installation, initdb, recipe, settings);
            Images.declareInputs(sim, recipe);
            return image;
        };
        return add(sim, name, settings, source).server();
    }

    /** Adds a machine whose server starts from a copy of a prepared cluster. */
    static Bridge<PostgresServer> add(Sim sim, String name, Settings settings, ImageSource imageSource) {
        Bridge<PostgresServer> added = new Bridge<>(
                sim, name, "postgres", Server.PORT, bridge -> new PostgresServer(bridge, settings, imageSource));
        ServerHarness.of(sim).beforeServersStart(added.server()::prepare);
        return added;
    }

    /** Throws if the fallback cannot run an installation on this computer. */
    public static void checkAvailable(Installation installation) throws IOException {
        Images.empty(installation, Initdb.USUAL);
    }

    /** Prepares the schema once the settings are final. A migration runs a simulation of its own, so this must not run on a simulated thread. */
    private void prepare() {
        if (image == null) {
            image = ServerHarness.of(bridge.sim()).onDriver(() -> {
                try {
                    return imageSource.get();
                } catch (IOException e) {
                    throw ServerHarness.of(bridge.sim()).fail(String.valueOf(e.getMessage()));
                }
            });
        }
    }

    @Override
    public void start() throws IOException {
        if (bridge.sim().supervisor().process(bridge.machine().id()).disk().wipes() > 0) {
            throw new ServerException(
                    FailureType.NOT_SIMULATED,
                    "The fault WIPE hit " + name()
                            + ", whose data is not on the simulated disk. Aim it at other machines with Faults.on.");
        }
        boolean isFirstStart = cluster == null;
        String database = settings.database;
        if (cluster == null) {
            cluster = (image == null ? imageSource.get() : image).copy();
            backends = new Backends(
                    name(),
                    cluster,
                    () -> new ServerClock(bridge.monotonicMicros(), bridge.epochMicros()),
                    bridge.sim().draws("postgres", bridge.machine().id()));
        }
        cluster.start(name(), settings, bridge.epochMicros());
        recoveredAtMicros = isFirstStart ? 0 : bridge.monotonicMicros() + RECOVERY_MICROS;
        if (isFirstStart && !database.equals(Settings.DATABASE)) {
            DirectSession session = new DirectSession(name(), backends(), "template1");
            if (database.equals("postgres")) { // DROP DATABASE would wait for the background processes
                session.query("delete from pg_database where datname = 'postgres'");
            }
            session.query("alter database " + Settings.DATABASE + " rename to " + SqlToken.quoted(database));
            session.close();
        }
    }

    @Override
    public void kill() throws IOException {
        sessions.clear();
        backends().kill();
    }

    @Override
    public void stop() throws IOException {
        backends().stop();
    }

    @Override
    public boolean isRecovering(long monotonicMicros) {
        return monotonicMicros < recoveredAtMicros;
    }

    @Override
    public Session accept(RelayedConnection client) {
        return new ClientSession(this, client);
    }

    @Override
    public long deadline() {
        return backends().deadline();
    }

    @Override
    public void runTimers() throws IOException {
        backends().runTimers();
    }

    @Override
    public void close() throws IOException {
        isClosed = true;
        if (cluster != null) {
            try (Cluster files = cluster) {
                if (files.hasStarted()) {
                    kill();
                }
            }
        }
    }

    /** Shuts the server down, and returns a copy of its cluster. */
    Cluster stopAndCopy() throws IOException {
        stop();
        return Objects.requireNonNull(cluster).copy();
    }

    @Override
    public Machine machine() {
        return bridge.machine();
    }

    @Override
    public boolean hasStarted() {
        return bridge.hasStarted();
    }

    @Override
    public List<List<@Nullable String>> query(String sql) {
        if (isClosed) {
            throw new IllegalStateException(name() + " no longer exists, because its run has ended.");
        }
        prepare();
        return bridge.call(self -> testSession().query(sql));
    }

    @Override
    public List<List<@Nullable String>> queryIn(String database, String sql) {
        return bridge.call(self -> {
            if (furtherSession == null || !furtherSession.isOpen()) {
                furtherSession = openForTest(database);
            }
            return furtherSession.query(sql);
        });
    }

    @Override
    public void release(String database) {
        DirectSession further = furtherSession;
        furtherSession = null;
        if (further != null && further.isOpen()) {
            bridge.call(self -> {
                further.close();
                return further;
            });
        }
    }

    @Override
    public boolean hasHadClientIn(String database) {
        return databasesOfClients.contains(database);
    }

    private DirectSession openForTest(String database) throws IOException {
        return new DirectSession(
                name(), backends(), database, owner -> backends().openForTest(owner, testSeeds.nextLong()));
    }

    private DirectSession testSession() throws IOException {
        if (testSession == null || !testSession.isOpen()) {
            testSession = openForTest(settings.database);
        }
        return testSession;
    }

    // For the sessions of clients.

    String name() {
        return "PostgreSQL on " + bridge.machine().name();
    }

    boolean isRecovering() {
        return isRecovering(bridge.monotonicMicros());
    }

    Backends backends() {
        return Objects.requireNonNull(backends);
    }

    SessionObserver newObserver(RelayedConnection client) {
        return new SessionObserver(client, bridge.sim().world()::now, history, lostCommitResponse);
    }

    @Override
    public IntermittentFault lostCommitResponse() {
        return lostCommitResponse;
    }

    /** Closes the test's session if it would make a client's statement fail. */
    void beforeClientStatement(String sql) throws IOException {
        if (testSession != null
                && testSession.isOpen()
                && !testSession.isInTransaction()
                && Statement.needsUnusedDatabase(sql)) {
            testSession.close();
        }
    }

    Backend open(ClientSession session) throws IOException {
        try {
            // The test's session occupies the slot that gate.c adds, so that clients have exactly max_connections.
            testSession();
        } catch (IllegalStateException e) {
            testSession = null; // a client has renamed the database, or has disabled connections to it
        }
        Backend backend = backends().open(session);
        sessions.put(backend.pid, session);
        return backend;
    }

    void forget(Backend backend) {
        sessions.remove(backend.pid);
    }

    void cancel(int pid, byte[] key) {
        ClientSession session = sessions.get(pid);
        if (session != null) {
            session.cancel(key);
        }
    }

    /** Lets a service connect with the user name of its usual configuration. A role that the schema has created keeps its privileges. A container has only the roles of its image. */
    void createRoleIfMissing(String user) throws IOException {
        if (!Objects.requireNonNull(cluster).initdb.equals(Initdb.USUAL) || !knownRoles.add(user)) {
            return;
        }
        DirectSession session = null;
        try {
            session = new DirectSession(name(), backends(), settings.database);
            session.query("create role " + SqlToken.quoted(user) + " superuser login");
        } catch (IllegalStateException e) {
            // Either the role exists, or PostgreSQL now tells the client that it does not.
            if (session == null) {
                knownRoles.remove(user);
            }
        }
        if (session != null) {
            session.close();
        }
    }
}
