package dev.ariadne.sim.suite;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.summary.PlainRun;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Chooses the tests that run on a plain JVM. By default, those are all tests that can run there. */
final class PlainSelection {
    private final Examination examination;
    private final SuiteSettings settings;
    private final Map<SelectedTest, PlainRun> choices = new HashMap<>();

    /**
     * @param undecided the tests on which the simulation has no verdict
     * @param skipped the tests that a machine has skipped at least in part
     */
    PlainSelection(Examination examination, Set<SelectedTest> undecided, Set<SelectedTest> skipped) {
        this.examination = examination;
        settings = examination.settings;
        for (List<SelectedTest> group : SelectedTest.groupsOf(examination.ofBuild.tests)) {
            // A machine does not enforce the boundaries of modules, so their tests run in every mode.
            boolean isWanted = settings.checksOnPlainJvm
                    || group.get(0).type().getModule().isNamed()
                    || group.stream().anyMatch(undecided::contains)
                    || (settings.hasOrder && !undecided.isEmpty());
            boolean usesDocker =
                    (isWanted || group.stream().anyMatch(skipped::contains)) && examination.usesDocker(group);
            boolean followsLongWait = false;
            for (SelectedTest test : group) {
                boolean isNeeded = undecided.contains(test) || skipped.contains(test);
                boolean waitsLong = waited(test).compareTo(settings.hang) >= 0;
                // A test in a declared order may need the omitted test before it.
                boolean mustBeOmitted = waitsLong || (followsLongWait && !test.isMovable());
                followsLongWait |= waitsLong;
                choices.put(test, choose(isWanted, isNeeded, usesDocker, mustBeOmitted));
            }
        }
    }

    private static PlainRun choose(boolean isWanted, boolean isNeeded, boolean usesDocker, boolean waitsLong) {
        if (usesDocker) {
            return PlainRun.CONTAINER;
        } else if (isNeeded) {
            return PlainRun.DONE;
        }
        return !isWanted ? PlainRun.OFF : waitsLong ? PlainRun.WAITING : PlainRun.DONE;
    }

    private Duration waited(SelectedTest test) {
        Attempt passed = examination.of(test).passed;
        return passed == null ? Duration.ZERO : passed.execution().waited;
    }

    PlainRun of(SelectedTest test) {
        return Objects.requireNonNull(choices.get(test));
    }

    /** Runs the chosen tests in the order of the build, and returns their results by their IDs. */
    Map<String, PlainJvm.Result> run() {
        return PlainJvm.run(
                examination.ofBuild.tests.stream()
                        .filter(test -> of(test) == PlainRun.DONE)
                        .toList(),
                test -> settings.hang.plus(Comparators.min(waited(test), settings.hang)),
                settings);
    }
}
