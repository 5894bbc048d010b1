package frameworks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Objects;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import org.objectweb.asm.Opcodes;

class OldLibrariesTest {
    @SimTest(seeds = 2)
    void program_uses_its_own_versions_of_asm_and_guava(Sim sim) {
        sim.client("legacy", client -> {
            assertThrows(NoSuchFieldException.class, () -> Opcodes.class.getField("ASM6"));
            // Guava 21 removed this method.
            assertEquals("Old{a=1}", Objects.toStringHelper("Old").add("a", 1).toString());
        });
        sim.run();
        Runs.printHash(sim, "old libraries");
    }
}
