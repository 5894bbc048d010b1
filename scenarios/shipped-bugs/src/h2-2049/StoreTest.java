package org.h2;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;

class StoreTest {
    @SimTest
    void synced_commits_are_durable(Sim sim) {
        Map<String, String> saved = new ConcurrentHashMap<>();
        long delay = sim.pick("auto-commit", 0, 1) * 1000, compaction = sim.pick("compaction", 0, 2);
        sim.embeddedWorkload("app", () -> {
                    MVStore store = new MVStore.Builder()
                            .fileName("store.mv")
                            .pageSplitSize(512)
                            .cacheSize(1)
                            .open();
                    store.setAutoCommitDelay((int) delay);
                    MVMap<String, String> map = store.openMap("data");
                    assertThat(new HashMap<>(map).entrySet()).containsAll(saved.entrySet());
                    return id -> {
                        saved.keySet().stream()
                                .skip(20)
                                .findFirst()
                                .ifPresent(old -> map.remove(old, saved.remove(old)));
                        assertThat(map.put(id, id.repeat(20))).isNull();
                        store.commit();
                        store.sync();
                        saved.put(id, id.repeat(20));
                        switch (id.endsWith("7") ? (int) compaction : 0) {
                            case 1 -> store.compact(90, 16_384);
                            case 2 -> store.compactMoveChunks();
                        }
                    };
                })
                .threads((int) sim.pick("threads", 1, 2))
                .every(ofSeconds(2));
        sim.run(Faults.usual());
    }
}
