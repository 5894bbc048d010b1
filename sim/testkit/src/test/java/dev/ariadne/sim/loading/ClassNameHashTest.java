package dev.ariadne.sim.loading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.agent.install.Agent;
import dev.ariadne.sim.hook.classes.ClassHashes;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClassNameHashTest {
    private static final class First {}

    /** The name has the same hash code as that of {@link First} in its lowest 15 bits, so both use one slot of the cache. */
    private static final class Second9502 {}

    @Test
    void classes_that_share_a_cache_slot_keep_their_own_hashes() {
        Agent.install();
        for (Class<?> type : List.of(First.class, Second9502.class, Second9502.class, First.class)) {
            assertThat(ClassHashes.inProgram(type, 0)).isEqualTo(type.getName().hashCode() & Integer.MAX_VALUE);
        }
    }
}
