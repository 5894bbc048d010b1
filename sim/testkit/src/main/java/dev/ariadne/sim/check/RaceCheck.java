package dev.ariadne.sim.check;

import dev.ariadne.sim.race.Detector;
import dev.ariadne.sim.race.Memory;
import dev.ariadne.sim.race.Race;
import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.race.ThreadEvents;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Decides whether a run has the detector and stale reads, and which of its races are harmful. */
@Internal
public final class RaceCheck implements ThreadEvents.Source {
    /** The search samples one run in this many. The number shares no factor with the periods of the styles of schedules. */
    public static final int ONE_IN = 5;

    /** Matches the test classes of another module or language, as Maven and Gradle name them. */
    private static final Pattern TEST_OUTPUT = Pattern.compile(".*(/test-classes|/test|/testFixtures|-tests\\.jar!)");

    private final Alarms alarms;

    private final List<Race> found = new ArrayList<>();
    private final Map<String, Listed> listed = new TreeMap<>();
    private BooleanSupplier isSampled;
    private @Nullable Class<?> testClass;
    private final BooleanSupplier permitsStaleReads;
    private @Nullable Detector detector;
    private @Nullable Memory memory;

    private boolean hasThreads;
    private boolean hasStoppedEarly;

    /** @param isHarmful whether the program, and not its test, uses an object of the JDK in a way that can break it */
    @Internal
    public record Listed(Race race, boolean isHarmful) {
        /** Returns the more informative of two races on the same data. */
        public Listed orBetter(Listed other) {
            boolean isBetter = isHarmful == other.isHarmful
                    ? other.race.hasExactStacks() && !race.hasExactStacks()
                    : other.isHarmful;
            return isBetter ? other : this;
        }
    }

    public RaceCheck(Alarms alarms, boolean isRequested, BooleanSupplier permitsStaleReads) {
        this.permitsStaleReads = permitsStaleReads;
        this.alarms = alarms;
        isSampled = () -> isRequested;
    }

    /** Names the run's test, and a further condition under which the run has the detector. The condition is evaluated when the first thread starts. */
    public void belongTo(Class<?> test, BooleanSupplier isChosen) {
        BooleanSupplier isRequested = isSampled;
        testClass = test;
        isSampled = () -> isRequested.getAsBoolean() || isChosen.getAsBoolean();
    }

    /** Decides at the first thread whether the run detects races and permits stale reads, because the clocks must see all threads. */
    @Override
    public @Nullable ThreadEvents eventsOf(ThreadEvents.Identity thread) {
        if (!hasThreads) {
            boolean reportsRaces = alarms.settings.isAllowed(GenericCheck.DATA_RACE)
                    && (alarms.settings.isRequested(GenericCheck.DATA_RACE) || isSampled.getAsBoolean());
            detector = reportsRaces ? new Detector(found::add) : null;
            memory = permitsStaleReads.getAsBoolean() ? new Memory() : null;
        }
        hasThreads = true;
        return detector == null && memory == null ? null : new ThreadEvents(thread, detector, memory);
    }

    /** Orders everything that has happened so far before everything that follows. */
    public void barrier() {
        if (detector != null) {
            detector.barrier();
        }
        if (memory != null) {
            memory.barrier();
        }
    }

    /** Stops the detector and the stale reads, and reports the endless loops and the races. */
    public void endRun() {
        if (memory != null) {
            memory.close();
            memory.endlessLoops().forEach(this::report);
        }
        if (detector == null) {
            return;
        }
        hasStoppedEarly = detector.isExhausted();
        detector.close();
        reportNewRaces(race -> race.summary() + "\n" + race.acceptance());
    }

    /** Reports the races that the detector has found since the previous call, for a test that has no {@code Sim} to accept them with. */
    public void reportNewRaces() {
        reportNewRaces(Race::summary);
    }

    private void reportNewRaces(Function<Race, String> describe) {
        Map<String, Listed> added = new TreeMap<>();
        boolean isRequested = alarms.settings.isRequested(GenericCheck.DATA_RACE);
        for (Race race : found) {
            if (alarms.settings
                            .textIgnoring(GenericCheck.DATA_RACE.title, race.summary())
                            .isEmpty()
                    && (isRequested || !race.sides().allMatch(this::isInTestClass))) {
                boolean isHarmful = race.breaksJdkObject() && race.sides().noneMatch(this::isInTestCode);
                added.merge(race.subject(), new Listed(race, isHarmful), Listed::orBetter);
            }
        }
        found.clear();

        for (Listed each : added.values()) {
            listed.merge(each.race.subject(), each, Listed::orBetter);
            // The alarm has no line, so that all races on one field are one finding.
            String detail = describe.apply(each.race);
            Alarm alarm = new Alarm(detail, new StackTraceElement[0], null).identifiedBy(each.race.subject());
            if (each.isHarmful) {
                alarms.raise(GenericCheck.DATA_RACE, alarm);
            } else if (alarms.settings.includesOptionalCases(GenericCheck.DATA_RACE)) {
                // This race needs an ID of its own, or accepting it would hide a harmful race on the same field.
                alarms.raise(
                        GenericCheck.DATA_RACE,
                        Evidence.of(Evidence.Kind.COLUMN, each.race.subject()).attachTo(alarm));
            }
        }
    }

    private void report(Memory.EndlessLoop loop) {
        StaleRead.Access read = loop.read().read();
        String detail = "The loop of thread \"" + loop.thread() + "\" waits for " + read.variable() + " at "
                + read.line() + ", but may never see the write at "
                + loop.read().write().line() + ". "
                + loop.read().remedyOfLoop();
        Alarm where = new Alarm(detail, new StackTraceElement[] {read.site().frame()}, null);
        alarms.add(FailureType.ENDLESS_LOOP.label, detail, where, null, /* isFatal= */ true);
    }

    private boolean isInTestClass(Race.Side side) {
        return side.isInTestProcess() && testClass != null && side.className().equals(testClass.getName());
    }

    /** A test and its helpers may rely on the fact that only one thread runs at a time. */
    private boolean isInTestCode(Race.Side side) {
        if (testClass == null || !side.isInTestProcess()) {
            return side.isInTestProcess();
        }
        String root = rootOf(testClass, side.className());
        return root.equals(rootOf(testClass, testClass.getName()))
                || TEST_OUTPUT.matcher(root).matches();
    }

    private static String rootOf(Class<?> test, String className) {
        URL file = test.getResource("/" + className.replace('.', '/') + ".class");
        return String.valueOf(file).replaceFirst("(/[^/]*){" + className.split("\\.", -1).length + "}$", "");
    }

    public boolean hasDetector() {
        return detector != null;
    }

    public boolean hasStoppedEarly() {
        return hasStoppedEarly;
    }

    /** Returns one race for each subject that the test has not accepted. The run must have ended. */
    public List<Listed> races() {
        return List.copyOf(listed.values());
    }
}
