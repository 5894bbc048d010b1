package dev.ariadne.sim.redis;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.linux.host.NativeCode;
import dev.ariadne.sim.linux.net.ClientConnection;
import dev.ariadne.sim.linux.net.Tap;
import dev.ariadne.sim.linux.process.Kernel;
import dev.ariadne.sim.linux.server.DirectConnection;
import dev.ariadne.sim.linux.server.LinuxServer;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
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
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A server that runs on a machine, and has its files on the simulated disk. */
final class KernelServer implements Server, LinuxServer.Product {
    private static final String SETTINGS_FILE = "/etc/ariadne/redis.conf";
    private static final String MODULE_FILE = "/etc/ariadne/key-events.so";
    private static final Pattern READY = Pattern.compile("Ariadne: the server has loaded its data");

    private static @Nullable ByteBuffer compiledModule;

    private final Sim sim;
    private final Trace trace;
    private final Settings settings;
    private final ByteBuffer module;
    private final LinuxServer server;

    /** Null unless the run is traced. A standby shares them with its primary. */
    private final @Nullable Leases leases;

    /** The server that this one replicates, until a failover. */
    private @Nullable KernelServer primary;

    /** Identifies the configuration file's contents. The file is written only after a change, because the server may rewrite it. */
    private String writtenSettings = "";

    private @Nullable KeyEvents keyEvents;
    private @Nullable DirectConnection connection;

    KernelServer(Sim sim, String name, Settings settings, @Nullable KernelServer primary) throws IOException {
        this.sim = sim;
        this.settings = settings;
        this.primary = primary;
        trace = sim.world().trace();
        module = module();
        var program = new LinuxServer.Program(
                "Redis",
                Server.PROTOCOL,
                Linux.program(ServerProgram.find().toString()),
                List.of(SETTINGS_FILE),
                READY);
        server = new LinuxServer(sim, name, program, this);
        if (primary != null) {
            leases = primary.leases;
            Services.notReadyWhile(machine(), this::awaitsFirstCopy);
        } else if (trace.keepsActivities()) {
            leases = new Leases(key -> tell("key " + Display.word(key) + " expired"));
            trace.attach(new ExpiredLocks(machine().id(), leases));
        } else {
            leases = null;
        }
    }

    static synchronized ByteBuffer module() throws IOException {
        if (compiledModule == null) {
            compiledModule = ByteBuffer.wrap(
                    Files.readAllBytes(NativeCode.program(KernelServer.class, "key-events.c", "-shared", "-fPIC")));
        }
        return compiledModule;
    }

    private boolean awaitsFirstCopy() {
        return primary != null
                && primary.machine().isUp()
                && settings.logsReplication()
                && !machine().log().contains("REPLICA sync: Finished with success");
    }

    private void tell(String text) {
        trace.tell(sim.world().now(), Server.PROTOCOL, machine().id(), machine().id(), text);
    }

    @Override
    public int port() {
        return settings.port();
    }

    @Override
    public boolean isStandby() {
        return primary != null;
    }

    @Override
    public String dataDirectory() {
        return settings.directory();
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
    public void writeFiles() {
        String text = "loadmodule " + MODULE_FILE + "\n" + settings.toText();
        if (primary != null) {
            text += "replicaof " + primary.machine().name() + " " + port() + "\n"
                    + settings.password()
                            .map(password -> "masterauth \"" + password + "\"\n")
                            .orElse("");
        }
        String version = sim.supervisor().process(machine().id()).disk().wipes() + text;
        if (!version.equals(writtenSettings)) {
            writtenSettings = version;
            machine().write(SETTINGS_FILE, text);
            machine().write("/data/.keep", "");
        }
        Services.write(machine(), MODULE_FILE, module, true);
    }

    @Override
    public void boots(Kernel kernel) {
        trace.decode(machine().id(), port(), RespDecoder::new);
        keyEvents = new KeyEvents(sim, kernel.clock, () -> primary == null ? leases : null);
        kernel.passFile(keyEvents);
    }

    @Override
    public void standInBoots(Kernel kernel) {
        kernel.passFile(new KeyEvents(sim, kernel.clock, () -> null));
    }

    @Override
    public void save(DirectConnection standIn) {
        exchange(authenticated(standIn), Command.of("SAVE"));
    }

    /** Makes this standby a primary, now and after every restart. */
    void promote() {
        primary = null;
        if (machine().isUp()) {
            try {
                execute(Command.of("REPLICAOF", "NO", "ONE"));
                Objects.requireNonNull(keyEvents).continueLeases(sim.world().now(), "a failover");
            } catch (IllegalStateException e) {
                // The server is shutting down, and its next configuration makes it a primary.
            }
        }
    }

    // The test's own commands.

    @Override
    public Optional<Reply> execute(Command command) {
        return SimThread.simulate(() -> {
            boolean hasState = connection != null && connection.isUsable();
            DirectConnection used = connection != null && hasState ? connection : authenticated(server.connect());
            long diskCalls = server.diskCallsForTest();
            Optional<Reply> reply = exchange(used, command);
            if (server.diskCallsForTest() > diskCalls) {
                Services.syncAll(machine()); // the test's data is durable, like a file that the test writes
            }
            if (reply.isEmpty() && !used.isOpen()) {
                throw new IllegalStateException(server.name() + " closed the connection after " + command + "."
                        + Services.lastLogLines(machine()));
            }
            connection = reply.isPresent() && (hasState || STATEFUL.contains(command.name())) ? used : null;
            if (connection == null) {
                used.close();
            }
            if (reply.isPresent() && trace.isTold()) {
                tell("test: " + command + " -> " + reply.get());
            }
            return reply;
        });
    }

    private DirectConnection authenticated(DirectConnection fresh) {
        settings.password().ifPresent(password -> exchange(fresh, Command.of("AUTH", password)));
        return fresh;
    }

    private static Optional<Reply> exchange(DirectConnection to, Command command) {
        RespBuffer output = new RespBuffer();
        List<Reply> replies = new ArrayList<>();
        to.exchange(command.bytes(), () -> "the command " + command, data -> {
            output.append(data, data.length);
            Optional.ofNullable(output.nextReply()).ifPresent(replies::add);
            return !replies.isEmpty();
        });
        return replies.stream().findFirst();
    }

    // The connections of clients.

    @Override
    public Tap tap(ClientConnection client) {
        return new Observer(client, Objects.requireNonNull(keyEvents));
    }

    /** Adds the replies to the run's hash. In a traced run, it also decodes the commands and the replies. */
    private final class Observer implements Tap {
        private final ClientConnection client;
        private final KeyEvents events;
        private final RespBuffer requests = new RespBuffer();
        private final RespBuffer replies = new RespBuffer();
        private final Conversation conversation = new Conversation();

        /** The offset of the next command in the client's stream. */
        private long position;

        Observer(ClientConnection client, KeyEvents events) {
            this.client = client;
            this.events = events;
        }

        private boolean decodes() {
            return trace.isTold() || trace.keepsActivities();
        }

        @Override
        public void received(byte[] data) {
            if (decodes()) {
                events.commandsAreExecuted();
                requests.append(data, data.length);
                for (Command command = requests.nextCommand(); command != null; command = requests.nextCommand()) {
                    conversation.sent(command);
                    position += command.bytes().length;
                    events.received(new Leases.Request(
                            command, client, position - 1, sim.world().now()));
                }
            }
        }

        @Override
        public boolean sends(byte[] data) {
            StringJoiner text = new StringJoiner("; ");
            if (decodes()) {
                events.commandsAreExecuted();
                replies.append(data, data.length);
                for (Reply reply = replies.nextReply(); reply != null; reply = replies.nextReply()) {
                    Command command = conversation.received(reply);
                    text.add((command == null ? "push " : command + " -> ") + reply);
                }
            }
            client.record(data, text::toString);
            return true;
        }
    }
}
