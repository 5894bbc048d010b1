package programs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Tests without machines share JUnit's classes, so their class lifecycle runs once. */
class JunitWithoutMachinesTest {
    private static final AtomicInteger SET_UPS = new AtomicInteger();
    private static final Set<Long> SEEDS = ConcurrentHashMap.newKeySet();

    @BeforeAll
    static void setUp() {
        SET_UPS.incrementAndGet();
    }

    @BeforeEach
    void record(Sim sim, TestInfo info) {
        assertThat(info.getDisplayName()).isEqualTo("seed " + sim.seed());
        SEEDS.add(sim.seed());
    }

    @SimTest(seeds = 20)
    void class_lifecycle_runs_once_for_all_seeds(Sim sim) {
        sim.after(Duration.ofMillis(1), () -> {});
        sim.runFor(Duration.ofSeconds(1));
        assertThat(SET_UPS).hasValue(1);
    }

    @AfterAll
    static void tearDown() {
        assertThat(SEEDS).hasSize(20);
    }
}
