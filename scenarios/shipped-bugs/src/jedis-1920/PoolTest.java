package redis.clients.jedis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;

class PoolTest {
    @SimTest
    void responses_match(Sim sim) {
        Redis.on(sim, "redis");
        sim.workload("app", () -> {
                    JedisPool pool = new JedisPool(new JedisPoolConfig(), "redis");
                    return id -> {
                        try (Jedis jedis = pool.getResource()) {
                            assertThat(jedis.echo(id)).isEqualTo(id);
                        }
                    };
                })
                .probeCapacity();
        sim.run(Faults.usual());
    }
}
