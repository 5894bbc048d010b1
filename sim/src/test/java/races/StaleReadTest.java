package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.RealJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import planted.SourceLines;
import searching.Launches;

/** Checks which racing reads return older values. */
@Tag("live")
@Tag("rotated")
class StaleReadTest {
    private static final Launches SAMPLES = new Launches(Visibility.class);

    private static String line(String mark) {
        return SourceLines.of(Visibility.class, mark);
    }

    private static Path planOf(String report) {
        return Path.of(System.getProperty("ariadne.top"), Launches.find("-Dsim.plan=(\\S+)", report));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stopFlag",
                "flagBehindGetter",
                "flagWithTask",
                "flagBehindLambda",
                "flagInArray",
                "messagePassing",
                "unsafePublication",
                "elementOfReferences"
            })
    void report_names_the_read_and_the_missed_write(String test) throws IOException {
        String report = SAMPLES.report(test);

        assertThat(report.lines().findFirst().orElseThrow())
                .startsWith("Stale read in localhost")
                .containsSubsequence(line(test + " read"), "misses the write", line(test + " write"));
        assertThat(report).contains("confirmed: the run passes if every read returns the latest value");
        assertThat(Files.readString(planOf(report))).containsOnlyOnce("fault 0 stale-read node=1 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cachedHash",
                "finalFields",
                "finalFieldsAfterManyWrites",
                "finalFieldsAtHotSite",
                "finalFieldsInCopiedArray",
                "finalFieldsInMethodsOfRecord",
                "finalFieldsOfComparedRecord",
                "finalFieldsOfClone",
                "publicationInSkipList",
                "publicationInReferenceQueue",
                "publicationThroughReflection",
                "publicationThroughMethodHandles",
                "handleOfVolatileFieldIsDirect",
                "interruptThatAnotherThreadDetects",
                "publicationAfterFence",
                "valueThatAnEarlierThreadHasSeen",
                "readAfterSleep",
                "writeOfTheJdk",
                "equalWriteOfTheJdk",
                "overwrittenObjectIsCollected",
                "messageOfNullPointerException"
            })
    void harmless_race_passes(String test) {
        assertThat(SAMPLES.results(test)).singleElement().asString().startsWith("SUCCESSFUL");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "loopsThatSleepOrSynchronize",
                "loopWithAnotherExit",
                "loopWithAnotherExitInItsGetter",
                "loopWithAnotherExitInItsLambda",
                "loopThatItsTaskEnds",
                "loopThatItsLastTaskEnds",
                "loopThatComputesDuringLongSleep",
                "readAfterStateOfThread"
            })
    void loop_that_ends_on_hotspot_passes(String test) {
        harmless_race_passes(test);
    }

    /** Replays the plan that is its argument, without the search. */
    static final class Replay {
        private Replay() {}

        public static void main(String[] arguments) {
            System.out.println(SAMPLES.report("unsafePublication", "plan=" + arguments[0], "dataRaces=false"));
        }
    }

    @Test
    void stale_read_replays_with_its_hash_in_another_jvm() {
        String report = SAMPLES.report("unsafePublication");

        assertThat(String.join("\n", RealJvm.output(Replay.class, planOf(report).toString())))
                .contains("Stale read in localhost", Launches.find("(hash \\w+)", report));
    }
}
