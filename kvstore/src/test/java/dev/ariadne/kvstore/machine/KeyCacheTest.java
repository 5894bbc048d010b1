package dev.ariadne.kvstore.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.pcollections.TreePMap;

class KeyCacheTest {
    private final KeyCache keys = new KeyCache(TreePMap.empty());

    @Test
    void behaves_like_a_map_when_the_keys_exceed_the_cache_size() {
        Bytes large = Bytes.wrap(new byte[KeyCache.VALUE_BYTES_MAX + 1]);
        Map<Bytes, Stored> naive = new TreeMap<>();
        SplittableRandom random = new SplittableRandom(1);
        for (int revision = 1; revision <= 30_000; revision++) {
            Bytes key = Bytes.utf8("k" + random.nextInt(2 * KeyCache.CHANGED_MAX));
            assertThat(keys.get(key)).isEqualTo(naive.get(key));
            if (random.nextInt(10) == 0) {
                keys.remove(key);
                naive.remove(key);
            } else {
                Stored stored = new Stored(random.nextInt(10) == 0 ? large : key, revision);
                keys.put(key, stored);
                naive.put(key, stored);
            }
            if (revision % 10_000 == 0) {
                assertThat(keys.tree()).isEqualTo(naive);
            }
        }
    }

    @Test
    void installing_a_snapshot_discards_the_cached_keys() {
        keys.put(Bytes.utf8("k"), new Stored(Bytes.EMPTY, 1));
        keys.replace(TreePMap.empty());
        assertThat(keys.tree()).isEmpty();
    }
}
