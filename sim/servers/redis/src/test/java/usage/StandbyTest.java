package usage;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.redis.Redis;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

/** Checks replication, background snapshots and eviction against Redis's manual. */
@NeedsServer
@DisabledIfSystemProperty(named = InFallback.PROPERTY, matches = "true")
class StandbyTest {
    @SimTest(seeds = 2)
    void write_that_wait_has_confirmed_survives_a_failover_and_a_restart(Sim sim) {
        Redis redis =
                Redis.withStandby(sim, "redis").setting("appendonly", "yes").setting("requirepass", "secret");
        long replicas = sim.call(() -> {
            try (Jedis jedis = new Jedis(URI.create(redis.url()))) {
                jedis.auth("secret");
                jedis.set("key", "value");
                return jedis.waitReplicas(1, 2_000);
            }
        });
        assertThat(replicas).isEqualTo(1);
        redis.failover();
        sim.runFor(ofSeconds(2));
        redis.primary().kill();
        redis.primary().start();
        assertThat(redis.primary().name()).isEqualTo("redis2");
        assertThat(redis.command("APPEND", "key", "s")).isEqualTo(6L);
    }

    /** The second client takes the lock after a failover, while the first one still works. */
    static class Failover implements Simulation {
        @Override
        public void run(Sim sim) {
            Redis redis = Redis.withStandby(sim, "redis");
            sim.awaitReady();
            if (isStandbyCutOff()) {
                redis.machine().disconnect(redis.machines().get(1));
            }
            sim.client("first", () -> {
                assertThat(lock("redis1", "first")).isEqualTo("OK");
                Thread.sleep(1_000);
                new Jedis("redis2", 6379).del("lock");
            });
            sim.after(ofMillis(500), redis::failover);
            sim.client("second", () -> {
                Thread.sleep(700);
                boolean hasLock = lock("redis", "second") != null;
                Thread.sleep(1_000);
                assertThat(hasLock).as("two holders").isFalse();
            });
            sim.run();
        }

        boolean isStandbyCutOff() {
            return false;
        }

        private static String lock(String host, String holder) {
            return new Jedis(host, 6379)
                    .set("lock", holder, SetParams.setParams().nx().ex(60));
        }
    }

    static final class FailoverBehindPartition extends Failover {
        @Override
        boolean isStandbyCutOff() {
            return true;
        }
    }

    @Test
    void lock_that_the_standby_never_received_is_the_cause_of_two_holders() {
        assertThat(TracedRun.of(Failover.class, 1).failure()).isEmpty();
        TracedRun run = TracedRun.of(FailoverBehindPartition.class, 1);
        assertThat(run.failure()).contains("two holders");
        assertThat(run.causes())
                .extracting(Cause::summary)
                .first()
                .asString()
                .contains("\"lock\" was lost in a failover", "second then acquired it");
    }

    @SimTest(seeds = 1)
    void background_snapshot_survives_a_power_loss_and_a_memory_limit_evicts_keys(Sim sim) {
        Redis redis = Redis.on(sim, "redis").setting("maxmemory", "2mb").setting("maxmemory-policy", "allkeys-random");
        for (int key = 0; key < 40; key++) {
            redis.command("SET", "key" + key, "x".repeat(100_000));
        }
        long kept = (Long) redis.command("DBSIZE");
        assertThat(kept).isBetween(1L, 20L);
        sim.call(() -> new Jedis("redis", 6379).bgsave());
        sim.runFor(ofSeconds(1));
        redis.machine().powerOff();
        assertThat((Long) redis.command("DBSIZE")).isPositive();
    }
}
