package usage;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.POWER_LOSS;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static dev.ariadne.sim.nemesis.FaultKind.STOP;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;

@NeedsServer
class RedisFaultsTest {
    @SimTest(seeds = 5)
    void acknowledged_writes_survive_all_faults_with_appendfsync_always(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("appendonly", "yes").setting("appendfsync", "always");
        sim.clients(2, client -> {
            for (int i = 0; i < 25; i++) {
                String member = client.name() + "-" + i;
                client.retry(() -> {
                    try (Jedis jedis = new Jedis("redis", 6379)) {
                        jedis.sadd("members", member);
                    }
                });
                Thread.sleep(200);
            }
        });
        sim.run(Faults.of(CRASH, POWER_LOSS, STOP, PARTITION, PAUSE, RESET).during(ofSeconds(6)));

        assertThat(redis.command("SCARD", "members")).isEqualTo(50L);
    }

    @SimTest(seeds = 1)
    void restart_loses_all_data_and_scripts_by_default(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        String digest = (String) redis.command("SCRIPT", "LOAD", "return 1");
        set(sim, "key");
        assertThat(redis.get("key")).isEqualTo("value");

        redis.machine().kill();
        redis.machine().start();

        assertThat(redis.get("key")).isNull();
        assertThat(redis.command("SCRIPT", "EXISTS", digest)).isEqualTo(List.of(0L));
    }

    @SimTest(seeds = 1)
    void appendfsync_everysec_loses_the_last_second_only_in_a_power_loss(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("appendonly", "yes");
        set(sim, "before the kill");
        redis.machine().kill();
        redis.machine().start();
        sim.runFor(ofMillis(1_500));
        set(sim, "before the kill"); // the first write after an idle second is synced at once
        sim.runFor(ofMillis(100));

        set(sim, "before the power loss");
        redis.machine().powerOff();
        redis.machine().start();
        sim.awaitReady();

        assertThat(redis.command("KEYS", "*")).isEqualTo(List.of("before the kill"));
    }

    @SimTest(seeds = 1)
    void command_while_the_machine_is_down_reaches_its_next_start(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.awaitReady();
        redis.machine().kill();
        redis.command("SET", "key", "value");
        redis.machine().start();
        assertThat(sim.call(() -> new Jedis("redis", 6379).get("key"))).isEqualTo("value");
    }

    @SimTest(seeds = 1)
    void wiped_disk_loses_synced_data(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("appendonly", "yes").setting("appendfsync", "always");
        set(sim, "key");
        redis.machine().kill();
        assertThat(redis.get("key")).isEqualTo("value");

        sim.supervisor().process(redis.machine().id()).disk().wipe();
        redis.machine().start();
        sim.awaitReady();

        assertThat(redis.get("key")).isNull();
    }

    @SimTest(seeds = 1)
    void key_expires_while_the_server_is_down(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("appendonly", "yes");
        redis.command("SET", "short", "1", "EX", "5");
        redis.command("SET", "long", "1", "EX", "60");
        sim.awaitReady();
        redis.machine().powerOff();
        sim.runFor(ofMillis(10_100));
        redis.machine().start();
        sim.awaitReady();

        assertThat(redis.command("TTL", "short")).isEqualTo(-2L);
        assertThat(redis.command("TTL", "long")).isEqualTo(50L);
    }

    @SimTest(seeds = 1)
    void paused_server_executes_a_command_after_its_client_has_timed_out(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.after(ofSeconds(1), () -> redis.machine().pause(ofSeconds(10)));
        sim.client("client", () -> {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                jedis.ping();
                Thread.sleep(2_000);
                assertThatThrownBy(() -> jedis.incr("count"))
                        .isInstanceOf(JedisConnectionException.class)
                        .hasMessageContaining("timed out");
                assertThat(redis.get("count")).isNull();
                Thread.sleep(10_000); // Jedis resets the connection when it closes, which would discard the command
            }
        });
        sim.run();

        assertThat(redis.get("count")).isEqualTo("1");
    }

    @SimTest(seeds = 1)
    void blocked_client_that_has_crashed_does_not_take_an_element(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        var worker = sim.client("worker", () -> {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                jedis.blpop(0, "jobs");
            }
        });
        sim.after(ofSeconds(1), () -> {
            assertThat((String) redis.command("INFO", "clients")).contains("blocked_clients:1");
            worker.kill();
        });
        sim.run();
        sim.runFor(ofSeconds(1));

        redis.command("RPUSH", "jobs", "a");

        assertThat(redis.command("LLEN", "jobs")).isEqualTo(1L);
    }

    @SimTest(seeds = 1)
    void keepalive_removes_a_blocked_client_that_has_lost_power(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("tcp-keepalive", 6);
        var worker = sim.client("worker", () -> new Jedis("redis", 6379).blpop(0, "jobs"));
        sim.after(ofSeconds(1), worker::powerOff);
        sim.run();

        sim.runFor(ofSeconds(4));
        assertThat((String) redis.command("INFO", "clients")).contains("blocked_clients:1");
        sim.runFor(ofSeconds(10));
        assertThat((String) redis.command("INFO", "clients")).contains("blocked_clients:0");
    }

    private static void set(Sim sim, String key) {
        sim.call(() -> {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                return jedis.set(key, "value");
            }
        });
    }
}
