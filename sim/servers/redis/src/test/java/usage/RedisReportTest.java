package usage;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.cause.Cause;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.redis.Redis;
import io.lettuce.core.RedisClient;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.params.SetParams;

@NeedsServer
class RedisReportTest {
    /** Two workers increment a counter under a lock that lasts a second. The run always ends with a failure, so that it has a report. */
    private abstract static class Workers implements Simulation {
        @Override
        public void run(Sim sim) {
            Redis redis = Redis.on(sim, "redis");
            Machine first = sim.client("first", () -> increment(0, firstWorkMillis()));
            sim.client("second", () -> increment(100, 10));
            sim.after(ofMillis(50), () -> disturb(first));
            sim.run();
            throw Simulator.of(sim).fail("the counter is " + redis.get("counter"));
        }

        private void increment(long delayMillis, long workMillis) throws InterruptedException {
            Thread.sleep(delayMillis);
            try (Jedis jedis = new Jedis("redis", 6379)) {
                while (!tryLock(jedis)) {
                    Thread.sleep(100);
                }
                String counter = jedis.get("counter");
                Thread.sleep(workMillis);
                jedis.set("counter", counter == null ? "1" : "2");
                jedis.del("lock:counter");
            }
        }

        boolean tryLock(Jedis jedis) {
            return jedis.set("lock:counter", "mine", SetParams.setParams().nx().px(1_000)) != null;
        }

        long firstWorkMillis() {
            return 200;
        }

        void disturb(Machine first) {}
    }

    static class Paused extends Workers {
        @Override
        void disturb(Machine first) {
            first.pause(ofSeconds(3));
        }
    }

    static final class PausedWithScript extends Paused {
        @Override
        boolean tryLock(Jedis jedis) {
            String script = """
                    if redis.call('exists', KEYS[1]) == 1 then return 0 end
                    redis.call('hincrby', KEYS[1], 'owner', 1)
                    return redis.call('pexpire', KEYS[1], 1000)
                    """;
            return jedis.eval(script, List.of("lock:counter"), List.of()).equals(1L);
        }
    }

    static final class Slow extends Workers {
        @Override
        long firstWorkMillis() {
            return 2_000;
        }
    }

    static final class BrieflyPaused extends Workers {
        @Override
        void disturb(Machine first) {
            first.pause(ofMillis(500));
        }
    }

    static final class Killed extends Workers {
        @Override
        void disturb(Machine first) {
            first.kill();
        }
    }

    /** The workers open a new connection for each command, so they do not notice the restart. */
    static final class Restarted implements Simulation {
        @Override
        public void run(Sim sim) {
            Machine server = Redis.on(sim, "redis").machine();
            sim.clients(2, client -> {
                Thread.sleep(500L * client.id());
                try (Jedis jedis = new Jedis("redis", 6379)) {
                    assertThat(jedis.set(
                                    "lock",
                                    client.name(),
                                    SetParams.setParams().nx().ex(60)))
                            .isEqualTo("OK");
                }
                Thread.sleep(1_000);
                try (Jedis jedis = new Jedis("redis", 6379)) {
                    assertThat(jedis.getDel("lock")).isEqualTo(client.name());
                }
            });
            sim.after(ofMillis(700), server::kill);
            sim.after(ofMillis(800), server::start);
            sim.run();
        }
    }

    @Test
    void lock_that_a_restart_lost_is_a_cause() {
        Cause cause = TracedRun.of(Restarted.class, 1).causes().get(0);

        assertThat(cause.summary()).contains("was lost in a restart at 0.80", "client2 then acquired it");
        assertThat(cause.details()).anyMatch(line -> line.contains("client1 deleted the lock of another holder"));
    }

    @Test
    void lock_that_expired_during_a_pause_is_the_first_cause() {
        TracedRun run = TracedRun.of(Paused.class, 1);

        assertThat(run.failure()).endsWith("the counter is 1");
        assertThat(String.join("\n", run.causes().get(0).lines())
                        .replaceAll("\\.java:\\d+", ".java:N")
                        .replaceAll("\\d\\.\\d{3} s", "T"))
                .isEqualTo("""
                        The Redis lock "lock:counter" expired at T while its holder first was paused, and second then acquired it.
                          at T, first acquired the lock with SET lock:counter mine NX PX 1000 at RedisReportTest.java:N
                          at T, first was paused for 3 s
                          at T, the key expired
                          at T, second acquired the lock with SET lock:counter mine NX PX 1000 at RedisReportTest.java:N
                          at T, first continued with SET counter 1 to redis:6379 at RedisReportTest.java:N
                          at T, first still relied on the lock in DEL lock:counter at RedisReportTest.java:N""");
    }

    @Test
    void lock_that_a_script_acquired_is_recognized() {
        assertThat(TracedRun.of(PausedWithScript.class, 1).causes().get(0).summary())
                .contains("\"lock:counter\" expired", "first was paused");
    }

    @Test
    void lock_that_expired_during_slow_work_is_a_cause() {
        assertThat(TracedRun.of(Slow.class, 1).causes().get(0).summary())
                .contains("\"lock:counter\" expired", "first was still working");
    }

    @Test
    void lock_is_not_blamed_if_it_outlasted_the_pause_or_its_holder_crashed() {
        TracedRun killed = TracedRun.of(Killed.class, 1);

        assertThat(killed.linesWith("key lock:counter expired")).hasSize(1);
        assertThat(killed.causes()).extracting(Cause::kind).doesNotContain(Cause.Kind.EXPIRED_LOCK);
        assertThat(TracedRun.of(BrieflyPaused.class, 1).causes())
                .extracting(Cause::kind)
                .doesNotContain(Cause.Kind.EXPIRED_LOCK);
    }

    /** Each command carries the number of its own source line. */
    static final class EventLoop implements Simulation {
        @Override
        public void run(Sim sim) {
            Redis redis = Redis.on(sim, "redis");
            sim.client("lettuce", () -> {
                try (RedisClient client = RedisClient.create(redis.url())) {
                    var commands = client.connect().sync();
                    for (int i = 0; i < 10; i++) {
                        commands.echo(line());
                        commands.echo(line());
                    }
                }
            });
            sim.run();
        }

        private static String line() {
            return Integer.toString(new Throwable().getStackTrace()[1].getLineNumber());
        }
    }

    @Test
    void command_that_an_event_loop_sends_has_the_line_of_its_caller() {
        assertThat(TracedRun.of(EventLoop.class, 1).linesWith("request to redis:6379"))
                .filteredOn(line -> line.contains("ECHO"))
                .hasSize(20)
                .allMatch(line -> line.matches(".*\"ECHO (\\d+)\" +at RedisReportTest.java:\\1, via .*"));
    }

    @Test
    void trace_shows_commands_with_their_source_lines_and_replies() {
        TracedRun run = TracedRun.of(Paused.class, 1);

        assertThat(run.linesWith("request to redis:6379"))
                .anyMatch(line -> line.matches(".*\"GET counter\" +at RedisReportTest.java:\\d+.*"));
        assertThat(run.linesWith("SET lock:counter mine NX PX 1000 -> "))
                .anyMatch(line -> line.endsWith("-> OK"))
                .anyMatch(line -> line.endsWith("-> (nil)"));
    }
}
