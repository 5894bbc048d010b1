package usage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.effects.Table;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** The check of effects observes Redis through the store that the manual shows. */
@NeedsServer
@Tag("rotated")
class RedisEffectsTest {
    private static void sellBooks(Sim sim, Redis redis) {
        redis.command("HSET", "stock", "book", "100000");
        sim.workload("user", id -> {
                    try (Jedis jedis = new Jedis("redis", 6379)) {
                        jedis.hincrBy("stock", "book", -1);
                    }
                })
                .threads(1)
                .withoutDenseRuns()
                .checkingEffects()
                .observing(() -> List.of(Table.of(
                                "stock",
                                List.of(Map.of("id", "book", "count", "" + redis.command("HGET", "stock", "book"))))
                        .withKey("id")));
    }

    @SimTest(seeds = 1, strict = true)
    void atomic_decrement_passes(Sim sim) {
        if (Boolean.getBoolean(InFallback.PROPERTY)) {
            sim.ignoreViolation("runs in the fallback mode");
        }
        sellBooks(sim, Redis.on(sim, "redis"));
        sim.run();
    }

    static final class LostStock implements Simulation {
        @Override
        public void run(Sim sim) {
            Redis redis = Redis.on(sim, "redis");
            sellBooks(sim, redis);
            if (sim.seed() == 7) { // the learning run has another seed
                sim.world().schedule(Duration.ofSeconds(12).toNanos(), () -> redis.command("DEL", "stock"));
            }
            sim.run();
        }
    }

    @Test
    void lost_hash_is_wrong_data() {
        assertThat(TracedRun.of(LostStock.class, 7).failure())
                .startsWith("Wrong data")
                .contains("stock.count");
    }
}
