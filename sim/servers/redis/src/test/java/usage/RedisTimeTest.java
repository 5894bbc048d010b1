package usage;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.params.SetParams;

@NeedsServer
class RedisTimeTest {
    @SimTest(seeds = 2)
    void key_expires_at_the_simulated_millisecond(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.client("client", () -> {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                jedis.set("key", "value", SetParams.setParams().ex(60));
                Thread.sleep(59_980);
                assertThat(jedis.pttl("key")).isBetween(1L, 20L);
                Thread.sleep(21);
                assertThat(jedis.get("key")).isNull();
            }
        });
        sim.run();
        assertThat(redis.command("DBSIZE")).isEqualTo(0L);
    }

    @SimTest(seeds = 2)
    void background_expiry_notifies_a_subscriber(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("notify-keyspace-events", "Ex");
        redis.command("SET", "session", "1", "EX", "5");
        long start = sim.world().now();
        List<String> keys = new ArrayList<>();
        sim.client("subscriber", () -> {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                JedisPubSub listener = new JedisPubSub() {
                    @Override
                    public void onMessage(String channel, String key) {
                        keys.add(key);
                        unsubscribe();
                    }
                };
                jedis.subscribe(listener, "__keyevent@0__:expired");
            }
        });
        sim.run();

        assertThat(keys).containsExactly("session");
        assertThat(Duration.ofNanos(sim.world().now() - start)).isBetween(ofSeconds(5), ofMillis(5_250));
    }

    @SimTest(seeds = 2)
    void blocking_pop_times_out_or_is_served_in_order_of_arrival(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        List<String> results = new ArrayList<>();
        sim.clients(3, client -> {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                Thread.sleep(100L * client.id());
                long start = System.nanoTime();
                List<String> popped = jedis.blpop(30, "jobs");
                long seconds = Math.round((System.nanoTime() - start) / 1e9);
                results.add(client.id() + " " + popped + " after " + seconds + " s");
            }
        });
        sim.after(ofSeconds(10), () -> redis.command("RPUSH", "jobs", "a", "b"));
        sim.run();

        assertThat(results)
                .containsExactlyInAnyOrder("1 [jobs, a] after 10 s", "2 [jobs, b] after 10 s", "3 null after 30 s");
    }

    @SimTest(seeds = 1)
    void time_scripts_and_stream_ids_follow_the_clock_of_the_machine(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.runFor(ofMillis(7_500));
        long serverSeconds = Long.parseLong((String) ((List<?>) redis.command("TIME")).get(0));
        long clientSeconds = sim.call(() -> System.currentTimeMillis() / 1_000);

        assertThat(serverSeconds).isEqualTo(clientSeconds).isEqualTo(1_767_225_607L);
        assertThat(redis.command("EVAL", "return redis.call('TIME')[1]", "0")).isEqualTo("1767225607");
        assertThat((String) redis.command("XADD", "events", "*", "a", "1")).startsWith("1767225607");
    }

    @SimTest(seeds = 1)
    void clock_jump_expires_keys_early(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        redis.command("SET", "lock", "mine", "EX", "3600");
        sim.runFor(ofSeconds(1));
        assertThat(redis.get("lock")).isEqualTo("mine");

        redis.machine().setClock(Duration.ofHours(1));
        sim.runFor(ofSeconds(1));

        assertThat(redis.command("DBSIZE")).isEqualTo(0L);
    }
}
