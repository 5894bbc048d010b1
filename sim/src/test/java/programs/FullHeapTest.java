package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.FileOutputStream;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

@Tag("live")
class FullHeapTest {
    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 1)
        void largeFile(Sim sim) {
            sim.client("archive", client -> {
                SplittableRandom random = new SplittableRandom(1);
                byte[] block = new byte[1 << 16];
                try (FileOutputStream file = new FileOutputStream("segments.bin")) {
                    for (int i = 0; i < 5_000; i++) {
                        random.nextBytes(block);
                        file.write(block);
                    }
                }
            });
            sim.run();
        }
    }

    static final class Launch {
        private Launch() {}

        public static void main(String[] arguments) {
            System.out.println(new Launches(Samples.class).failures("largeFile"));
        }
    }

    @Test
    void disk_that_exceeds_the_heap_fails_with_its_machine_and_its_file() {
        assertThat(RealJvm.run(Launch.class, "-Xmx160m"))
                .containsSubsequence("archive: its disk holds ", "heap", "segments.bin", "-Xmx")
                .doesNotContain("OutOfMemoryError", "not deterministic");
    }
}
