package com.github.benmanes.caffeine;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;

class EvictionTest {
    @SimTest
    void each_value_is_cached_or_reported_once(Sim sim) {
        Queue<String> written = new ConcurrentLinkedQueue<>(), removed = new ConcurrentLinkedQueue<>();
        AtomicReference<Cache<Integer, String>> cache = new AtomicReference<>();
        long size = sim.pick("size", 1, 4), direct = sim.pick("direct", 0, 1);
        sim.workload("app", () -> {
            cache.set(Caffeine.newBuilder()
                    .maximumSize(size)
                    .executor(direct == 1 ? Runnable::run : Executors.newFixedThreadPool(2))
                    .<Integer, String>removalListener((key, value, cause) -> removed.add(key + "=" + value))
                    .build());
            return id -> new Random().ints(3, 0, 6).distinct().forEach(key -> {
                switch (new Random().nextInt(10)) {
                    case 0 -> cache.get().invalidate(key);
                    case 1 -> cache.get().invalidateAll();
                    case 2, 3 -> cache.get().get(key, absent -> written.add(key + "=" + id) ? id : null);
                    case 4 -> cache.get().asMap().compute(key, (same, old) -> written.add(key + "=" + id) ? id : null);
                    case 5 ->
                        Optional.ofNullable(cache.get().asMap().replace(key, id))
                                .ifPresent(old -> written.add(key + "=" + id));
                    default -> cache.get().put(key, written.add(key + "=" + id) ? id : null);
                }
            });
        });
        sim.run();
        sim.await(
                "each removal is reported",
                ofSeconds(10),
                () -> removed.size() + cache.get().estimatedSize() == written.size());
        assertThat(removed).doesNotHaveDuplicates().isSubsetOf(written);
    }
}
