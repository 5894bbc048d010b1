package usage;

import static dev.ariadne.sim.nemesis.FaultKind.CRASH;
import static dev.ariadne.sim.nemesis.FaultKind.PARTITION;
import static dev.ariadne.sim.nemesis.FaultKind.PAUSE;
import static dev.ariadne.sim.nemesis.FaultKind.RESET;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulation;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisDataException;

@NeedsServer
@Tag("rotated")
class RedisDeterminismTest {
    /** {@code -Dredis.seeds} raises the number for a longer check. */
    private static final int SEEDS = Integer.getInteger("redis.seeds", 3);

    /** Clients send the commands whose results depend on chance, on hash order, on time or on other clients. */
    static final class Mix implements Simulation {
        /** Each # stands for a random number. */
        private static final List<String> COMMANDS = """
                SADD set m# m# m# m#
                SPOP set
                SRANDMEMBER set 5
                SMEMBERS set
                HSET hash f# 1 f# 2
                HRANDFIELD hash 3
                HGETALL hash
                ZADD zset # m#
                ZRANDMEMBER zset 2
                MSET k# 1 k# 2 k# 3
                SET e# 1 PX 1#
                PTTL e#
                RANDOMKEY
                KEYS *
                SCAN # COUNT 5
                UNLINK set
                RPUSH list #
                BLPOP list 0.3
                XADD stream * n #
                XREAD BLOCK 200 STREAMS stream $
                PUBLISH news #
                TIME
                INFO everything
                CLIENT LIST
                CONFIG GET *max*
                CONFIG GET dir
                ACL GENPASS
                SLOWLOG GET
                MEMORY USAGE hash
                EVAL return{math.random(1e6),redis.call('SRANDMEMBER','set'),redis.call('TIME')} 0
                """.lines().toList();

        @Override
        public void run(Sim sim) {
            Redis.on(sim, "redis")
                    .setting("appendonly", "yes")
                    .setting("notify-keyspace-events", "Ex")
                    .setting("set-max-intset-entries", 0)
                    .setting("hash-max-listpack-entries", 0)
                    .setting("zset-max-listpack-entries", 0);
            sim.clients(3, client -> {
                Random random = new Random();
                for (int batch = 0; batch < 8; batch++) {
                    client.retry(() -> sendBatch(random));
                }
            });
            sim.clients(2, client -> client.attempt(Mix::listen));
            sim.run(Faults.of(CRASH, PARTITION, PAUSE, RESET).during(ofSeconds(3)));
        }

        private static void sendBatch(Random random) throws InterruptedException {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                for (int i = 0; i < 12; i++) {
                    String command = COMMANDS.get(random.nextInt(COMMANDS.size()));
                    while (command.contains("#")) {
                        command = command.replaceFirst("#", Integer.toString(random.nextInt(200)));
                    }
                    String[] words = command.split(" ", -1);
                    try {
                        jedis.sendCommand(
                                Protocol.Command.valueOf(words[0]), Arrays.copyOfRange(words, 1, words.length));
                    } catch (JedisDataException e) {
                        throw new AssertionError(command, e);
                    }
                    Thread.sleep(random.nextInt(20));
                }
            }
        }

        /** Receives expiry notifications and messages until a read times out. */
        private static void listen() {
            try (Jedis jedis = new Jedis("redis", 6379)) {
                jedis.sendCommand(Protocol.Command.PSUBSCRIBE, "*");
                while (true) {
                    jedis.getConnection().getOne();
                }
            }
        }
    }

    @Test
    void mixed_workload_under_faults_repeats_its_hash_with_and_without_a_trace() {
        for (int seed = 1; seed <= SEEDS; seed++) {
            TracedRun run = TracedRun.of(Mix.class, seed);
            System.out.println("seed " + seed + " hash " + run.hash());

            assertThat(run.failure()).isEmpty();
            assertThat(Simulator.of(run.sim()).faultCounts().values()).anyMatch(count -> count > 0);
            assertThat(run.linesWith(" -> ")).hasSizeGreaterThan(288);
            assertThat(TracedRun.untracedHash(Mix.class, seed))
                    .as("seed %d", seed)
                    .isEqualTo(run.hash());
        }
    }

    @Test
    void hash_order_and_random_members_differ_between_seeds() {
        Set<Object> orders = new HashSet<>();
        Set<Object> samples = new HashSet<>();
        for (int seed : new int[] {1, 2, 3, 1}) {
            TracedRun.of(
                    sim -> {
                        Redis redis = Redis.on(sim, "redis");
                        IntStream.range(0, 30).forEach(i -> redis.command("SET", "k" + i, "1"));
                        IntStream.range(0, 30).forEach(i -> redis.command("SADD", "numbers", Integer.toString(i)));
                        orders.add(redis.command("KEYS", "*"));
                        samples.add(redis.command("SRANDMEMBER", "numbers", "-20"));
                    },
                    seed);
        }

        assertThat(orders).hasSize(3);
        assertThat(samples).hasSize(3);
    }

    @Test
    @InFallback
    void reply_that_cannot_repeat_is_the_first_line_in_which_two_traces_differ() {
        // A script can call INFO, whose unfiltered result contains the name of the temporary folder.
        Simulation leak = sim -> Redis.on(sim, "redis")
                .command("EVAL", "return string.match(redis.call('INFO'), 'config_file:%S*')", "0");
        TracedRun first = TracedRun.of(leak, 1);
        TracedRun second = TracedRun.of(leak, 1);

        assertThat(first.hash()).isNotEqualTo(second.hash());
        assertThat(first.lines().stream()
                        .filter(line -> !second.lines().contains(line))
                        .findFirst()
                        .orElseThrow())
                .contains("EVAL", "config_file");
    }
}
