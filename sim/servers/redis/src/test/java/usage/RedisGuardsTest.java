package usage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

@NeedsServer
class RedisGuardsTest {
    static final class SwallowedError implements Simulation {
        @Override
        public void run(Sim sim) {
            Redis.on(sim, "redis");
            sim.client("backup", client -> client.attempt(() -> new Jedis("redis", 6379).bgsave()));
            sim.run();
        }
    }

    @Test
    @InFallback
    void unsupported_command_fails_the_run_even_if_the_client_ignores_errors() {
        assertThat(TracedRun.of(SwallowedError.class, 1).failure())
                .startsWith(
                        "Not simulated: The Redis command BGSAVE is not supported in the fallback mode, because snapshots");
    }

    @Test
    @InFallback
    void stuck_server_is_removed() {
        List<ProcessHandle> servers = new ArrayList<>();
        List<Path> files = new ArrayList<>();
        TracedRun run = TracedRun.of(
                sim -> {
                    Redis redis = Redis.on(sim, "redis");
                    redis.command("PING");
                    ProcessHandle.current().descendants().forEach(process -> {
                        String[] arguments = process.info().arguments().orElse(new String[0]);
                        if (arguments.length == 1 && arguments[0].endsWith("redis.conf")) {
                            servers.add(process);
                            files.add(Path.of(arguments[0]));
                        }
                    });
                    withProperty("sim.servers.timeout", "1", () -> redis.command("EVAL", "while true do end", "0"));
                },
                1);

        assertThat(run.failure())
                .startsWith(
                        "Server stuck: Redis on redis did not finish the command EVAL \"while true do end\" 0 within 1 s");
        assertThat(servers).singleElement().matches(server -> !server.isAlive());
        assertThat(files.get(0).getParent()).doesNotExist();
    }

    @Test
    void watchdog_names_an_endless_script_of_the_test() {
        Simulation endless = sim -> {
            Redis redis = Redis.on(sim, "redis");
            redis.command("PING");
            withProperty("sim.servers.timeout", "1", () -> redis.command("EVAL", "while true do end", "0"));
        };
        assertThat(TracedRun.of(endless, 1).failure())
                .startsWith("Server stuck: Redis on redis did not finish the command EVAL");
    }

    @Test
    void invalid_setting_is_reported_with_the_output_of_the_server() {
        TracedRun run = TracedRun.of(
                sim -> {
                    Redis.on(sim, "redis").setting("no-such-directive", 1);
                    sim.awaitReady();
                },
                1);

        assertThat(run.failure()).contains("redis exited", "no-such-directive");
    }

    @SimTest(seeds = 1)
    void mistakes_of_the_test_are_rejected_and_leave_the_server_usable(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.awaitReady();

        assertThatIllegalArgumentException()
                .isThrownBy(() -> redis.command("INCR"))
                .withMessageStartingWith("Redis rejected INCR: ERR wrong number of arguments");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> redis.command("BLPOP", "jobs", "0"))
                .withMessage("The test cannot wait for the replies to BLPOP jobs 0. Send this command from a client.");
        assertThatIllegalStateException()
                .isThrownBy(() -> redis.setting("hz", 20))
                .withMessageContaining("has already started");
        assertThat(redis.command("RPUSH", "jobs", "\u00e9")).isEqualTo(1L);
        assertThat(redis.command("LRANGE", "jobs", "0", "-1")).isEqualTo(List.of("\u00e9"));
    }

    @SimTest(seeds = 1)
    void raw_connections_get_the_real_replies_to_inline_and_malformed_requests(Sim sim) {
        Redis.on(sim, "redis");

        assertThat(sim.call(() -> exchange("SET a \"b c\"\r\n\r\nGET a\nQUIT\r\n")))
                .isEqualTo("+OK\r\n$3\r\nb c\r\n+OK\r\n");
        assertThat(sim.call(() -> exchange("PING\r\n*1\r\n$x\r\n")))
                .isEqualTo("+PONG\r\n-ERR Protocol error: invalid bulk length\r\n");
    }

    @SuppressWarnings("AddressSelection") // a machine has one address
    private static String exchange(String request) throws IOException {
        try (Socket socket = new Socket("redis", 6379)) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static void withProperty(String name, String value, Supplier<?> code) {
        String before = System.setProperty(name, value);
        try {
            Object unused = code.get();
        } finally {
            if (before == null) {
                System.clearProperty(name);
            } else {
                System.setProperty(name, before);
            }
        }
    }
}
