package dev.ariadne.sim.postgres.fallback;

import static java.nio.file.StandardOpenOption.APPEND;

import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.PreloadedLibraries;
import dev.ariadne.sim.lockstep.ServerFolder;
import dev.ariadne.sim.lockstep.ServerProcess;
import dev.ariadne.sim.postgres.common.Initdb;
import dev.ariadne.sim.postgres.common.Installation;
import dev.ariadne.sim.postgres.common.Settings;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A data directory in a private folder, and the postmaster that serves it on a Unix socket. */
final class Cluster implements Closeable {
    private static final String DATA = "data";
    private static final String SOCKET = ".s.PGSQL.5432";

    /** {@code gate.c} creates this file. */
    private static final String READY = "ready";

    private static final int FAST_SHUTDOWN_SIGNAL = 2;

    /** The OIDs of template1, template0 and postgres. */
    private static final List<Integer> BUILT_IN_DATABASES = List.of(1, 4, 5);

    final Initdb initdb;
    private final Installation installation;

    /** The folder that holds the original files of the built-in databases. */
    private final Path originals;

    private final ServerFolder folder = ServerFolder.create();
    private @Nullable ServerProcess postmaster;

    private Cluster(Installation installation, Initdb initdb, @Nullable Path originals) throws IOException {
        this.initdb = initdb;
        this.installation = installation;
        this.originals = originals == null ? folder.path() : originals;
    }

    /** Creates a cluster with {@code initdb}. */
    static Cluster initialize(Installation installation, Initdb initdb) throws IOException {
        Cluster cluster = new Cluster(installation, initdb, null);
        List<String> command = new ArrayList<>(List.of(installation.program("initdb")));
        command.addAll(initdb.argumentsFor(DATA));
        cluster.folder.run(cluster.environment(Bridge.START_EPOCH_MICROS), command);
        Files.writeString(cluster.folder.path().resolve(DATA + "/pg_hba.conf"), initdb.hostRules(), APPEND);
        return cluster;
    }

    private Map<String, String> environment(long epochMicros) throws IOException {
        Map<String, String> environment = new TreeMap<>(initdb.environment());
        environment.put(
                "LD_PRELOAD",
                PreloadedLibraries.library(Cluster.class, "gate.c").toString());
        environment.put("ARIADNE_EPOCH_MICROS", Long.toString(epochMicros));
        environment.putIfAbsent("TZ", "UTC");
        return environment;
    }

    /** Moves the built-in databases out of the data directory, because each has 300 files that every run would have to copy. */
    void setBuiltInDatabasesAside() throws IOException {
        for (int oid : BUILT_IN_DATABASES) {
            Files.move(folder.path().resolve(databaseFolder(oid)), originals.resolve("database-" + oid));
        }
    }

    /** Restores a built-in database unless it is present. {@code gate.c} requests this before a backend uses the files. */
    void requireBuiltInDatabase(int oid) throws IOException {
        if (!Files.exists(folder.path().resolve(databaseFolder(oid)))) {
            folder.copy(originals.resolve("database-" + oid), databaseFolder(oid));
        }
    }

    private static String databaseFolder(int oid) {
        return DATA + "/base/" + oid;
    }

    /** Copies this cluster, which must not be running. */
    Cluster copy() throws IOException {
        Cluster copy = new Cluster(installation, initdb, originals);
        copy.folder.copy(folder.path().resolve(DATA), DATA);
        return copy;
    }

    /**
     * Starts the postmaster, and waits until it has recovered from any crash.
     *
     * @param name names the server in messages
     */
    void start(String name, Settings settings, long epochMicros) throws IOException {
        for (String leftOver : List.of(READY, SOCKET, SOCKET + ".lock", DATA + "/postmaster.pid")) {
            Files.deleteIfExists(folder.path().resolve(leftOver));
        }
        List<String> command = new ArrayList<>(List.of(installation.program("postgres"), "-D", DATA));
        command.addAll(settings.options(installation));
        postmaster = folder.start(name, environment(epochMicros), command);
        postmaster.awaitStart(() -> Files.exists(folder.path().resolve(READY)));
    }

    boolean hasStarted() {
        return postmaster != null;
    }

    Path socket() {
        return folder.path().resolve(SOCKET);
    }

    /** Returns the postmaster that was started last. */
    ServerProcess postmaster() {
        return Objects.requireNonNull(postmaster);
    }

    /** Shuts down with a checkpoint. All backends must have exited. */
    void stop() throws IOException {
        postmaster().signal(FAST_SHUTDOWN_SIGNAL);
        postmaster().awaitSuccess();
    }

    /** Kills all processes, so that the next start recovers from the write-ahead log. */
    void kill() throws IOException {
        postmaster().close();
    }

    @Override
    public void close() throws IOException {
        folder.close();
    }
}
