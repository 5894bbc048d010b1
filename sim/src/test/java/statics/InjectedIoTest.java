package statics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import services.Runs;

/** The test uses each class first, and the bytecode of those classes does not show that they write files. */
class InjectedIoTest {
    private static final Runs RUNS = new Runs(InjectedIoTest.class);

    static final class NestedStore {
        static final List<Object> ROWS = new ArrayList<>();

        static void put(Callable<?> io) throws Exception {
            ROWS.add(io.call());
        }

        private NestedStore() {}
    }

    private static Path write() throws Exception {
        return Files.writeString(Path.of("/rows"), "row");
    }

    private static void restart(Sim sim, Callable<?> work) {
        sim.server("store", () -> {
            assertThat(work.call()).isNotNull();
            Thread.sleep(5000);
        });
        sim.run(Faults.of(FaultKind.POWER_LOSS).during(Duration.ofSeconds(4)));
    }

    static void nested(Sim sim) {
        NestedStore.ROWS.clear();
        restart(sim, () -> {
            NestedStore.put(InjectedIoTest::write);
            return "";
        });
    }

    static void withHolder(Sim sim) {
        InjectedStore.Holder.ROWS.clear();
        restart(sim, () -> InjectedStore.put(InjectedIoTest::write));
    }

    @Test
    void restart_rejects_shared_state_of_a_class_that_writes_files() {
        assertThat(RUNS.failure("nested")).contains("NestedStore.ROWS would keep its value in a restart");
        assertThat(RUNS.failure("withHolder")).contains("Holder.ROWS would keep its value in a restart");
    }

    @SimTest(seeds = 3)
    void helper_that_is_called_after_the_write_collects_results(Sim sim) {
        NestedStore.ROWS.clear();
        restart(sim, () -> NestedStore.ROWS.add(write()));
        assertThat(NestedStore.ROWS).isNotEmpty();
    }
}

final class InjectedStore {
    static final class Holder {
        static final List<Object> ROWS = new ArrayList<>();

        private Holder() {}
    }

    static boolean put(Callable<?> io) throws Exception {
        return Holder.ROWS.add(io.call());
    }

    private InjectedStore() {}
}
