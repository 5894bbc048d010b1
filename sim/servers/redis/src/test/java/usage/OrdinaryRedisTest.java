package usage;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Tag;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.ClientKillParams;

/** Tests that the server behaves like an ordinary installation, despite the test's connection. */
@NeedsServer
class OrdinaryRedisTest {
    private static void restartGracefully(Sim sim, Redis redis) {
        sim.awaitReady();
        redis.machine().stop();
        sim.runFor(ofSeconds(2));
        redis.machine().start();
    }

    private static void crash(Sim sim, Redis redis) {
        sim.awaitReady();
        redis.machine().kill();
        redis.machine().start();
        sim.awaitReady();
    }

    @SimTest(seeds = 1)
    void graceful_stop_takes_a_snapshot_unless_snapshots_are_off(Sim sim) {
        Redis usual = Redis.on(sim, "usual");
        Redis off = Redis.on(sim, "off").setting("save", "");
        Redis turnedOff = Redis.on(sim, "turned-off");
        turnedOff.command("CONFIG", "SET", "save", "");
        for (Redis redis : List.of(usual, off, turnedOff)) {
            redis.command("SET", "cart", "full");
            restartGracefully(sim, redis);
        }
        assertThat(usual.get("cart")).isEqualTo("full");
        assertThat(off.get("cart")).isNull();
        assertThat(turnedOff.get("cart")).isNull();
    }

    @SimTest(seeds = 1)
    void crash_returns_to_the_last_save_point_or_flush(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("save", "5 2").setting("save", "100 1");
        redis.command("INCR", "count");
        redis.command("INCR", "count");
        sim.runFor(ofSeconds(7));
        redis.command("INCR", "count");
        sim.runFor(ofSeconds(7));
        crash(sim, redis);
        assertThat(redis.get("count")).isEqualTo("2");

        redis.command("FLUSHALL");
        crash(sim, redis);
        assertThat(redis.get("count")).isNull();
    }

    @SimTest(seeds = 1)
    @Tag("nightly")
    void restarted_server_replies_loading_to_clients_but_not_to_the_test(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("appendonly", "yes");
        redis.command("EVAL", "for i = 1, 30000 do redis.call('set', i, i) end", "0");
        sim.call(() -> {
            redis.machine().kill();
            redis.machine().start();
            String error = "";
            while (!error.startsWith("LOADING")) {
                try (Jedis jedis = new Jedis("redis", 6379)) {
                    throw new AssertionError("The first reply is " + jedis.get("1"));
                } catch (JedisException e) {
                    error = e.getMessage();
                }
            }
            assertThat(redis.get("30000")).isEqualTo("30000");
            return null;
        });
        crash(sim, redis);
        assertThat(sim.call(() -> new Jedis("redis", 6379).get("30000"))).isEqualTo("30000");
    }

    @SimTest(seeds = 1)
    void repeated_directives_add_up_or_replace_as_in_a_file(Sim sim) {
        Redis redis = Redis.on(sim, "redis")
                .setting("user", "reader on nopass ~* +@read")
                .setting("user", "writer on nopass ~* +@all")
                .setting("hz", 20)
                .setting("hz", 30);
        sim.awaitReady();
        assertThat(redis.command("ACL", "USERS")).isEqualTo(List.of("default", "reader", "writer"));
        assertThat(redis.command("CONFIG", "GET", "hz")).isEqualTo(List.of("hz", "30"));
    }

    @SimTest(seeds = 1)
    void clients_have_their_own_addresses_and_do_not_see_the_test(Sim sim) {
        Redis.on(sim, "redis").command("PING");
        sim.call(() -> {
            try (Jedis victim = new Jedis("redis", 6379);
                    Jedis admin = new Jedis("redis", 6379)) {
                String address = victim.clientInfo().replaceAll("(?s).* addr=(\\S+).*", "$1");
                assertThat(address).startsWith(InetAddress.getLocalHost().getHostAddress() + ":");
                assertThat(admin.clientList().lines()).hasSize(2);
                assertThat(admin.clientKill(new ClientKillParams().addr(address)))
                        .isEqualTo(1);
                assertThat(admin.info()).contains("maxclients:10000", "tcp_port:6379");
            }
            return null;
        });
    }

    @SimTest(seeds = 1)
    void connection_of_the_test_keeps_its_state(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.awaitReady();
        redis.command("SELECT", "1");
        redis.command("SET", "key", "value");
        assertThat((String) redis.command("INFO", "keyspace")).contains("db1:keys=1");
    }

    /** Redis 8 also delays the reply to a synchronous flush until a background thread has finished. */
    @SimTest(seeds = 1)
    @InFallback
    void background_threads_finish_within_the_turn(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.awaitReady();
        for (int i = 0; i < 10; i++) {
            redis.command("EVAL", "for i = 1, 5000 do redis.call('set', i, i) end", "0");
            assertThat(redis.command("FLUSHALL", i % 2 == 0 ? "SYNC" : "ASYNC")).isEqualTo("OK");
            String pending = "return string.match(redis.call('info', 'memory'), 'lazyfree_pending_objects:(%d+)')";
            assertThat(redis.command("EVAL", pending, "0")).isEqualTo("0");
        }
    }
}
