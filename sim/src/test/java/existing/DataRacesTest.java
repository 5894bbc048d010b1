package existing;

import static existing.SuiteRuns.only;
import static existing.SuiteRuns.replay;
import static existing.SuiteRuns.run;
import static org.assertj.core.api.Assertions.assertThat;
import static searching.Launches.find;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the default seeds switch threads at plain fields and inside the JDK's classes. No plain JVM takes part. */
@Tag("live")
@Tag("rotated")
class DataRacesTest {
    @Test
    void lost_update_of_a_plain_field_is_explained_and_replays() {
        String report = only(run(Unsynchronized.Counter.class, "sim.all=true"));

        assertThat(report).startsWith("FAILED Race on count in localhost").contains("-Dsim.dataRaces=true");
        assertThat(replay(Unsynchronized.Counter.class, report)).contains(find("(hash \\w+)", report));
        assertThat(only(run(Unsynchronized.Counter.class, "sim.all=true sim.dataRaces=false")))
                .isEqualTo("SUCCESSFUL");
    }

    @Test
    void search_honours_the_options_for_threads() {
        assertThat(only(run(
                        Unsynchronized.Counter.class,
                        "sim.all=hunt sim.shrink=0 sim.dataRaces=false sim.holdMillis=1")))
                .startsWith("FAILED")
                .contains("-Dsim.fields", "-Dsim.holdMillis=1")
                .doesNotContain("-Dsim.dataRaces=true");
    }

    @Test
    void race_that_every_seed_finds_is_not_left_to_a_plain_jvm() {
        assertThat(only(run(Unsynchronized.Repeated.class, "sim.all=true sim.shrink=0")))
                .startsWith("FAILED")
                .contains("5 of 5 failed", "Verify");
    }

    @Test
    void costly_class_repeats_only_its_concurrent_tests() throws IOException {
        assertThat(run(Unsynchronized.Mixed.class, "sim.all=true").values()).containsOnly("SUCCESSFUL");

        // The costly test has the first seed and one further seed. The other test has ten seeds.
        assertThat(SuiteRuns.summary()).contains("Runs: 12.");
    }

    @Test
    void thread_of_an_earlier_class_does_not_make_a_costly_test_concurrent() throws IOException {
        List<Class<?>> classes = List.of(Unsynchronized.LeavesThread.class, Unsynchronized.Mixed.class);

        assertThat(run(classes, "sim.all=true").values()).containsOnly("SUCCESSFUL");
        assertThat(SuiteRuns.summary()).contains("Runs: 22.");
    }

    @Test
    @Tag("nightly")
    void shared_objects_of_the_jdk_fail() {
        assertThat(run(Unsynchronized.OfJdk.class, "sim.all=true sim.shrink=0"))
                .hasSize(7)
                .allSatisfy((test, result) -> assertThat(result).as(test).startsWith("FAILED"));
    }

    @Test
    @Tag("nightly")
    void correct_tests_pass() {
        assertThat(run(Unsynchronized.Correct.class, "sim.all=true sim.dataRaces=true")
                        .values())
                .containsOnly("SUCCESSFUL");
    }
}
