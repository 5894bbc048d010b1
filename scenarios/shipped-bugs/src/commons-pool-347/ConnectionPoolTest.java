package org.apache.commons.pool2;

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
    void calls_end_within_their_timeouts(Sim sim) {
        Redis.on(sim, "redis");
        GenericObjectPoolConfig<Jedis> config = new GenericObjectPoolConfig<>();
        config.setMaxTotal(1);
        config.setMaxWaitMillis(1000);
        sim.workload("app", () -> {
            // JedisPool supplies the connection factory, and delegates to a GenericObjectPool.
            JedisPool pool = new JedisPool(config, "redis", 6379, 3000);
            return id -> {
                long start = System.currentTimeMillis();
                try (Jedis connection = pool.getResource()) {
                    assertThat(connection.echo(id)).isEqualTo(id);
                } finally {
                    assertThat(System.currentTimeMillis() - start)
                            .as("duration in ms")
                            .isLessThan(9000);
                }
            };
        });
        sim.run(Faults.usual());
    }
}
