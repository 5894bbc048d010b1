package dev.ariadne.sim.postgres;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.ClientConnection;
import dev.ariadne.sim.lockstep.RealServer;
import dev.ariadne.sim.lockstep.ServerException;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The PostgreSQL server of one machine in one run. It works on its own copy of a prepared cluster. */
final class PostgresServer implements RealServer {
    static final int PORT = 5432;
    static final String DATABASE = "app";

    private final Bridge<PostgresServer> bridge;
    private final Cluster image;
    private final Settings settings = new Settings();
    private final LostCommitResponse lostCommitResponse;
    private final History history;

    /** The sessions of clients, by the process IDs of their backends. */
    private final Map<Integer, ClientSession> sessions = new HashMap<>();

    private final Set<String> knownRoles = new HashSet<>(Set.of("", "postgres", DATABASE));

    /** The name that the database {@link #DATABASE} gets when the server first starts. */
    String database = DATABASE;

    private @Nullable Cluster cluster;
    private @Nullable Backends backends;
    private @Nullable DirectSession testSession;
    private boolean isClosed;

    private PostgresServer(Bridge<PostgresServer> bridge, Cluster image) {
        this.bridge = bridge;
        this.image = image;
        lostCommitResponse = new LostCommitResponse(bridge.sim().world(), bridge.machine());
        Trace trace = bridge.sim().world().trace();
        history = new History(trace.keepsActivities());
        trace.decode(bridge.machine().id(), PORT, SqlDecoder::new);
        trace.attach(new LostUpdates(history));
        trace.attach(new LostCommits(history, bridge.machine().id()));
        trace.attach(new DualWrites(history, bridge.machine().id()));
    }

    /** Adds a machine whose server starts from a copy of the given cluster. */
    static Bridge<PostgresServer> add(Sim sim, String name, Cluster image) {
        return new Bridge<>(sim, name, "postgres", PORT, bridge -> new PostgresServer(bridge, image));
    }

    @Override
    public void start() throws IOException {
        if (bridge.sim().supervisor().process(bridge.machine().id()).disk().wipes() > 0) {
            throw new ServerException(
                    ServerException.Reason.NOT_SIMULATED,
                    "The fault WIPE hit " + name()
                            + ", whose data is not on the simulated disk. Aim it at other machines with Faults.on.");
        }
        boolean isFirstStart = cluster == null;
        if (cluster == null) {
            cluster = image.copy();
            backends = new Backends(
                    name(),
                    cluster,
                    () -> new ServerClock(bridge.monotonicMicros(), bridge.epochMicros()),
                    bridge.sim().draws("postgres", bridge.machine().id()));
        }
        cluster.start(name(), settings, bridge.epochMicros());
        if (isFirstStart && !database.equals(DATABASE)) {
            DirectSession session = new DirectSession(name(), backends(), "template1");
            session.query("alter database " + DATABASE + " rename to " + quoted(database));
            session.close();
        }
    }

    private static String quoted(String identifier) {
        return "\"" + identifier.replace("\"", "\"\"") + "\"";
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
    public Session accept(ClientConnection client) {
        ClientConnection.KeepAlive keepAlive = settings.keepAlive();
        if (keepAlive != null) {
            client.keepAlive(keepAlive);
        }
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

    /** Runs the test's own statements. */
    List<List<@Nullable String>> query(String sql) throws IOException {
        if (testSession == null || !testSession.isOpen()) {
            testSession = new DirectSession(name(), backends(), database);
        }
        return testSession.query(sql);
    }

    boolean isClosed() {
        return isClosed;
    }

    Settings settings() {
        return settings;
    }

    // For the sessions of clients.

    String name() {
        return "PostgreSQL on " + bridge.machine().name();
    }

    long worldNanos() {
        return bridge.sim().world().now();
    }

    Backends backends() {
        return Objects.requireNonNull(backends);
    }

    History history() {
        return history;
    }

    LostCommitResponse lostCommitResponse() {
        return lostCommitResponse;
    }

    Backend open(ClientSession session) throws IOException {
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

    /** Lets a service connect with the user name of its usual configuration. A role that the schema has created keeps its privileges. */
    void createRoleIfMissing(String user) throws IOException {
        if (!knownRoles.add(user)) {
            return;
        }
        DirectSession session = null;
        try {
            session = new DirectSession(name(), backends(), database);
            session.query("create role " + quoted(user) + " superuser login");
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
