package dev.ariadne.sim.postgres;

import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.NativeCode;
import dev.ariadne.sim.lockstep.ServerFolder;
import dev.ariadne.sim.lockstep.ServerProcess;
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

    private final Installation installation;
    private final ServerFolder folder = ServerFolder.create();
    private @Nullable ServerProcess postmaster;

    private Cluster(Installation installation) throws IOException {
        this.installation = installation;
    }

    /** Creates a cluster with {@code initdb}. */
    static Cluster initialize(Installation installation) throws IOException {
        Cluster cluster = new Cluster(installation);
        cluster.folder.run(
                environment(Bridge.START_EPOCH_MICROS),
                List.of(
                        installation.program("initdb"),
                        "--pgdata=" + DATA,
                        "--username=postgres",
                        "--auth=trust",
                        "--encoding=UTF8",
                        "--no-locale",
                        "--no-sync",
                        "--wal-segsize=1"));
        return cluster;
    }

    private static Map<String, String> environment(long epochMicros) throws IOException {
        Map<String, String> environment = new TreeMap<>();
        environment.put(
                "LD_PRELOAD", NativeCode.library(Cluster.class, "gate.c").toString());
        environment.put("ARIADNE_EPOCH_MICROS", Long.toString(epochMicros));
        environment.put("TZ", "UTC");
        return environment;
    }

    void deleteFilesOfDatabase(int oid) throws IOException {
        ServerFolder.deleteTree(folder.path().resolve(DATA + "/base/" + oid));
    }

    /** Copies this cluster, which must not be running. */
    Cluster copy() throws IOException {
        Cluster copy = new Cluster(installation);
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
