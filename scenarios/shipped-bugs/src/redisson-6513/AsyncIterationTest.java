package org.redisson;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.redisson.api.AsyncIterator;
import org.redisson.api.RMap;
import org.redisson.api.RSet;
import org.redisson.api.RedissonClient;
import org.redisson.api.options.KeysScanOptions;
import org.redisson.client.codec.StringCodec;
import org.redisson.config.Config;
import org.redisson.config.ConstantDelay;

class AsyncIterationTest {
    private static final List<String> NAMES =
            IntStream.range(0, 12).mapToObj(i -> "item-" + i).toList();

    @SimTest(strict = true)
    void iteration_returns_every_element_or_fails(Sim sim) {
        iterate(sim, false);
        // A SCAN cursor is not valid after a restart, so the server keeps running.
        sim.run(Faults.usual().without(FaultKind.CRASH, FaultKind.STOP));
    }

    @SimTest(strict = true)
    void iteration_handles_empty_results_and_server_errors(Sim sim) {
        iterate(sim, true);
        sim.run();
    }

    private static void iterate(Sim sim, boolean edgeCases) {
        Redis redis = Redis.on(sim, "redis").setting("hash-max-listpack-entries", 0);
        sim.workload("app", () -> {
                    Config config = new Config()
                            .setCodec(StringCodec.INSTANCE)
                            .setThreads(2)
                            .setNettyThreads(2);
                    config.useSingleServer()
                            .setAddress(redis.url())
                            .setConnectionMinimumIdleSize(1)
                            .setConnectionPoolSize(4)
                            .setTimeout(1000)
                            .setConnectTimeout(2000)
                            .setRetryAttempts(1)
                            .setRetryDelay(new ConstantDelay(ofMillis(500)));
                    RedissonClient client = Redisson.create(config);
                    RMap<String, String> map = client.getMap("map");
                    RSet<String> set = client.getSet("set");
                    for (String name : NAMES) {
                        redis.command("HSET", "map", name, "value-" + name);
                        redis.command("SADD", "set", name);
                        redis.command("SET", name, "text");
                    }
                    Random random = new Random();
                    return id -> {
                        int count = List.of(2, 5, 50).get(random.nextInt(3));
                        KeysScanOptions scan = KeysScanOptions.defaults().chunkSize(count);
                        switch (random.nextInt(edgeCases ? 7 : 3)) {
                            case 0 ->
                                assertThat(drain(map.entrySetAsync(count)))
                                        .as("map entries")
                                        .allMatch(entry -> entry.getValue().equals("value-" + entry.getKey()))
                                        .extracting(Map.Entry::getKey)
                                        .hasSameElementsAs(NAMES);
                            case 1 ->
                                assertThat(drain(set.iteratorAsync(count)))
                                        .as("set members")
                                        .hasSameElementsAs(NAMES);
                            case 2 ->
                                assertThat(drain(client.getKeys().getKeysAsync(scan)))
                                        .as("all keys")
                                        .containsAll(NAMES);
                            case 3 ->
                                assertThat(drain(client.getSet("absent").iteratorAsync()))
                                        .as("members of an absent set")
                                        .isEmpty();
                            case 4 ->
                                assertThat(drain(client.getKeys().getKeysAsync(scan.pattern("item-7"))))
                                        .as("matching keys")
                                        .containsOnly("item-7");
                            case 5 ->
                                assertThat(drain(map.entrySetAsync("item-7", count)))
                                        .as("matching entries")
                                        .extracting(Map.Entry::getKey)
                                        .containsOnly("item-7");
                            default ->
                                assertThat(catchThrowable(
                                                () -> drain(client.getSet("map").iteratorAsync())))
                                        .as("error for a key of the wrong type")
                                        .isInstanceOf(ExecutionException.class);
                        }
                    };
                })
                .threads(2);
    }

    /** Returns all elements, including the duplicates that SCAN permits. */
    private static <T> List<T> drain(AsyncIterator<T> iterator) throws Exception {
        List<T> elements = new ArrayList<>();
        while (await(iterator.hasNext())) {
            elements.add(await(iterator.next()));
            assertThat(elements.size()).as("the iteration ends").isLessThan(1000);
        }
        return elements;
    }

    private static <T> T await(CompletionStage<T> step) throws Exception {
        assertThat(step.handle((value, failure) -> true))
                .as("each step succeeds or fails")
                .succeedsWithin(ofSeconds(120));
        return step.toCompletableFuture().get();
    }
}
