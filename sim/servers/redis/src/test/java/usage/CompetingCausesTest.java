package usage;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static redis.clients.jedis.params.SetParams.setParams;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.engine.cause.Patterns;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.redis.Redis;
import dev.ariadne.sim.world.Chronicle;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** One run has both an expired lock and a repeated request. The failure's message decides which of them the report blames. */
@NeedsServer
class CompetingCausesTest {
    private abstract static class TwoMistakes implements Simulation {
        @Override
        public void run(Sim sim) {
            Machine server = Redis.on(sim, "redis").machine();
            Machine first = sim.client("first", () -> writeInvoice(0));
            sim.client("second", () -> writeInvoice(1_500));
            sim.client("shop", client -> {
                Thread.sleep(4_100);
                client.retry(() -> {
                    try (Jedis jedis = new Jedis("redis", 6379, 500)) {
                        Thread.sleep(200);
                        jedis.rpush("charges", "1-4");
                    }
                });
            });
            sim.after(ofMillis(100), () -> first.pause(ofSeconds(3)));
            sim.after(ofMillis(4_200), () -> server.pause(ofMillis(700)));
            sim.run();
            assertThat(List.of("1-1", "1-2", "1-3", "1-4", duplicate()))
                    .containsExactlyInAnyOrder("1-1", "1-2", "1-3", "1-4");
        }

        private static void writeInvoice(long delayMillis) throws InterruptedException {
            Thread.sleep(delayMillis);
            try (Jedis jedis = new Jedis("redis", 6379)) {
                assertThat(jedis.set("lock", "mine", setParams().nx().px(1_000)))
                        .isEqualTo("OK");
                Thread.sleep(200);
                jedis.rpush("invoices", "1-2");
                jedis.del("lock");
            }
        }

        abstract String duplicate();
    }

    static final class DuplicateInvoice extends TwoMistakes {
        @Override
        String duplicate() {
            return "1-2";
        }
    }

    static final class DuplicateCharge extends TwoMistakes {
        @Override
        String duplicate() {
            return "1-4";
        }
    }

    private static List<Cause> causes(Class<? extends Simulation> type) {
        return Patterns.of(TracedRun.of(type, 1).chronicle());
    }

    @Test
    void lock_is_blamed_for_a_value_that_both_holders_wrote() {
        Cause cause = causes(DuplicateInvoice.class).get(0);

        assertThat(cause.kind()).isEqualTo(Cause.Kind.EXPIRED_LOCK);
        assertThat(String.join("\n", cause.details()))
                .contains("first continued with RPUSH invoices 1-2", "second sent RPUSH invoices 1-2");
    }

    @Test
    void lock_is_not_blamed_for_a_value_that_a_retry_repeated() {
        Chronicle run = TracedRun.of(DuplicateCharge.class, 1).chronicle();

        assertThat(run.violation().orElseThrow().text()).contains("1-4");
        assertThat(Patterns.of(run)).noneMatch(cause -> cause.kind() == Cause.Kind.EXPIRED_LOCK);
    }
}
