package usage;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import redis.clients.jedis.Jedis;

@NeedsServer
class RedisBootOrderTest {
    @SimTest(seeds = 6)
    void redis_is_ready_when_a_service_starts(Sim sim) {
        sim.server("shop", () -> {
                    try (Jedis jedis = new Jedis("redis", Redis.PORT)) {
                        System.out.println(jedis.ping());
                    }
                    Thread.sleep(Long.MAX_VALUE);
                })
                .readyOnLog("PONG");
        Redis.on(sim, "redis");
        sim.awaitReady();
    }
}
