package dev.ariadne.scenarios.production;

import dev.ariadne.raft.host.Pem;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.replica.Backups;
import dev.ariadne.raft.replica.Replica;
import dev.ariadne.scenarios.machines.store.NodeServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.ResourceBundle;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * A small service on {@link Replica}, as a user would write it. It takes the store's commands {@code node} and {@code restore}, reads the store's
 * environment variables, and prints its log for {@link NodeServers}.
 */
public final class ReplicaServer {
    static final String CHUNK_KIB = "CHUNK_KIB";
    static final String COMMANDS = "COMMANDS";
    static final String SESSIONS = "ARIADNE_SESSIONS";
    static final String NO_HANDOVER = "ARIADNE_NO_HANDOVER";

    /** If this variable is set, the service also uses the builder's remaining options. */
    static final String ALL_OPTIONS = "ALL_OPTIONS";

    /** More than the load keeps pending, but few enough that a leak of requests makes the node unavailable. */
    private static final int PENDING_MAX = 100;

    private ReplicaServer() {}

    public static void main(String[] args) {
        try {
            if (args[0].equals("restore")) {
                restore(args);
            } else {
                serve();
            }
        } catch (IOException | CompletionException | IllegalArgumentException e) {
            System.out.println(e.getMessage());
            System.exit(1);
        }
    }

    /** @param args the command, the source, and the options for the members, the ID, the directory, the name and the last token, in that order */
    private static void restore(String[] args) throws IOException {
        Path backup = Path.of(args[1]);
        if (Files.isDirectory(backup)) {
            backup = Path.of(args[1] + ".backup");
            Backups.fromDirectory(new Registers(), Path.of(args[1]), backup);
        }
        Backups.restore(
                backup,
                Path.of(value(args[4])),
                Integer.parseInt(value(args[3])),
                List.of(value(args[2]).split(",")),
                value(args[5]),
                Long.parseLong(value(args[6])));
    }

    private static String value(String option) {
        return option.substring(option.indexOf('=') + 1);
    }

    private static void serve() throws IOException {
        Registers state = new Registers();
        long[] term = {0};
        int id = Integer.parseInt(setting("ARIADNE_ID"));
        Replica.Builder<Registers, Object> builder = Replica.builder(
                        state,
                        Path.of(setting("ARIADNE_DATA")),
                        id,
                        List.of(setting("ARIADNE_CLUSTER").split(",")))
                .listen(setting("ARIADNE_LISTEN"))
                .config(config())
                .slowLeaderHandover(!Boolean.parseBoolean(setting(NO_HANDOVER)))
                .maxSessions(Integer.parseInt(setting(SESSIONS)))
                .logger(new ConsoleLogger())
                .onLeaderChange(change -> {
                    if (change.term() < term[0]) {
                        throw new AssertionError("the listener got " + change + " after term " + term[0]);
                    }
                    term[0] = change.term();
                    if (change.isLeader()) {
                        System.out.println("term=" + change.term() + " became leader");
                    }
                })
                .onFailure((reason, bug) -> {
                    if (bug != null) {
                        throw new AssertionError(reason, bug);
                    }
                });
        if (System.getenv("ARIADNE_PEER_CERT") != null) {
            builder.wire(Wire.tls(Pem.context(
                    Path.of(Credentials.CERTIFICATE), Path.of(Credentials.KEY), Path.of(Credentials.AUTHORITY))));
        } else {
            builder.wire(Wire.PLAIN);
        }
        if (System.getenv(ALL_OPTIONS) != null) {
            builder.snapshotEvery(Long.parseLong(setting("ARIADNE_SNAPSHOT_ENTRIES")))
                    .timeout(Duration.ofSeconds(5))
                    .maxPending(PENDING_MAX)
                    .digest(Registers::digest)
                    .closeOnExit()
                    .exitOnStop();
        }
        Replica<Registers, Object> replica =
                (Boolean.parseBoolean(setting("ARIADNE_JOIN")) ? builder.join() : builder).start();
        ReplicaRoutes routes =
                new ReplicaRoutes(replica, state, ProductionSettings.Commands.valueOf(setting(COMMANDS)));
        ClientListener listener = new ClientListener(routes::handle);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> close(replica, listener)));
        System.out.println("node " + id + " serves clients at port " + NodeServers.CLIENT_PORT);
        replica.stopped().join();
    }

    /** Prints each message on one line. */
    private static final class ConsoleLogger implements System.Logger {
        @Override
        public String getName() {
            return "replica";
        }

        @Override
        public boolean isLoggable(Level level) {
            return true;
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {
            System.out.println(level + " " + message);
        }

        @Override
        public void log(Level level, @Nullable ResourceBundle bundle, String message, Object @Nullable ... parameters) {
            System.out.println(level + " " + message);
        }
    }

    private static String setting(String variable) {
        return Objects.requireNonNull(System.getenv(variable), variable);
    }

    private static RaftNodeConfig config() {
        RaftNodeConfig usual = RaftNodeConfig.DEFAULT;
        int entries = Integer.parseInt(setting("ARIADNE_SNAPSHOT_ENTRIES"));
        return new RaftNodeConfig(
                usual.tickNanos(),
                usual.electionTicks(),
                usual.heartbeatTicks(),
                usual.preVote(),
                usual.checkQuorum(),
                usual.readOption(),
                usual.leaseDriftTicks(),
                usual.forwardProposals(),
                usual.limits(),
                entries,
                usual.snapshotEveryBytes(),
                entries / 2,
                Integer.parseInt(setting(CHUNK_KIB)) << 10,
                usual.wal());
    }

    private static void close(Replica<?, ?> replica, ClientListener listener) {
        try (listener) {
            replica.close();
        } catch (IOException e) {
            System.out.println("stopping: " + e.getMessage());
        }
    }
}
