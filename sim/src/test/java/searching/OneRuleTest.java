package searching;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.engine.finding.AcceptedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A finding fails its test until it is accepted, and a gap is only listed. */
@Tag("live")
class OneRuleTest {
    private static final Launches SAMPLES = new Launches(RuleSamples.class);

    @TempDir
    Path top;

    private List<String> failures(String test, boolean accepts) {
        return SAMPLES.failures(test, "shrink=0", "top=" + top, "accept=" + accepts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            thread_dies_after_a_fault                     | the backend is down
            thread_has_a_bug                              | Dead thread
            thread_of_a_strict_client_dies                | Uncaught NoSuchElementException
            thread_of_an_ordinary_test_dies               | Uncaught NoSuchElementException
            main_thread_dies                              | the ledger is corrupt
            nearly_all_operations_of_an_ordinary_test_fail | so the test checks little
            task_has_a_bug                                | Periodic task ended
            server_exits                                  | server exited with status 3, although no fault had happened
            attempt_has_a_bug                             | Programming error
            code_is_unfinished                            | assertions were not checked
            only_a_dense_run_fails                        | [releases]
            nearly_all_operations_fail                    | so the test checks little
            named_fault_never_happens                     | requests the fault READ_FAILURE, but it never happened
            optional_check_is_requested                   | Busy loop
            optional_check_in_a_strict_test               | Busy loop
            """)
    @Tag("rotated")
    void finding_fails_the_test_until_it_is_accepted(String test, String text) {
        assertThat(failures(test, /* accepts= */ false))
                .singleElement()
                .asString()
                .contains(text);
        assertThat(failures(test, /* accepts= */ true)).isEmpty();
        assertThat(failures(test, /* accepts= */ false)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            thread_of_a_request_dies  | passed
            one_seed_has_no_success   | passed
            low_rate_is_turned_off    | passed
            task_of_a_pool_ends       | - An exception has ended a task of a thread pool on server
            optional_check_is_off     | passed
            named_fault_has_few_seeds | - These faults never happened: READ_FAILURE
            usual_fault_never_happens | - These faults never happened: WRITE_FAILURE
            check_is_turned_off       | - The test has turned DEAD_THREAD off: the loader is optional
            """)
    void test_without_a_finding_passes_and_lists_its_gaps(String test, String text) throws IOException {
        assertThat(failures(test, /* accepts= */ false)).isEmpty();
        assertThat(SAMPLES.summary(test)).contains(text).doesNotContain("Findings:");
    }

    @Test
    void accepted_assertion_does_not_hide_a_dead_thread() throws IOException {
        assertThat(failures("thread_dies_beside_a_failed_assertion", /* accepts= */ true))
                .isEmpty();
        assertThat(top.resolve(AcceptedFile.NAME)).content().contains("Assertion failed", "Dead thread");
    }
}
