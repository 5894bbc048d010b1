package dev.ariadne.sim.agent.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ImmutableEnumChecker") // the state of the samples is the subject
class EnumStateTest {
    enum Shard {
        LEFT,
        RIGHT;

        private final Map<String, String> rows = new HashMap<>();

        void store(String key) {
            rows.put(key, key);
        }
    }

    enum Unit {
        METRE,
        FOOT;

        private static final Map<String, Unit> BY_NAME = new HashMap<>();

        static {
            BY_NAME.put("m", METRE);
        }

        static Unit of(String name) {
            return BY_NAME.get(name);
        }
    }

    private static boolean hasStateInLibrary(Class<?> type) throws IOException {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return EnumState.isIn(file.readAllBytes(), /* isLibrary= */ true);
        }
    }

    @Test
    void enum_of_a_library_has_state_if_a_method_changes_its_collection() throws IOException {
        assertThat(hasStateInLibrary(Shard.class)).isTrue();
        assertThat(hasStateInLibrary(Unit.class)).isFalse();
    }
}
