package programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.OnMachine;
import dev.ariadne.sim.junit.SimTest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherFactory;
import org.opentest4j.TestAbortedException;
import searching.Launches;

/** Checks the cases in which a failing test could look green. The script .ci/checks/jupiter compares many more cases with plain Jupiter. */
class JupiterOracleTest {
    @Test
    void inherited_nested_test_is_enclosed_by_the_subclass_and_is_replayed_through_it() {
        assertThat(new Launches(Broken.class).report("*"))
                .contains("planted", "JupiterOracleTest$Broken$Rules.hold/")
                .containsPattern("Replay: .*JupiterOracleTest\\$Broken[' ]");
    }

    @Test
    void failed_clean_up_outranks_an_assumption() {
        assertThat(new Launches(FailingCleanUp.class).results("aborts"))
                .singleElement()
                .asString()
                .contains("FAILED", "planted");
    }

    @Test
    void retries_on_a_machine_end_with_the_last_failure() {
        assertThat(statuses("on_machine")).containsExactly("ABORTED", "FAILED");
    }

    @Test
    void failing_seed_is_not_retried_and_its_report_says_so() {
        assertThat(new Launches(Retries.class).results("with_seeds"))
                .singleElement()
                .asString()
                .contains("FAILED", "Ariadne cannot retry a run");
    }

    @Test
    void skipped_test_names_the_class_callbacks_that_it_omits() {
        assertThat(new Launches(DisabledOnMachine.class).report("*"))
                .isEqualTo("skipped: a fixture (Ariadne calls no @BeforeAll or @AfterAll method for a disabled test.)");
    }

    @Test
    void disabled_sim_test_counts_as_a_test() {
        TestPlan plan = LauncherFactory.create()
                .discover(new Launches(DisabledSimTest.class).request("*").build());

        assertThat(plan.countTestIdentifiers(TestIdentifier::isTest)).isOne();
    }

    @Test
    void template_that_only_a_machine_disables_fails() {
        assertThat(new Launches(Retries.class).report("disabled_on_machine"))
                .contains("on the real JVM, but disables it on a machine");
    }

    private static List<String> statuses(String method) {
        return Launches.execute(new Launches(Retries.class).request(method)).stream()
                .map(result -> result.status().name())
                .toList();
    }

    abstract static class Contract {
        abstract boolean isCorrect();

        @Nested
        class Rules {
            @SimTest(seeds = 1)
            void hold(Sim sim) {
                sim.after(Duration.ZERO, () -> {});
                sim.runFor(Duration.ofSeconds(1));
                sim.always("the implementation is correct", isCorrect(), () -> "planted");
            }
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Broken extends Contract {
        @Override
        boolean isCorrect() {
            return false;
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class FailingCleanUp {
        @AfterEach
        void verify() {
            fail("planted");
        }

        @SimTest(seeds = 1)
        void aborts(Sim sim) {
            assumeTrue(false);
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    @OnMachine
    static class DisabledOnMachine {
        @BeforeAll
        static void open() {
            fail("planted");
        }

        @Test
        @Disabled("a fixture")
        void is_skipped() {}
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class DisabledSimTest {
        @SimTest
        @Disabled("a fixture")
        void is_skipped(Sim sim) {}
    }

    /** Offers a second attempt if the first one has failed. */
    static final class RetryOnce implements TestTemplateInvocationContextProvider, TestExecutionExceptionHandler {
        private final AtomicBoolean hasFailed = new AtomicBoolean();

        @Override
        public boolean supportsTestTemplate(ExtensionContext context) {
            return true;
        }

        @Override
        public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
            return IntStream.of(1, 2)
                    .filter(attempt -> attempt == 1 || hasFailed.get())
                    .mapToObj(attempt -> new TestTemplateInvocationContext() {});
        }

        @Override
        public void handleTestExecutionException(ExtensionContext context, Throwable thrown) throws Throwable {
            throw hasFailed.getAndSet(true) ? thrown : new TestAbortedException("retried");
        }
    }

    static final class NotOnMachines implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            return "ariadne".equals(System.getProperty("user.name"))
                    ? ConditionEvaluationResult.disabled("simulated")
                    : ConditionEvaluationResult.enabled("real");
        }
    }

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Retries {
        @OnMachine
        @TestTemplate
        @ExtendWith(RetryOnce.class)
        void on_machine() {
            fail("planted");
        }

        @SimTest(seeds = 1)
        @TestTemplate
        @ExtendWith(RetryOnce.class)
        void with_seeds(Sim sim) {
            fail("planted");
        }

        @OnMachine
        @TestTemplate
        @ExtendWith({RetryOnce.class, NotOnMachines.class})
        void disabled_on_machine() {}
    }
}
