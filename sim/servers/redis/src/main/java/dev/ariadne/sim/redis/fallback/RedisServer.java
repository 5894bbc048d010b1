package dev.ariadne.sim.redis.fallback;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.lockstep.RealServer;
import dev.ariadne.sim.lockstep.RelayedConnection;
import dev.ariadne.sim.lockstep.ServerFolder;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.Conversation;
import dev.ariadne.sim.redis.common.Display;
import dev.ariadne.sim.redis.common.ExpiredLocks;
import dev.ariadne.sim.redis.common.Leases;
import dev.ariadne.sim.redis.common.Reply;
import dev.ariadne.sim.redis.common.RespBuffer;
import dev.ariadne.sim.redis.common.RespDecoder;
import dev.ariadne.sim.redis.common.Server;
import dev.ariadne.sim.redis.common.ServerProgram;
import dev.ariadne.sim.redis.common.Settings;
import dev.ariadne.sim.redis.fallback.GatedProcess.Connection;
import dev.ariadne.sim.stack.IpAddress;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The fallback for one machine: a server that runs outside the simulation, in lockstep with it. It executes one command at a time, and passes each reply to its client. */
public final class RedisServer implements RealServer, Server {
    private final Bridge<?> bridge;
    private final Sim sim;
    private final Trace trace;
    private final Settings settings;
    private final Draws seeds;
    private final List<ClientSession> sessions = new ArrayList<>();

    /** Null unless the run is traced. */
    private final @Nullable Leases leases;

    private @Nullable ServerFolder folder;
    private @Nullable AppendOnlyFile log;
    private @Nullable Snapshots snapshots;
    private @Nullable GatedProcess process;
    private @Nullable Connection testConnection;
    private boolean testConnectionHasState;

    private RedisServer(Bridge<?> bridge, Settings settings) {
        this.bridge = bridge;
        this.settings = settings;
        sim = bridge.sim();
        trace = sim.world().trace();
        seeds = sim.draws("redis.seed", bridge.machine().id());
        leases = trace.keepsActivities() ? new Leases(key -> tell("key " + Display.word(key) + " expired")) : null;
        trace.decode(bridge.machine().id(), Server.PORT, RespDecoder::new);
        if (leases != null) {
            trace.attach(new ExpiredLocks(bridge.machine().id(), leases));
        }
    }

    /** Adds a machine with a server to a simulation. */
    public static Server add(Sim sim, String host, Settings settings) {
        return new Bridge<RedisServer>(sim, host, PROTOCOL, PORT, self -> new RedisServer(self, settings)).server();
    }

    private GatedProcess process() {
        return Objects.requireNonNull(process);
    }

    private AppendOnlyFile log() {
        return Objects.requireNonNull(log);
    }

    private Snapshots snapshots() {
        return Objects.requireNonNull(snapshots);
    }

    private void tell(String text) {
        trace.tell(
                sim.world().now(),
                Server.PROTOCOL,
                bridge.machine().id(),
                bridge.machine().id(),
                text);
    }

    @Override
    public void start() throws IOException {
        Path program = ServerProgram.find();
        if (folder == null) {
            folder = ServerFolder.create();
            log = new AppendOnlyFile(
                    folder.path(),
                    settings,
                    sim.supervisor().process(bridge.machine().id()).disk());
            snapshots = new Snapshots(log);
        }
        if (log().discardLostWrites(snapshots().savedBytes())) {
            tell(
                    settings.isPersistent()
                            ? "restarts without its unsynced writes"
                            : "restarts without its unsaved data");
            if (leases != null) {
                leases.keepOnly(Set.of(), sim.world().now(), "a restart");
            }
        }
        Path configuration = Files.writeString(folder.path().resolve("redis.conf"), settings.toText());
        configuration.toFile().setReadable(true, false); // the server may run as another user
        process = new GatedProcess(bridge, folder, program, configuration, seeds.nextLong(), log().size());
        log().requireFile();
        snapshots()
                .serverStarted(settings.isPersistent() ? List.of() : settings.savePoints(), bridge.monotonicMicros());
    }

    @Override
    public void kill() throws IOException {
        sessions.clear();
        testConnection = null;
        GatedProcess killed = process;
        process = null;
        if (killed != null) {
            killed.close();
        }
    }

    @Override
    public void stop() throws IOException {
        log().sync();
        snapshots().saveIfEnabled(bridge.monotonicMicros());
        sessions.forEach(session -> session.client.close());
        kill();
    }

    @Override
    public void close() throws IOException {
        try {
            kill();
        } finally {
            if (folder != null) {
                folder.close();
            }
        }
    }

    @Override
    public long deadline() {
        return process().deadline();
    }

    @Override
    public void runTimers() throws IOException {
        // The test can start the server of a machine that is down, and that machine can then lose its power or its
        // disk.
        if (log().hasPendingFault()) {
            kill();
            start();
        }
        if (bridge.monotonicMicros() >= deadline()) {
            process().run(() -> "its timers");
            log().syncIfDue(bridge.monotonicMicros());
            snapshots().saveIfDue(bridge.monotonicMicros());
            handleOutput(null);
        }
    }

    @Override
    public boolean isRecovering(long monotonicMicros) {
        return process != null && process.isLoading();
    }

    @Override
    public Session accept(RelayedConnection client) throws IOException {
        ClientSession session = new ClientSession(client, process().connect(client.addresses()));
        process().keepAlive().ifPresent(client::keepAlive);
        sessions.add(session);
        handleOutput(null);
        return session;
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
    public Optional<Reply> execute(Command command) {
        return bridge.call(self -> Optional.ofNullable(executeForTest(command)));
    }

    private @Nullable Reply executeForTest(Command command) throws IOException {
        UnsupportedCommands.check(command, false);
        runTimers();
        process().finishLoading();
        Connection connection = testConnection();
        long sizeBefore = log().size();
        execute(connection, command);
        if (log().size() > sizeBefore) {
            log().sync(); // like a file that the test writes
        }
        Reply raw = connection.output.nextReply();
        Reply reply = raw == null ? null : ReplyFilter.apply(command, raw);
        testConnectionHasState |= STATEFUL.contains(command.name());
        if (reply == null || !testConnectionHasState) {
            process().disconnect(connection);
        }
        if (reply != null) {
            int id = bridge.machine().id();
            String text = trace.isTold() ? "test: " + command + " -> " + reply : "";
            trace.recordUnhashed(sim.world().now(), Server.PROTOCOL, id, id, Arrays.hashCode(reply.bytes()), text);
        }
        handleOutput(null);
        return reply;
    }

    private void execute(Connection connection, Command command) throws IOException {
        process().execute(connection, command);
        snapshots().executed(command, bridge.monotonicMicros());
    }

    private Connection testConnection() throws IOException {
        if (testConnection == null || !testConnection.isOpen()) {
            InetSocketAddress local = new InetSocketAddress(IpAddress.LOOPBACK_IPV4.toInetAddress(), Server.PORT);
            testConnection = process().connect(new ClientConnection.Addresses(local, local));
            testConnectionHasState = false;
            Optional<String> password = settings.password();
            if (password.isPresent()) {
                process().execute(testConnection, Command.of("AUTH", password.get()));
                testConnection.output.nextReply();
            }
        }
        return testConnection;
    }

    /** @param cause the client's command that the server has just executed, if any */
    private void handleOutput(Leases.@Nullable Request cause) throws IOException {
        if (leases != null) {
            leases.update(cause, log().newWrites(), sim.world().now(), bridge.epochMicros());
        }
        sessions.forEach(ClientSession::forwardReplies);
        sessions.removeIf(session -> !session.connection.isOpen());
    }

    private final class ClientSession implements Session {
        final RelayedConnection client;
        final Connection connection;
        private final RespBuffer requests = new RespBuffer();
        private final Conversation conversation = new Conversation();

        /** The offset of the next command in the client's stream. */
        private long position;

        ClientSession(RelayedConnection client, Connection connection) {
            this.client = client;
            this.connection = connection;
        }

        @Override
        public void receive(byte[] data) throws IOException {
            requests.append(data, data.length);
            for (Command command = requests.nextCommand();
                    command != null && connection.isOpen();
                    command = requests.nextCommand()) {
                UnsupportedCommands.check(command, conversation.isInTransaction());
                conversation.sent(command);
                execute(connection, command);
                position += command.bytes().length;
                handleOutput(new Leases.Request(
                        command, client, position - 1, sim.world().now()));
            }
        }

        @Override
        public void hangUp() throws IOException {
            process().disconnect(connection);
            handleOutput(null);
        }

        void forwardReplies() {
            for (Reply raw = connection.output.nextReply(); raw != null; raw = connection.output.nextReply()) {
                Command command = conversation.received(raw);
                Reply reply = ReplyFilter.apply(command, raw);
                client.send(reply.bytes(), () -> (command == null ? "push " : command + " -> ") + reply);
            }
            if (!connection.isOpen()) {
                client.close();
            }
        }
    }
}
