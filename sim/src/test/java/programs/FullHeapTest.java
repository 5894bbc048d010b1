package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.RealJvm;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.io.FileOutputStream;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import searching.Launches;

@Tag("live")
@Tag("rotated")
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

        @SimTest(seeds = 1)
        void rewrittenFile(Sim sim) {
            sim.client("archive", client -> {
                SplittableRandom random = new SplittableRandom(1);
                byte[] block = new byte[1 << 16];
                for (int round = 0; round < 20; round++) {
                    try (FileOutputStream file = new FileOutputStream("segments.bin")) {
                        for (int i = 0; i < 300; i++) {
                            random.nextBytes(block);
                            file.write(block);
                        }
                        file.getFD().sync();
                    }
                }
            });
            sim.run();
        }

        /** Stands for a seed that fills the heap only together with other seeds. */
        @SimTest(seeds = 2)
        void crowded(Sim sim) {
            sim.client("client", () -> Thread.sleep(1));
            sim.run();
            boolean isFirstTime = sim.seed() == 2 && System.setProperty("samples.seen.crowded", "") == null;
            sim.always(FailureType.FULL_HEAP.label, !isFirstTime, () -> "planted");
        }
    }

    static final class Launch {
        private Launch() {}

        public static void main(String[] arguments) {
            System.out.println(new Launches(Samples.class).failures(System.getProperty("sample")));
        }
    }

    @Test
    void disk_that_exceeds_the_heap_fails_with_its_machine_and_its_file() {
        assertThat(RealJvm.run(Launch.class, "-Xmx160m", "-Dsample=largeFile"))
                .containsSubsequence("archive: its disk holds ", "heap", "segments.bin", "-Xmx")
                .doesNotContain("OutOfMemoryError", "not deterministic");
    }

    @Test
    void garbage_is_not_mistaken_for_a_full_heap() {
        assertThat(RealJvm.run(Launch.class, "-Xmx160m", "-XX:+DisableExplicitGC", "-Dsample=rewrittenFile")
                        .lines())
                .contains("[]");
    }

    @Test
    void run_that_fits_alone_is_not_called_nondeterministic() {
        assertThat(new Launches(Samples.class).failures("crowded", "shrink=0"))
                .singleElement()
                .asString()
                .contains("fits into the heap when it runs alone")
                .doesNotContain("not deterministic");
    }
}
