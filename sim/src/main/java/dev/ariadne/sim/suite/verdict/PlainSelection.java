package dev.ariadne.sim.suite.verdict;

import com.google.common.collect.Comparators;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Chooses the tests that run on a plain JVM. By default, those are all tests that can run there. */
final class PlainSelection {
    /** The plain JVM gets this time even after the deadline. With less, it could not start and run short tests on a busy computer. */
    private static final Duration TIME_MIN = Duration.ofSeconds(15);

    private final Examination examination;
    private final SuiteSettings settings;
    private final Map<SelectedTest, PlainRun> choices = new HashMap<>();

    /** The tests whose only verdict comes from the plain JVM, and the tests on which they may depend. The deadline does not apply to them. */
    private final Set<SelectedTest> required = new HashSet<>();

    /**
     * @param undecided the tests on which the simulation has no verdict
     * @param skipped the tests that a machine has skipped at least in part
     */
    PlainSelection(Examination examination, Set<SelectedTest> undecided, Set<SelectedTest> skipped) {
        this.examination = examination;
        settings = examination.settings;
        boolean isOrdered = settings.hasOrder || settings.hasClassOrder;
        for (List<SelectedTest> group : SelectedTest.groupsOf(examination.ofBuild.tests)) {
            // A machine does not enforce the boundaries of modules, so their tests run in every mode.
            boolean isWanted = settings.checksOnPlainJvm
                    || group.get(0).type().getModule().isNamed()
                    || group.stream().anyMatch(undecided::contains)
                    || (settings.hasOrder && !undecided.isEmpty());
            boolean usesDocker =
                    (isWanted || group.stream().anyMatch(skipped::contains)) && examination.usesDocker(group);
            if ((isOrdered && !undecided.isEmpty())
                    || group.stream().anyMatch(test -> undecided.contains(test) || skipped.contains(test))) {
                required.addAll(group);
            }
            boolean followsLongWait = false;
            for (SelectedTest test : group) {
                boolean isNeeded = undecided.contains(test) || skipped.contains(test);
                boolean mayPrepareOthers = required.contains(test) && (isOrdered || !test.isMovable());
                Duration allowed = mayPrepareOthers ? settings.hang : Comparators.min(settings.hang, timeLeft());
                boolean waitsLong = waited(test).compareTo(allowed) >= 0;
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

    private Duration timeLeft() {
        return Comparators.max(settings.deadline.left(), TIME_MIN);
    }

    /** @param result null if the test has no result from a plain JVM */
    PlainRun of(SelectedTest test, PlainJvm.@Nullable Result result) {
        PlainRun choice = Objects.requireNonNull(choices.get(test));
        if (test.isAlwaysDisabled()) {
            return PlainRun.DONE;
        } else if (result == null) {
            return choice == PlainRun.DONE ? PlainRun.DEADLINE : choice;
        }
        return result.isBlocked() ? PlainRun.BLOCKED : choice;
    }

    /** Runs the chosen tests in the order of the build, and returns their results by their IDs. */
    Map<String, PlainJvm.Result> run() {
        List<SelectedTest> chosen = examination.ofBuild.tests.stream()
                .filter(test -> choices.get(test) == PlainRun.DONE)
                .toList();
        Deadline deadline = Deadline.after(timeLeft());
        return PlainJvm.run(
                chosen,
                test -> settings.hang.plus(Comparators.min(waited(test), settings.hang)),
                test -> !required.contains(test) && deadline.hasPassed(),
                settings);
    }
}
