package org.apache.commons.pool2;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import org.apache.commons.pool2.impl.GenericObjectPoolConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPool;

class ConnectionPoolTest {
    @SimTest
    void connections_are_exclusive_and_replaced(Sim sim) {
        Redis.on(sim, "redis");
        GenericObjectPoolConfig<Jedis> config = new GenericObjectPoolConfig<>();
        config.setMaxTotal(2);
        config.setMinIdle((int) sim.pick("min-idle", 0, 1));
        config.setMaxWaitMillis(sim.pick("bounded-wait", 0, 1) == 1 ? 1000 : -1);
        config.setTestOnBorrow(sim.pick("validate", 0, 1) == 1);
        config.setTestOnReturn(config.getTestOnBorrow());
        config.setTestWhileIdle(config.getTestOnBorrow());
        config.setTimeBetweenEvictionRunsMillis(sim.pick("evict", 0, 1) == 1 ? 500 : -1);
        config.setMinEvictableIdleTimeMillis(700);
        sim.workload("app", () -> {
            // JedisPool supplies the connection factory, and delegates to a GenericObjectPool.
            JedisPool pool = new JedisPool(config, "redis", 6379, 1000);
            return id -> {
                try (Jedis connection = pool.getResource()) {
                    assertThat(connection.echo(id)).isEqualTo(id);
                }
            };
        }).within(ofSeconds(config.getMaxWaitMillis() > 0 ? 15 : 3600)).probeCapacity();
        sim.run(Faults.usual());
    }
}
