package races;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.RealJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import planted.SourceLines;
import searching.Launches;

/** Checks which racing reads return older values. */
@Tag("live")
@Tag("rotated")
class StaleReadTest {
    private static final Launches SAMPLES = new Launches(Visibility.class);
    private static final Launches WEAK = new Launches(WeakOrderings.class);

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

    private static String weakLine(String mark) {
        return SourceLines.of(WeakOrderings.class, mark);
    }

    @ParameterizedTest
    @CsvSource({
        "lazySet, lazySet, Use the volatile mode for the release write",
        "lazySetBeforeLaterUpdate, lazySet, Use the volatile mode for the release write",
        "lazySetThroughReflection, lazySet, Use the volatile mode for the release write",
        "opaqueFlag, opaqueFlag, Use the release mode for the opaque write",
        "lostWrite, lostWrite, Use the release mode for the opaque write",
        "slotsOfOneArray, slotsOfOneArray, Use the acquire mode for the plain read",
        "lazyMap, lazyMap, Make rates volatile",
        "setBehindFlag, setBehindFlag, Make data volatile",
        "volatileOfUnsafeObject, volatileOfUnsafeObject, Make gate volatile"
    })
    void report_names_both_accesses_and_the_weakest_remedy(String test, String mark, String remedy) {
        String report = WEAK.report(test);

        assertThat(report.lines().findFirst().orElseThrow())
                .startsWith(test.equals("lostWrite") ? "Lost write in localhost" : "Stale read in localhost")
                .containsSubsequence(weakLine(mark + " read"), "of thread", weakLine(mark + " write"));
        assertThat(report).contains(remedy).doesNotContain(", and the acquire mode");
    }

    @ParameterizedTest
    @CsvSource({"lazySetOfLibrary, AtomicDouble.java", "fieldOfLibrary, Multiset.java"})
    void read_in_a_library_is_stale(String test, String file) {
        assertThat(WEAK.report(test).lines().findFirst().orElseThrow())
                .startsWith("Stale read in localhost")
                .contains(file);
    }

    @Test
    void spurious_failure_is_a_line_of_the_plan() throws IOException {
        String report = WEAK.report("weakCompareAndSet");

        assertThat(report.lines().findFirst().orElseThrow())
                .startsWith("Spurious failure in localhost")
                .contains(weakLine("weak"));
        assertThat(Files.readString(planOf(report))).containsOnlyOnce("fault 0 failed-swap node=1 ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lazySetBeforeFence",
                "lazySetBeforeFailedUpdate",
                "fenceThroughMethodHandle",
                "fenceBeforeWriteOfTheJdk",
                "interruptBesideRacyCounter",
                "spinOnLazySet",
                "weakCompareAndSetInLoop",
                "lazySetAndFunctionOfAtomic",
                "functionOfUpdater",
                "taskForBusyCommonPool",
                "resultOfFuture",
                "subclassOfClassValue",
                "referenceToUnknownMethod",
                "ownWriteOfEqualValue",
                "primitiveOfInitializedClass",
                "viewsOfOneBuffer",
                "finalFieldSetByReflection",
                "finalFieldOfLibrary",
                "elementThatTheThreadHasSeen",
                "mapBehindFinalField",
                "lambdaInReplacedElement"
            })
    void ordered_accesses_pass(String test) {
        assertThat(WEAK.results(test)).singleElement().asString().startsWith("SUCCESSFUL");
    }

    /** Replays a test with a plan, and without the search. */
    static final class Replay {
        private Replay() {}

        public static void main(String[] arguments) {
            System.out.println(WEAK.report(arguments[0], "plan=" + arguments[1], "dataRaces=false"));
        }
    }

    /** The other JVM has yet to link the handles and to fill the caches of reflection. */
    @ParameterizedTest
    @ValueSource(strings = {"lazySetThroughReflection", "lazySetOfLibrary", "lazyMap"})
    void stale_read_replays_with_its_hash_in_another_jvm(String test) {
        String report = WEAK.report(test);

        assertThat(String.join(
                        "\n", RealJvm.output(Replay.class, test, planOf(report).toString())))
                .contains("Stale read in localhost", Launches.find("(hash \\w+)", report));
    }
}
