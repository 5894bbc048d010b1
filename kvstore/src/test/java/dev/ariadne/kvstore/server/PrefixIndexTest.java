package dev.ariadne.kvstore.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PrefixIndexTest {
    private final Random random = new Random(1);

    @Test
    void matches_equal_those_of_a_scan() {
        PrefixIndex<String> index = new PrefixIndex<>();
        Set<String> prefixes = new HashSet<>();
        for (int i = 0; i < 3_000; i++) {
            String prefix = word(4);
            if (prefixes.remove(prefix)) {
                index.remove(Bytes.utf8(prefix), prefix);
            } else {
                prefixes.add(prefix);
                index.add(Bytes.utf8(prefix), prefix);
            }
            String key = word(6);
            List<String> found = new ArrayList<>();
            index.forEachMatch(Bytes.utf8(key), found::add);
            assertThat(found)
                    .as(key)
                    .containsExactlyInAnyOrderElementsOf(
                            prefixes.stream().filter(key::startsWith).toList());
        }
    }

    private String word(int lengthMax) {
        StringBuilder word = new StringBuilder();
        random.ints(random.nextInt(lengthMax + 1), 0, 3).forEach(letter -> word.append("\0aé".charAt(letter)));
        return word.toString();
    }
}
