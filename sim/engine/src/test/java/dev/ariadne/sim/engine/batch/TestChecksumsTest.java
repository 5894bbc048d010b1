package dev.ariadne.sim.engine.batch;

import static dev.ariadne.sim.engine.batch.TestChecksums.constantOf;
import static dev.ariadne.sim.engine.batch.TestChecksums.settingsIn;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import com.google.common.io.Resources;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestChecksumsTest {
    static final class Shop {
        static String mode() {
            return System.getProperty("shop.mode") + System.getenv("SHOP_PORT");
        }
    }

    private static Map<String, String> settings(String... names) {
        return Stream.of(names).collect(Collectors.toMap(TestChecksums::constantOf, name -> "value of " + name));
    }

    @Test
    void setting_counts_only_if_a_class_has_its_whole_name() throws IOException {
        String text = Resources.toString(Resources.getResource(getClass(), "TestChecksumsTest$Shop.class"), ISO_8859_1);

        assertThat(settingsIn(text, settings("shop", "shop.mode", "shop.modes", "SHOP_PORT", "PORT")))
                .containsOnlyKeys(constantOf("shop.mode"), constantOf("SHOP_PORT"));
    }

    @Test
    void one_scan_finds_the_same_settings_as_a_search_for_each() {
        Map<String, String> settings = settings("", "a", "aa", "\1\0");
        List<String> bytes = List.of("\0", "\1", "\2", "a", "\1\0");
        Random random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            String text = random.ints(random.nextInt(12), 0, bytes.size())
                    .mapToObj(bytes::get)
                    .collect(Collectors.joining());

            assertThat(settingsIn(text, settings)).isEqualTo(Maps.filterKeys(settings, text::contains));
        }
    }
}
