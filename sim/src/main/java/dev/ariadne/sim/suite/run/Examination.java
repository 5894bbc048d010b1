package dev.ariadne.sim.suite.run;

import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.OutputFolder;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.ReplayLine;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.FairClock;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.library.Spring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs the tests of one JVM on machines, and collects the {@link Evidence} on each. */
public final class Examination {
    /** A test counts as failing on every seed after this many failures, one more without holds, and one without preemptions. */
    public static final int FAILURES_FOR_EVERY_SEED = 5;

    /**
     * A class that passes this many switch points in a run is a stress test, whose search for data races can cost twice as much as an ordinary seed. Each of its
     * runs already has many interleavings, so it gets fewer further seeds of both kinds.
     */
    private static final long PASSES_OF_STRESS_TEST = 300_000;

    private static final int FURTHER_SEEDS_OF_STRESS_TEST = 3;

    /** The search leaves the rest of {@code -Dsim.time} to the reports and the plain JVM. */
    private static final int SEARCH_PERCENT = 75;

    private static final int SEEDS_FOR_RARE_PASS = 40;
    private static final Duration TIME_FOR_RARE_PASS = Duration.ofSeconds(5);

    public final SuiteSettings settings;

    /** All tests in the order of the build, with the conditions of the build. */
    public final Setup ofBuild;

    private final Map<String, Evidence> evidence = new LinkedHashMap<>();

    /** The lines for {@code -Dsim.hashes}, by the first class of their runs. */
    private final Map<String, StringBuilder> hashes = new TreeMap<>();

    /** The first sighting of each finding during each test. */
    private final Map<List<Object>, Sighting> sightings = new LinkedHashMap<>();

    private final Deadline searchDeadline;
    private long runs;
    private long latestPasses;

    public Examination(List<SelectedTest> tests, SuiteSettings settings) {
        this.settings = settings;
        searchDeadline = settings.checksOnPlainJvm ? settings.deadline.share(SEARCH_PERCENT) : settings.deadline;
        ofBuild = new Setup(tests, settings.conditions, settings.intensity);
        tests.forEach(test -> evidence.put(test.id(), new Evidence(test)));
    }

    /** Runs the seeds that all modes share. */
    public void runSeeds() {
        settings.progress.setPhase("the first seed");
        runFirstSeed(simulation -> result -> {});
        runFurtherSeeds();
    }

    public void runFurtherSeeds() {
        settings.progress.setPhase("further seeds");
        for (List<SelectedTest> unit : units()) {
            runFurtherSeeds(unit);
            repeatFailures(unit);
        }
        for (Evidence each : evidence.values()) {
            if (each.endsRuns()) {
                repeatFailures(List.of(each.test));
            }
        }
    }

    public void saveHashes() {
        hashes.forEach((name, lines) ->
                OutputFolder.write(Objects.requireNonNull(settings.options.hashFile(name)), lines.toString()));
    }

    public Evidence of(SelectedTest test) {
        return Objects.requireNonNull(evidence.get(test.id()));
    }

    public Collection<Evidence> all() {
        return evidence.values();
    }

    public long runs() {
        return runs;
    }

    public boolean isLate() {
        return searchDeadline.hasPassed();
    }

    /**
     * Runs all tests in one process, as the build does. If a test ends the run, the remaining tests continue in a new process.
     *
     * @param preparation receives each simulation before it runs, and returns the listener for its result
     */
    public void runFirstSeed(Function<SimulatedTests, Consumer<RunResult>> preparation) {
        List<SelectedTest> remaining = ofBuild.tests;
        while (!remaining.isEmpty()) {
            Setup setup = ofBuild.with(settings.firstProcessOf(remaining));
            String firstGroup = remaining.get(0).group();
            SimulatedTests simulation = new SimulatedTests(setup, null, settings);
            run(simulation, settings.seeds.subList(0, 1), preparation.apply(simulation), attempts -> {
                if (attempts.isEmpty()) { // a replayed request has broken the process during its first test
                    return false;
                }
                Attempt last = attempts.get(attempts.size() - 1);
                // A thread of an earlier class may have caused the obstacle, so this class starts again in its own
                // process.
                boolean startsAgain = last.hasObstacle()
                        && !last.test().group().equals(firstGroup)
                        && attempts.stream()
                                .anyMatch(attempt -> attempt.test().group().equals(firstGroup));
                attempts.stream()
                        .filter(attempt -> !(startsAgain
                                && attempt.test().group().equals(last.test().group())))
                        .forEach(this::add);
                return false;
            });
            remaining = remaining.stream().filter(test -> of(test).runs == 0).toList();
        }
    }

    /** Returns the tests that run together on further seeds: those of a class, or those of all classes that can share a Spring context. */
    public List<List<SelectedTest>> units() {
        List<List<SelectedTest>> units = new ArrayList<>();
        List<SelectedTest> ofSpring = new ArrayList<>();
        List<SelectedTest> runnable = runnable();
        if (settings.hasOrder) {
            units.add(runnable);
        } else {
            for (List<SelectedTest> group : SelectedTest.groupsOf(runnable)) {
                if (Spring.sharesContexts(group.get(0).type()) && !settings.separatesClasses) {
                    ofSpring.addAll(group);
                } else {
                    units.add(group);
                }
            }
            units.add(ofSpring);
        }
        units.removeIf(List::isEmpty);
        return units;
    }

    /** Returns the tests that do not end a run early, in the order of the build. */
    public List<SelectedTest> runnable() {
        return ofBuild.tests.stream().filter(test -> !of(test).endsRuns()).toList();
    }

    public boolean isConcurrent(List<SelectedTest> tests) {
        return tests.stream().map(this::of).anyMatch(each -> each.isConcurrent && each.hasOnlyPassed());
    }

    private void runFurtherSeeds(List<SelectedTest> unit) {
        if (settings.furtherSeeds.isEmpty() || isLate() || !(settings.hasExplicitSeeds || isConcurrent(unit))) {
            return;
        }
        Predicate<List<Attempt>> listener = attempts -> {
            // In the first run, the threads may have belonged to an earlier class.
            attempts.stream()
                    .map(attempt -> of(attempt.test()))
                    .filter(each -> each.runs == 1 && each.hasOnlyPassed())
                    .forEach(each -> each.isConcurrent = false);
            attempts.forEach(this::add);
            if (attempts.stream().noneMatch(attempt -> attempt.execution().isConcurrent || attempt.endedRun())) {
                unit.forEach(test -> of(test).isConcurrent = false);
                return settings.hasExplicitSeeds && isUndecided(unit);
            }
            return isUndecided(unit);
        };
        Map<Boolean, List<Long>> seeds = settings.furtherSeeds.stream()
                .collect(Collectors.partitioningBy(seed -> settings.addsDataRaces && searchesDataRaces(seed)));
        Setup usual = runWithinBudget(ofBuild.with(unit), Objects.requireNonNull(seeds.get(false)), listener);
        boolean hasThreads = unit.stream().anyMatch(test -> of(test).isConcurrent);
        if ((hasThreads || settings.hasExplicitSeeds) && isUndecided(unit)) {
            runWithinBudget(
                    hasThreads ? usual.with(usual.intensity.withDataRaces()) : usual,
                    Objects.requireNonNull(seeds.get(true)),
                    listener);
        }
    }

    /** Selects the seeds that hold no thread, so that the search takes no holds from other races, and one in ten seeds that may hold threads. */
    private static boolean searchesDataRaces(long seed) {
        return seed % 3 == 1 || seed % 10 == 5;
    }

    /**
     * After a costly run, the remaining seeds omit the tests that have a single thread. If no test can be omitted, the class gets fewer seeds.
     * Returns the setup for later seeds.
     */
    private Setup runWithinBudget(Setup setup, List<Long> seeds, Predicate<List<Attempt>> listener) {
        if (settings.hasExplicitSeeds || !settings.addsDataRaces) {
            run(setup, seeds, listener);
            return setup;
        }
        long before = runs;
        AtomicBoolean omitsTests = new AtomicBoolean();
        runInBatches(setup, seeds, attempts -> {
            if (!listener.test(attempts)) {
                return false;
            } else if (latestPasses < PASSES_OF_STRESS_TEST) {
                return true;
            }
            int needed = withoutSequentialTests(setup).size();
            boolean canOmitTests = needed > 0 && needed < setup.tests.size();
            omitsTests.set(canOmitTests);
            return !canOmitTests && runs - before < FURTHER_SEEDS_OF_STRESS_TEST;
        });
        if (!omitsTests.get()) {
            return setup;
        }
        List<Long> remaining = seeds.stream().skip(runs - before).toList();
        return runWithinBudget(setup.with(withoutSequentialTests(setup)), remaining, listener);
    }

    private List<SelectedTest> withoutSequentialTests(Setup setup) {
        return setup.tests.stream()
                .filter(test -> settings.hasOrder || !test.isMovable() || of(test).isConcurrent)
                .toList();
    }

    /**
     * Runs seeds until the listener returns false. A parallel run cannot be cancelled, so each batch ends where the listener is likely to stop: after
     * the first seed, and after the last seed of a stress test.
     */
    private void runInBatches(Setup setup, List<Long> seeds, Predicate<List<Attempt>> listener) {
        AtomicBoolean continues = new AtomicBoolean(true);
        int begin = 0;
        int end = 1;
        while (begin < seeds.size() && continues.get()) {
            run(setup, seeds.subList(begin, Math.min(end, seeds.size())), attempts -> {
                // Each further hang would take the whole time limit again.
                continues.set(listener.test(attempts)
                        && attempts.stream()
                                .noneMatch(attempt -> attempt.endedRun() && attempt.type() == FailureType.HANG));
                return continues.get();
            });
            begin = end;
            boolean mayStopEarly = latestPasses >= PASSES_OF_STRESS_TEST && begin < FURTHER_SEEDS_OF_STRESS_TEST;
            end = mayStopEarly ? FURTHER_SEEDS_OF_STRESS_TEST : seeds.size();
        }
    }

    private boolean isUndecided(List<SelectedTest> unit) {
        return !isLate()
                && !unit.stream()
                        .map(this::of)
                        .allMatch(each -> each.obstacle != null
                                || (each.hasOnlyFailed() && each.failures >= FAILURES_FOR_EVERY_SEED));
    }

    /** Finds out whether the tests that have only failed so far fail on every seed. */
    private void repeatFailures(List<SelectedTest> unit) {
        List<Evidence> failed = unit.stream()
                .map(this::of)
                .filter(each -> each.hasOnlyFailed() && each.obstacle == null)
                .toList();
        if (failed.isEmpty() || !settings.repeatsFailures()) {
            return;
        }
        Set<String> groups = failed.stream().map(each -> each.test.group()).collect(Collectors.toSet());
        Setup setup = ofBuild.with(unit.stream()
                .filter(test -> settings.hasOrder || groups.contains(test.group()))
                .toList());
        Predicate<List<Attempt>> untilAllPass = attempts -> {
            attempts.forEach(this::add);
            return failed.stream().anyMatch(Evidence::hasOnlyFailed);
        };
        long tried = failed.stream().mapToLong(each -> each.failures).min().orElseThrow();
        // Each further hang would take the whole time limit again.
        boolean hangs = failed.stream()
                .anyMatch(each -> Objects.requireNonNull(each.failed).type() == FailureType.HANG);
        long seed = settings.seeds.get(0);
        if (tried < FAILURES_FOR_EVERY_SEED && !hangs) {
            run(setup, Seeds.range(seed + tried, FAILURES_FOR_EVERY_SEED - tried), untilAllPass);
        }
        if (failed.stream().anyMatch(Evidence::hasOnlyFailed)) {
            run(setup.with(Intensity.CALM), List.of(seed + FAILURES_FOR_EVERY_SEED), untilAllPass);
        }
        if (!hangs && failed.stream().anyMatch(each -> each.hasOnlyFailed() && each.isConcurrent)) {
            run(setup.with(Intensity.WITHOUT_PREEMPTIONS), List.of(seed), untilAllPass);
        }
    }

    /** Tries more seeds of tests that have only failed. A race can fail on most seeds, and still pass on a plain JVM. */
    public void lookForPassingSeeds(List<SelectedTest> tests) {
        Set<String> groups = tests.stream().map(SelectedTest::group).collect(Collectors.toSet());
        for (List<SelectedTest> unit : units()) {
            List<SelectedTest> wanted = unit.stream()
                    .filter(test -> settings.hasOrder || groups.contains(test.group()))
                    .toList();
            FairClock clock = new FairClock();
            if (!wanted.isEmpty()) {
                run(
                        ofBuild.with(wanted),
                        Seeds.range(settings.seeds.get(0) + FAILURES_FOR_EVERY_SEED + 1, SEEDS_FOR_RARE_PASS),
                        attempts -> {
                            attempts.stream()
                                    .filter(attempt -> tests.contains(attempt.test()))
                                    .forEach(this::add);
                            return clock.update() < TIME_FOR_RARE_PASS.toNanos()
                                    && wanted.stream()
                                            .anyMatch(test -> tests.contains(test) && of(test).hasOnlyFailed());
                        });
            }
        }
    }

    /** Returns whether the tests of a class use Docker themselves. They may only have shared a process with a class that does. */
    public boolean usesDocker(List<SelectedTest> group) {
        return group.stream().anyMatch(test -> of(test).usesDocker)
                && new SimulatedTests(ofBuild.with(group), null, settings).usesDocker(settings.seeds.get(0));
    }

    public void add(Attempt attempt) {
        of(attempt.test()).add(attempt);
    }

    /** Records the alarms of a run. An alarm during a test that fails is a part of that failure. */
    public void addSightings(List<Attempt> run) {
        for (int index = 0; index < run.size(); index++) {
            Attempt attempt = run.get(index);
            for (SeedFailure alarm : attempt.failure() == null ? attempt.alarms() : List.<SeedFailure>of()) {
                FindingId id = FindingId.of(alarm);
                sightings.putIfAbsent(
                        List.of(attempt.test().id(), id), new Sighting(id, alarm, attempt, run.subList(0, index)));
            }
        }
    }

    public Collection<Sighting> sightings() {
        return sightings.values();
    }

    /** Discards the earlier attempts of a test. */
    public void replaceEvidence(Attempt attempt) {
        evidence.put(attempt.test().id(), new Evidence(attempt.test()));
        add(attempt);
    }

    /** Runs seeds until the listener returns false. The listener receives the results of each run. */
    public void run(Setup setup, List<Long> seeds, Predicate<List<Attempt>> listener) {
        run(new SimulatedTests(setup, null, settings), seeds, result -> {}, listener);
    }

    private void run(
            SimulatedTests simulation,
            List<Long> seeds,
            Consumer<RunResult> onResult,
            Predicate<List<Attempt>> listener) {
        simulation.runSeeds(seeds, run -> {
            onResult.accept(run);
            runs++;
            latestPasses = run instanceof Ended ended
                    ? Simulator.of(ended.sim()).schedule().passes()
                    : 0;
            if (settings.savesHashes) {
                hashes.computeIfAbsent(
                                ReplayLine.nameOf(simulation.setup.tests.get(0).type()), any -> new StringBuilder())
                        .append(run.seed() + " " + run.trace().hashText() + "\n");
            }
            List<Attempt> attempts = simulation.attemptsOf(run);
            addSightings(attempts);
            return listener.test(attempts);
        });
    }
}
