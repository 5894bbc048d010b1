package org.jdbi.v3.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.postgres.Postgres;
import dev.ariadne.sim.workload.Concurrently;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;
import org.jdbi.v3.core.cache.JdbiCache;
import org.jdbi.v3.core.cache.internal.DefaultJdbiCacheBuilder;
import org.jdbi.v3.core.cache.internal.DefaultJdbiCacheStats;
import org.jdbi.v3.core.statement.ColonPrefixSqlParser;
import org.jdbi.v3.core.statement.SqlStatements;

/** Checks small statement caches during concurrent loads, hits and evictions. */
class StatementCacheTest {
    @SimTest(strict = true)
    void cache_returns_loaded_values_and_stays_bounded(Sim sim) {
        sim.workload("app", id -> {
                    int size = 1 + random(3);
                    int keys = size + random(4);
                    JdbiCache<Integer, String> cache =
                            DefaultJdbiCacheBuilder.builder().maxSize(size).buildWithLoader(key -> "value" + key);
                    Concurrently.run(() -> read(cache, keys), () -> read(cache, keys), () -> read(cache, keys));
                    for (int key = 0; key < keys + size + 2; key++) {
                        assertThat(cache.get(key)).isEqualTo("value" + key);
                    }
                    DefaultJdbiCacheStats stats = cache.getStats();
                    assertThat(stats.cacheSize()).isBetween(0, size);
                })
                .threads(1);
        sim.run();
    }

    @SimTest(strict = true)
    void queries_return_their_own_results(Sim sim) {
        String url = Postgres.on(sim, "db").url();
        sim.workload("app", () -> {
            Jdbi jdbi = Jdbi.create(url + "?sslmode=disable", "app", "");
            jdbi.getConfig(SqlStatements.class)
                    .setTemplateCache(DefaultJdbiCacheBuilder.builder().maxSize(2))
                    .setSqlParser(new ColonPrefixSqlParser(
                            DefaultJdbiCacheBuilder.builder().maxSize(3)));
            Queue<Handle> handles = new ConcurrentLinkedQueue<>();
            for (int i = 0; i < 4; i++) {
                handles.add(jdbi.open());
            }
            return id -> {
                Handle idle = handles.poll();
                Handle handle = idle == null ? jdbi.open() : idle;
                try {
                    int key = random(4);
                    int suffix = random(2);
                    String result = handle.createQuery("select :id || '/" + key + "/' || <suffix>")
                            .define("suffix", suffix)
                            .bind("id", id)
                            .mapTo(String.class)
                            .one();
                    assertThat(result).isEqualTo(id + "/" + key + "/" + suffix);
                } finally {
                    handles.add(handle);
                }
            };
        });
        sim.run();
    }

    private static void read(JdbiCache<Integer, String> cache, int keys) {
        for (int i = 0; i < 4; i++) {
            int key = random(keys);
            String value = random(2) == 0 ? cache.get(key) : cache.getWithLoader(key, k -> "value" + k);
            assertThat(value).isEqualTo("value" + key);
        }
    }

    private static int random(int bound) {
        return ThreadLocalRandom.current().nextInt(bound);
    }
}
