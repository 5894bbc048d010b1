package dev.ariadne.sim.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.ariadne.sim.junit.launch.Executions;
import dev.ariadne.sim.junit.launch.Launchers;
import dev.ariadne.sim.junit.launch.SelectedTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

class ExecutionsTest {
    private static final AtomicBoolean IS_STOPPED = new AtomicBoolean();

    /** The second test behaves like one that causes a violation: JUnit catches its exception, and starts the third test. */
    @TestMethodOrder(MethodOrderer.MethodName.class)
    static class Violating {
        @Test
        void a_passes() {}

        @Test
        void b_stops_the_run() {
            IS_STOPPED.set(true);
            throw new IllegalStateException("the run has ended");
        }

        @Test
        void c_runs_after_the_violation() {}
    }

    @Test
    void violation_belongs_to_the_test_that_caused_it() throws ReflectiveOperationException {
        IS_STOPPED.set(false);
        List<SelectedTest> tests = Discovery.find(List.of(selectClass(Violating.class)), Map.of());
        List<SelectedTest> reported = new ArrayList<>();
        Executions executions = new Executions(tests, () -> 0, IS_STOPPED::get, reported::add);

        Launchers.execute(Launchers.requestsFor(tests), List.of(), Map.of(), executions);

        assertThat(executions.ended())
                .extracting(execution -> execution.test.method())
                .containsExactly("a_passes");
        assertThat(executions.inProgress()).extracting(SelectedTest::method).containsExactly("b_stops_the_run");
        assertThat(reported).extracting(SelectedTest::method).doesNotContain("c_runs_after_the_violation");
    }
}
