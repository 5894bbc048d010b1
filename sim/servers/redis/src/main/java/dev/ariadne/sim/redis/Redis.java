package dev.ariadne.sim.redis;

import dev.ariadne.sim.Internal;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.lockstep.Bridge;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A real Redis or Valkey server on a simulated machine. Programs connect to it with their usual client library. Its timers, expiry and random
 * numbers follow simulated time and the seed, and the machine's faults apply to it.
 *
 * <pre>{@code
 * Redis redis = Redis.on(sim, "redis");
 * sim.clients(3, client -> incrementUnderLock(redis.url()));
 * sim.run(Faults.of(PARTITION, PAUSE));
 * assertThat(redis.get("counter")).isEqualTo("3");
 * }</pre>
 *
 * <p>The server is {@code redis-server} or {@code valkey-server} on the {@code PATH}, or the program that the system property {@code sim.redis}
 * names. Each run has a process of its own, which listens only on a private Unix socket.
 */
public final class Redis {
    /** The simulated TCP port of the server. */
    public static final int PORT = 6379;

    /** The kind of the server's lines in the trace. */
    static final String PROTOCOL = "redis";

    /** After these commands, the test's connection would no longer receive exactly one reply for each command. */
    private static final Set<String> STREAMING = Set.of("SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "MONITOR", "HELLO");

    private final Settings settings = new Settings();
    private final Bridge<RedisServer> bridge;

    private Redis(Sim sim, String name) {
        bridge = new Bridge<>(sim, name, PROTOCOL, PORT, self -> new RedisServer(self, settings));
    }

    /** Adds a server with no data, which programs reach at {@code name:6379}. The run fails if no server is installed. */
    public static Redis on(Sim sim, String name) {
        return Simulator.of(sim).onDriver(() -> new Redis(sim, name));
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run Redis or Valkey in a simulation. */
    public static Optional<String> whyUnavailable() {
        try {
            ServerProgram.find();
            GatedProcess.library();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns whether this computer can run Redis or Valkey in a simulation.
     *
     * @deprecated use {@link #whyUnavailable}, as with the other servers
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // users need not depend on Error Prone
    public static boolean isInstalled() {
        return whyUnavailable().isEmpty();
    }

    /**
     * Returns the installed server.
     *
     * @throws IllegalStateException if there is none
     */
    @Internal
    public static Path program() {
        try {
            return ServerProgram.find();
        } catch (IOException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    /** Returns whether {@link #setting} supports a directive. */
    @Internal
    public static boolean supports(String name, String value) {
        return Settings.objection(name, value).isEmpty();
    }

    /**
     * Adds a directive to {@code redis.conf}. Directives such as {@code user} and {@code save} can be repeated. By default, a crash loses all
     * writes since the last snapshot; {@code appendonly yes} changes that.
     *
     * @throws IllegalArgumentException if the directive cannot be simulated
     * @throws IllegalStateException if the server has already started
     */
    public Redis setting(String name, Object value) {
        if (bridge.hasStarted()) {
            throw new IllegalStateException(
                    "Redis on " + machine()
                            + " has already started. Call setting() before its first command and before simulated time passes.");
        }
        settings.put(name, value.toString());
        return this;
    }

    /** Returns the server's machine, to aim faults at it or to script them. */
    public Machine machine() {
        return bridge.machine();
    }

    /** Returns {@code redis://name:6379}. */
    public String url() {
        return "redis://" + machine().name() + ":" + PORT;
    }

    /**
     * Returns the same as {@link #url}.
     *
     * @deprecated use {@link #url}, as with the other servers
     */
    @Deprecated
    @SuppressWarnings("InlineMeSuggester") // users need not depend on Error Prone
    public String uri() {
        return url();
    }

    /**
     * Executes a command directly, to prepare or check data. The call takes no simulated time and works regardless of active faults.
     *
     * @return null, a {@code Long}, a {@code String}, or a {@code List} of such values
     * @throws IllegalArgumentException if the server replies with an error, or if the command would wait or subscribe
     */
    public @Nullable Object command(String... words) {
        if (words.length == 0) {
            throw new IllegalArgumentException("A Redis command needs a name, as in command(\"GET\", \"key\").");
        }
        Command command = Command.of(words);
        Reply reply = STREAMING.contains(command.name())
                ? null
                : bridge.call(server -> Optional.ofNullable(server.executeForTest(command)))
                        .orElse(null);
        if (reply == null) {
            throw new IllegalArgumentException(
                    "The test cannot wait for the replies to " + command + ". Send this command from a client.");
        } else if (reply.isError()) {
            throw new IllegalArgumentException("Redis rejected " + command + ": " + reply.firstText());
        }
        return reply.toJava();
    }

    /** Returns the string at a key, or null if the key does not exist; see {@link #command}. */
    public @Nullable String get(String key) {
        return (String) command("GET", key);
    }
}
