package dev.ariadne.sim.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.ProgramRun;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import programs.MethodTypes;

/** Tests concurrent runs in one JVM, which share the JDK's internal tables. */
@Tag("live")
class SideBySideTest {
    @Test
    @Timeout(120)
    void runs_that_contend_for_a_jdk_table_do_not_block_each_other() {
        ExecutorService threads = Executors.newFixedThreadPool(2);
        try {
            List<CompletableFuture<String>> together = LongStream.of(1, 2)
                    .mapToObj(seed -> CompletableFuture.supplyAsync(() -> play(seed), threads))
                    .toList();
            assertThat(together.stream().map(CompletableFuture::join)).containsExactly(play(1), play(2));
        } finally {
            threads.shutdownNow();
        }
    }

    private static String play(long seed) {
        ProgramRun run = ProgramRun.of(seed, JavaProgram.of(MethodTypes.class));
        assertThat(run.failure()).isEmpty();
        return run.hash();
    }
}
