package programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import searching.Launches;

/** Checks which parts of a simulated test the build's own JUnit execution performs on the real JVM. */
class OuterExecutionTest {
    private static final Launches SAMPLES = new Launches(Samples.class);

    /** The steps on the real JVM. Each run has its own copy of this list. */
    private static final List<String> STEPS = new ArrayList<>();

    @BeforeEach
    void forgetSteps() {
        STEPS.clear();
    }

    @ParameterizedTest
    @ValueSource(strings = {"passes", "has_a_value"})
    void only_the_watchers_of_a_test_on_a_machine_run_outside(String test) {
        assertThat(SAMPLES.results(test)).singleElement().asString().startsWith("SUCCESSFUL");
        assertThat(STEPS).containsExactly("watcher");
    }

    @ParameterizedTest
    @ValueSource(strings = {"has_a_method_source", "has_a_real_thread"})
    void class_set_up_runs_outside_if_the_test_may_need_it_there(String test) {
        assertThat(SAMPLES.results(test)).singleElement().asString().startsWith("SUCCESSFUL");
        assertThat(STEPS).containsExactly("beforeAll callback", "@BeforeAll", "watcher");
    }

    @Test
    void class_set_up_runs_outside_only_if_the_filters_keep_an_ordinary_test() {
        PostDiscoveryFilter onlySimulated =
                test -> FilterResult.includedIf(!test.getDisplayName().equals("is_ordinary()"));
        assertThat(Launches.execute(SAMPLES.request("passes")
                        .selectors(selectMethod(Samples.class, "is_ordinary"))
                        .filters(onlySimulated)))
                .hasSize(1);
        assertThat(STEPS).containsExactly("watcher");

        assertThat(SAMPLES.results("is_ordinary")).containsExactly("SUCCESSFUL is_ordinary(): ");
        assertThat(STEPS).contains("@BeforeAll", "constructor", "post-processor", "beforeEach callback");
    }

    @Test
    void conditions_are_evaluated_on_the_real_jvm_without_an_instance() {
        assertThat(SAMPLES.report("needs_the_user_of_a_machine")).startsWith("skipped");
        assertThat(SAMPLES.failures("is_disabled"))
                .containsExactly(
                        "skipped: broken (Ariadne calls no @BeforeAll or @AfterAll method for a disabled test.)");
        assertThat(STEPS).isEmpty();
    }

    @Test
    void condition_that_reads_the_instance_gets_one() {
        assertThat(SAMPLES.report("asks_its_instance")).startsWith("skipped");
        assertThat(STEPS).contains("constructor");
    }

    @Test
    void ide_can_run_a_disabled_test() {
        assertThat(Launches.execute(SAMPLES.request("is_disabled")
                        .configurationParameter("junit.jupiter.conditions.deactivate", "org.junit.*Disabled*")))
                .map(Object::toString)
                .containsExactly("SUCCESSFUL is_disabled(): ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"passes", "has_a_real_thread"})
    void launcher_without_the_filter_does_not_run_the_test_unsimulated(String test) {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enablePostDiscoveryFilterAutoRegistration(false)
                        .build())
                .execute(SAMPLES.request(test).build(), results);
        assertThat(results.getSummary().getFailures())
                .singleElement()
                .satisfies(failure -> assertThat(failure.getException()).hasMessageContaining("cannot be simulated"));
    }

    @Test
    void default_timeout_of_junit_applies() {
        assertThat(Launches.execute(SAMPLES.request("blocks")
                        .configurationParameter("junit.jupiter.execution.timeout.default", "1 h")
                        .configurationParameter("junit.jupiter.execution.timeout.testtemplate.method.default", "50ms")))
                .singleElement()
                .asString()
                .contains("FAILED", "timed out after 50 ms");
    }

    @Test
    void repetitions_stop_at_their_failure_threshold() {
        assertThat(SAMPLES.failures("always_fails"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("planted"),
                        second -> assertThat(second).isEqualTo("skipped: Failure threshold [1] exceeded"));
    }

    static final class Recorder
            implements BeforeAllCallback, BeforeEachCallback, TestInstancePostProcessor, TestWatcher {
        @Override
        public void beforeAll(ExtensionContext context) {
            STEPS.add("beforeAll callback");
        }

        @Override
        public void postProcessTestInstance(Object instance, ExtensionContext context) {
            STEPS.add("post-processor");
        }

        @Override
        public void beforeEach(ExtensionContext context) {
            STEPS.add("beforeEach callback");
        }

        @Override
        public void testSuccessful(ExtensionContext context) {
            STEPS.add("watcher");
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    @ExtendWith(Recorder.class)
    static class Samples {
        private final boolean isBroken = STEPS.add("constructor");

        @BeforeAll
        static void setUp() {
            STEPS.add("@BeforeAll");
        }

        @Test
        void is_ordinary() {}

        @Test
        @OnMachine
        void passes() {
            assertThat(STEPS).contains("@BeforeAll", "constructor", "post-processor", "beforeEach callback");
        }

        @ParameterizedTest
        @ValueSource(ints = 1)
        @OnMachine
        void has_a_value(int value) {}

        static List<Integer> counts() {
            return List.of(STEPS.size());
        }

        @ParameterizedTest
        @MethodSource("counts")
        @OnMachine
        void has_a_method_source(int count) {
            assertThat(count).isEqualTo(2);
        }

        @SimTest(seeds = 1)
        void has_a_real_thread(Sim sim) {
            sim.client("client", () -> Thread.sleep(1));
            sim.run();
        }

        @Test
        @OnMachine
        @EnabledIfSystemProperty(named = "user.name", matches = "ariadne")
        void needs_the_user_of_a_machine() {}

        @SimTest(seeds = 1)
        void blocks(Sim sim) throws InterruptedException {
            new CountDownLatch(1).await();
        }

        @RepeatedTest(value = 2, failureThreshold = 1)
        @OnMachine
        void always_fails() {
            throw new AssertionError("planted");
        }

        @Test
        @OnMachine
        @Disabled("broken")
        void is_disabled() {}

        boolean isBroken() {
            return isBroken;
        }

        @Test
        @OnMachine
        @DisabledIf("isBroken")
        void asks_its_instance() {}
    }
}
