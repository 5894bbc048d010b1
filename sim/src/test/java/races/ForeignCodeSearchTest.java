package races;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import searching.Launches;

/** Checks that the default search reaches into libraries, into the JDK and across timers. */
@Tag("live")
@Tag("rotated")
class ForeignCodeSearchTest {
    private static final Launches SAMPLES = new Launches(ForeignCodeSamples.class);

    @ParameterizedTest
    @CsvSource({
        "fieldOfLibrary, [bytes]",
        "collectionAsArgument, ConcurrentModificationException",
        "streamOfSynchronizedList, ConcurrentModificationException",
        "monitorsInsideJdk, Deadlock",
        "bulkUpdate, [whole]",
        "repeatedFunction, [calls]",
        "inheritedAtomic, [sum]",
        "periodicTask, [sent]",
        "retryAfterTimeout, [charges]",
        "stateAfterTimeout, no free slot",
        "lateConsumer, Deadlock",
        "deepHandshake, [step]",
        "laterPassWithoutConflict, [middle]",
        "workloadOnMachine, [unique]",
        "swallowedAssertion, Swallowed assertion"
    })
    void bug_is_found(String test, String symptom) {
        assertThat(SAMPLES.report(test, "shrink=0")).contains(symptom);
    }

    @ParameterizedTest
    @ValueSource(strings = {"retryAfterTimeout", "collectionAsArgument"})
    void shrunk_plan_replays_with_its_hash(String test) {
        String report = SAMPLES.report(test);
        String plan = System.getProperty("ariadne.top") + "/" + Launches.find("-Dsim.plan=(\\S+)", report);

        assertThat(SAMPLES.report(test, "plan=" + plan, "dataRaces=false"))
                .contains(Launches.find("(hash \\w+)", report));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "idempotentRetry",
                "timeoutReachesTest",
                "wrappedTimeout",
                "timerThrowsOwnException",
                "testThrowsAfterItsWait",
                "testSchedulesItsCheck",
                "testWaitsForLessThanTimeout",
                "testMeasuresTime",
                "testCountsPeriods"
            })
    void stalls_fail_no_correct_test(String test) {
        assertThat(SmallTestSearchTest.outputOfPassing(SAMPLES, test)).contains("schedules passed");
    }

    @Test
    void short_timeout_does_not_limit_the_search() {
        assertThat(SmallTestSearchTest.outputOfPassing(SAMPLES, "shortTimeout")).contains("all orders");
    }

    @Test
    void step_is_not_attributed_to_a_call_that_has_returned() {
        assertThat(SAMPLES.report("listUsedByJdk"))
                .contains("inside a method of numbers")
                .doesNotContain("inside numbers.get");
    }

    @Test
    void wait_whose_success_the_test_asserts_is_not_checked() {
        assertThat(SmallTestSearchTest.outputOfPassing(SAMPLES, "testWaitsInLibrary"))
                .contains(
                        "The test fails if a timeout that it has chosen expires (AssertionFailedError expected: 1 but was: 0)");
    }

    @Test
    void pass_says_how_complete_it_is() {
        assertThat(SmallTestSearchTest.outputOfPassing(SAMPLES, "manySchedules"))
                .contains(
                        "including all schedules with up to 1 switch",
                        "2 switches did not run, because the budget ended");
    }
}
