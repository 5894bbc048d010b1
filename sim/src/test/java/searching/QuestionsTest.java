package searching;

import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.SimTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Tag("live")
class QuestionsTest {
    private static final Launches SAMPLES = new Launches(Samples.class);
    private static final String IS_REQUESTED = "questions.requested";
    private static final String IS_CHANGED = "questions.changed";

    @EnabledIf(Launches.IS_LAUNCHED)
    static class Samples {
        @SimTest(seeds = 2, strict = true)
        void unchecked_exception(Sim sim) {
            if (Boolean.getBoolean(IS_REQUESTED)) {
                sim.failOn(GenericCheck.DOUBTFUL_ERROR);
            }
            boolean isChanged = Boolean.getBoolean(IS_CHANGED);
            AtomicInteger calls = new AtomicInteger();
            sim.client("app", client -> {
                for (int i = 0; i < 3; i++) {
                    client.attempt(() -> {
                        if (calls.incrementAndGet() == 2) {
                            throw isChanged ? new SecurityException("denied") : new RejectedExecutionException("busy");
                        }
                    });
                }
            });
            sim.run();
        }

        @SimTest(seeds = 1)
        void many(Sim sim) {
            sim.client("app", () -> {});
            sim.run();
            for (int i = 0; i < 7; i++) {
                Simulator.of(sim)
                        .alarms()
                        .report(Observation.question(GenericCheck.DOUBTFUL_GROWTH, "queue" + i, "queue" + i));
            }
            assertThat(sim.seed()).isNegative();
        }
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty(IS_REQUESTED);
        System.clearProperty(IS_CHANGED);
    }

    @Test
    void question_has_an_id_and_a_replay_but_does_not_fail_a_strict_test() throws IOException {
        assertThat(SAMPLES.failures("unchecked_exception")).isEmpty();
        assertThat(SAMPLES.summary("unchecked_exception"))
                .containsPattern("question +[0-9a-f]{6}-\\S+ +DOUBTFUL_ERROR: .*RejectedExecutionException")
                .contains("That is harmless if", "-Dsim.seed=1");
    }

    @Test
    void requested_question_fails_the_test_with_the_same_id() throws IOException {
        assertThat(SAMPLES.failures("unchecked_exception")).isEmpty();
        String id = find("question +([0-9a-f]\\S+)", SAMPLES.summary("unchecked_exception"));

        System.setProperty(IS_REQUESTED, "true");
        assertThat(SAMPLES.report("unchecked_exception", "shrink=0")).containsPattern("failure +" + id);
    }

    @Test
    void only_a_new_question_fails_a_test_that_has_accepted_the_old_one(@TempDir Path top) throws IOException {
        assertThat(SAMPLES.failures("unchecked_exception", "top=" + top, "accept=true"))
                .isEmpty();

        System.setProperty(IS_REQUESTED, "true");
        assertThat(SAMPLES.failures("unchecked_exception", "top=" + top)).isEmpty();
        assertThat(SAMPLES.summary("unchecked_exception")).contains("Findings: accepted");

        System.setProperty(IS_CHANGED, "true");
        assertThat(SAMPLES.report("unchecked_exception", "top=" + top, "shrink=0"))
                .contains("SecurityException");
    }

    @Test
    void console_shows_five_questions_and_the_summary_has_all() throws IOException {
        assertThat(SAMPLES.report("many", "shrink=0"))
                .contains("queue4", "all 7 questions")
                .doesNotContain("queue5");
        assertThat(SAMPLES.summary("many")).containsPattern("question +\\S+ +DOUBTFUL_GROWTH: queue6");
    }
}
