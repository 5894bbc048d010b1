package usage;

import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static org.assertj.core.api.Assertions.assertThat;
import static redis.clients.jedis.params.SetParams.setParams;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

@NeedsServer
class LockTest {
    /** This test is meant to fail. docs/servers.md shows its report. */
    static final class Example implements Simulation {
        @Override
        public void run(Sim sim) {
            Redis redis = Redis.on(sim, "redis");
            List<Machine> workers = sim.clients(2, client -> {
                try (Jedis jedis = new Jedis("redis", 6379, 60_000)) {
                    for (int i = 0; i < 10; i++) {
                        while (jedis.set("lock", client.name(), setParams().nx().ex(1)) == null) {
                            Thread.sleep(50);
                        }
                        String count = jedis.get("count");
                        jedis.set("count", Integer.toString(count == null ? 1 : Integer.parseInt(count) + 1));
                        jedis.del("lock");
                    }
                }
            });
            sim.run(Faults.of(PAUSE).on(workers.get(0), workers.get(1)));
            assertThat(redis.get("count")).isEqualTo("20");
        }
    }

    @Test
    void generated_pauses_break_the_lock_and_the_report_names_it() {
        TracedRun failed = LongStream.rangeClosed(1, 100)
                .mapToObj(seed -> TracedRun.of(Example.class, seed))
                .filter(run -> !run.failure().isEmpty())
                .findFirst()
                .orElseThrow();

        assertThat(failed.failure()).contains("expected: \"20\"");
        assertThat(failed.causes().get(0).kind()).isEqualTo(Cause.Kind.EXPIRED_LOCK);
    }
}
