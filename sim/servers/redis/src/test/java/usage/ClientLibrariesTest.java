package usage;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;

@NeedsServer
@Tag("rotated")
class ClientLibrariesTest {
    @SimTest(seeds = 2)
    @SuppressWarnings("deprecation") // many applications still use JedisPool
    void jedis_uses_a_pool_transactions_pipelines_and_large_values(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.clients(3, client -> {
            try (JedisPool pool = new JedisPool("redis", 6379);
                    Jedis jedis = pool.getResource()) {
                for (int added = 0; added < 5; added += tryIncrement(jedis) ? 1 : 0) {
                    assertThat(jedis.info()).contains("redis_version:");
                }
                try (Pipeline pipeline = jedis.pipelined()) {
                    for (int i = 0; i < 50; i++) {
                        pipeline.incr("pipelined");
                    }
                }
                String large = Integer.toString(client.id()).repeat(1 << 20);
                jedis.set(client.name(), large);
                assertThat(jedis.get(client.name())).isEqualTo(large);
            }
        });
        sim.run();

        assertThat(redis.command("MGET", "watched", "pipelined")).isEqualTo(List.of("15", "150"));
    }

    private static boolean tryIncrement(Jedis jedis) {
        jedis.watch("watched");
        String value = jedis.get("watched");
        try (Transaction transaction = jedis.multi()) {
            transaction.set("watched", Integer.toString(value == null ? 1 : Integer.parseInt(value) + 1));
            return transaction.exec() != null;
        }
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void lettuce_uses_resp3_and_reconnects_after_a_restart(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("appendonly", "yes").setting("requirepass", "secret");
        sim.client("lettuce", () -> {
            try (RedisClient client = RedisClient.create("redis://secret@redis")) {
                BlockingQueue<String> messages = new LinkedBlockingQueue<>();
                var subscriber = client.connectPubSub();
                subscriber.addListener(new RedisPubSubAdapter<>() {
                    @Override
                    public void message(String channel, String message) {
                        messages.add(message);
                    }
                });
                subscriber.sync().subscribe("news");
                var commands = client.connect().sync();
                assertThat(commands.info("server")).contains("tcp_port:6379");
                commands.incr("count");

                redis.machine().kill();
                redis.machine().start();
                Thread.sleep(1_000);

                commands.eval("redis.call('PUBLISH', 'news', redis.call('INCR', 'count'))", ScriptOutputType.VALUE);
                assertThat(messages.poll(1, SECONDS)).isEqualTo("2");
            }
        });
        sim.run();

        assertThat(redis.get("count")).isEqualTo("2");
    }

    @SimTest(seeds = 1, hangSeconds = 300)
    void redisson_renews_a_lock_that_is_held_beyond_its_lease(Sim sim) {
        Redis redis = Redis.on(sim, "redis");
        sim.clients(2, client -> {
            Config config = new Config().setLockWatchdogTimeout(3_000).setNettyThreads(2);
            config.useSingleServer().setAddress(redis.url()).setConnectionMinimumIdleSize(2);
            RedissonClient redisson = Redisson.create(config);
            RLock lock = redisson.getLock("lock");
            lock.lock();
            try {
                long count = redisson.getAtomicLong("count").get();
                Thread.sleep(7_000);
                redisson.getAtomicLong("count").set(count + 1);
            } finally {
                lock.unlock();
            }
            redisson.shutdown();
        });
        sim.run();

        assertThat(redis.get("count")).isEqualTo("2");
    }
}
