package dev.ariadne.sim.redis;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.RealWorld;
import dev.ariadne.sim.linux.server.Fallback;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.redis.common.Command;
import dev.ariadne.sim.redis.common.Reply;
import dev.ariadne.sim.redis.common.Server;
import dev.ariadne.sim.redis.common.ServerProgram;
import dev.ariadne.sim.redis.common.Settings;
import dev.ariadne.sim.redis.fallback.GatedProcess;
import dev.ariadne.sim.redis.fallback.RedisServer;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jetbrains.annotations.ApiStatus.Internal;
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
 * names. Its files are on the simulated disk.
 */
public final class Redis {
    /** The simulated TCP port of the server. */
    public static final int PORT = Server.PORT;

    /** After these commands, the test's connection would no longer receive exactly one reply for each command. */
    private static final Set<String> STREAMING = Set.of("SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "MONITOR", "HELLO");

    private final Sim sim;
    private final String host;
    private final Settings settings = new Settings(Fallback.isUsed());

    /** The first primary, and its standby if there is one. */
    private final List<Server> servers;

    private boolean hasFailedOver;

    private Redis(Sim sim, String host, boolean hasStandby) throws IOException {
        this.sim = sim;
        this.host = host;
        if (Fallback.isUsed()) {
            Fallback.notChecked(sim, "Redis on " + host);
            servers = List.of(RedisServer.add(sim, host, settings));
        } else if (hasStandby) {
            KernelServer primary = new KernelServer(sim, host + 1, settings, null);
            servers = List.of(primary, new KernelServer(sim, host + 2, settings, primary));
            Services.alias(primary.machine(), host);
        } else {
            servers = List.of(new KernelServer(sim, host, settings, null));
        }
    }

    /** Adds a server with no data, which programs reach at {@code name:6379}. It is ready before other servers start. The run fails if no server is installed. */
    public static Redis on(Sim sim, String name) {
        return add(sim, name, false);
    }

    /**
     * Adds a primary and an asynchronous replica, whose host names are {@code name} followed by 1 and 2. The host name {@code name} resolves to the
     * current primary, as the endpoint of a managed service does.
     */
    public static Redis withStandby(Sim sim, String name) {
        Fallback.reject(sim, "A standby");
        return add(sim, name, true);
    }

    private static Redis add(Sim sim, String name, boolean hasStandby) {
        return ServerHarness.of(sim).onDriver(() -> {
            try {
                return new Redis(sim, name, hasStandby);
            } catch (IOException e) {
                throw ServerHarness.of(sim).fail(String.valueOf(e.getMessage()));
            }
        });
    }

    /** Returns a sentence that says what to install, or nothing if this computer can run Redis or Valkey in a simulation. */
    public static Optional<String> whyUnavailable() {
        return RealWorld.call(Redis::findObstacle);
    }

    private static Optional<String> findObstacle() {
        try {
            ServerProgram.find();
            if (Fallback.isUsed()) {
                GatedProcess.library();
            } else {
                KernelServer.module();
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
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

    /**
     * Adds a directive to {@code redis.conf}. Directives such as {@code user} and {@code save} can be repeated. By default, a crash loses all
     * writes since the last snapshot; {@code appendonly yes} changes that.
     *
     * @throws IllegalArgumentException if the directive cannot be simulated
     * @throws IllegalStateException if the server has already started
     */
    public Redis setting(String name, Object value) {
        if (servers.get(0).hasStarted()) {
            throw new IllegalStateException(
                    "Redis on " + machine()
                            + " has already started. Call setting() before its first command and before simulated time passes.");
        }
        settings.put(name, value.toString());
        return this;
    }

    /**
     * Cuts the power of the first primary permanently, promotes the standby, and makes the host name of {@link #url} resolve to it. The call does
     * not wait, so it can be the action of a fault. Further calls have no effect.
     */
    public void failover() {
        if (servers.size() == 1) {
            throw new IllegalStateException(
                    "failover() needs a standby, but " + machine() + " has none. Add it with Redis.withStandby.");
        } else if (!hasFailedOver) {
            hasFailedOver = true;
            machine().powerOff();
            SimThread.simulate(() -> {
                sim.supervisor().retire(machine().id());
                Services.alias(primary(), host);
                ((KernelServer) servers.get(1)).promote();
            });
        }
    }

    /** Returns the machine of the only server or of the first primary, to aim faults at it or to script them. */
    public Machine machine() {
        return servers.get(0).machine();
    }

    /** Returns the machine of the first primary, and that of the standby if there is one. */
    public List<Machine> machines() {
        return servers.stream().map(Server::machine).toList();
    }

    /** Returns the machine of the first primary, or that of the former standby after a {@link #failover}. */
    public Machine primary() {
        return current().machine();
    }

    private Server current() {
        return servers.get(hasFailedOver ? 1 : 0);
    }

    /** Returns {@code redis://name:6379}, which leads to the current primary. */
    public String url() {
        return "redis://" + host + ":" + settings.port();
    }

    /**
     * Executes a command directly on the primary, to prepare or check data. The call takes no simulated time and works regardless of active faults.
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
                : current().execute(command).orElse(null);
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
