package dev.ariadne.sim.postgres.fallback;

import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.lockstep.RealServer;
import dev.ariadne.sim.lockstep.RelayedConnection;
import dev.ariadne.sim.postgres.common.Message;
import dev.ariadne.sim.postgres.common.MessageStream;
import dev.ariadne.sim.postgres.common.SessionObserver;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Serves one simulated connection. It handles the postmaster's part of the protocol, and then relays all bytes between the client and a backend. */
final class ClientSession implements RealServer.Session, Backend.Owner {
    private static final byte[] NO_ENCRYPTION = {'N'};
    private static final Set<String> FALSE = Set.of("false", "off", "no", "0");

    private final PostgresServer server;
    private final RelayedConnection client;
    private final MessageStream requests = new MessageStream(true);
    private final SessionObserver observer;

    private @Nullable Backend backend;

    ClientSession(PostgresServer server, RelayedConnection client) {
        this.server = server;
        this.client = client;
        observer = server.newObserver(client);
    }

    @Override
    public void receive(byte[] data) throws IOException {
        requests.add(data, data.length);
        for (Message message; (message = requests.next()) != null; ) {
            String sql = observer.conversation.request(message);
            if (sql != null) {
                Unsupported.check(server.name(), sql);
                server.beforeClientStatement(sql);
            }
            if (message.type == Message.STARTUP) {
                startUp(message.fromStart());
            } else if (backend != null) {
                backend.write(message.encode());
            }
        }
        if (requests.isMalformed() && backend != null) {
            backend.hangUp();
        } else if (requests.isMalformed()) {
            client.close();
        }
        server.backends().settle();
    }

    private void startUp(Message message) throws IOException {
        try {
            if (message.requestsEncryption()) {
                output(NO_ENCRYPTION);
            } else if (message.readInt() == Message.CANCEL_REQUEST) {
                server.cancel(message.readInt(), message.readRest());
                client.close();
            } else if (server.isRecovering()) {
                output(Message.fatal("57P03", "the database system is starting up"));
                client.close();
            } else {
                connect(message, message.readParameters());
            }
        } catch (BufferUnderflowException e) {
            client.close();
        }
    }

    private void connect(Message startup, Map<String, String> parameters) throws IOException {
        if (!FALSE.contains(parameters.getOrDefault("replication", "false"))) {
            throw Unsupported.rejection(server.name(), "a replication connection", "needs a WAL sender");
        }
        server.createRoleIfMissing(parameters.getOrDefault("user", ""));
        server.databasesOfClients.add(startup.database());
        backend = server.open(this);
        backend.write(startup.encode());
    }

    /** Cancels the current statement if the key is this session's. */
    void cancel(byte[] key) {
        if (backend != null && Arrays.equals(key, observer.conversation.cancelKey())) {
            backend.signal(Backend.SIGINT);
        }
    }

    @Override
    public void hangUp() throws IOException {
        if (backend != null) {
            backend.hangUp();
            server.backends().settle();
        }
    }

    @Override
    public void output(byte[] data) {
        client.queue(data);
        if (!observer.respond(data) && backend != null) {
            client.reset();
            backend.hangUp();
        }
    }

    @Override
    public void waits(String event) {
        observer.waits(" (" + event + ")");
    }

    @Override
    public ClientConnection.Addresses addresses() {
        return client.addresses();
    }

    @Override
    public void keepAlive(RelayedConnection.KeepAlive options) {
        client.keepAlive(options);
    }

    @Override
    public void exited() {
        client.close();
        if (backend != null) {
            server.forget(backend);
        }
    }

    @Override
    public String task() {
        return observer.task();
    }
}
