package dev.ariadne.sim.suite.mode;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import dev.ariadne.sim.engine.settings.Intensity;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Conditions;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Mode;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Mixer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Spends a CPU budget on the tests that have not failed yet. {@code reproduce} also gives each failed test all variations. Each round tries other orders, zones, locales and dates, and gives all concurrent
 * classes the same number of new schedules. Every run has a new seed, and therefore new random numbers.
 */
final class Hunt extends BudgetedLoop {
    private static final int FIRST_SEEDS = 8;
    private static final int SEEDS_MAX = 512;

    /** The longest holds begin in the round with this many seeds, or after a third of the budget. */
    private static final int LAST_RESORT_SEEDS = 64;

    /** A hunt of tests without threads ends after the round with this many seeds, even if it has budget left. */
    private static final int SEQUENTIAL_SEEDS_MAX = 128;

    /** A test that has failed in a variation gets the schedules of this many rounds. More rounds would delay the report of the known failure. */
    private static final int ROUNDS_FOR_OTHER_RACES = 3;

    /** Each shard has its own range of seeds. */
    private static final long SEEDS_PER_SHARD = 1_000_000;

    /** How long before midnight, or before another notable instant, the runs of successive rounds begin. */
    private static final List<Duration> LEAD_TIMES = List.of(
            Duration.ofMillis(500),
            Duration.ofMinutes(30),
            Duration.ofMillis(5),
            Duration.ofSeconds(20),
            Duration.ofMillis(50));

    private final long firstSeed;

    /** The next seed for each intensity. All classes use the same seeds. */
    private final Map<Intensity, Long> nextSeeds = new HashMap<>();

    /** The setups of the schedule search, by their intensities and first tests, so that the evidence adds up their runs. */
    private final Table<Intensity, String, Setup> setups = HashBasedTable.create();

    private long nextVariation;

    /** The tests whose readings of the clock have not been searched yet. */
    private final Queue<SelectedTest> withoutMidnights = new ArrayDeque<>();

    /** The tests that have failed in variations, and in no other runs. */
    private final Set<SelectedTest> failedInVariation = new HashSet<>();

    private int round;

    Hunt(Examination examination) {
        super(examination);
        firstSeed = settings.seeds.get(0) + (settings.shard.index() - 1) * SEEDS_PER_SHARD;
        nextSeeds.put(settings.intensity, firstSeed + (settings.mode == Mode.HUNT ? 1 : settings.seeds.size()));
        nextVariation = firstSeed + 1;
    }

    @Override
    public void collectEvidence() {
        examination.runSeeds();
        withoutMidnights.addAll(examination.runnable());
        for (int seeds = FIRST_SEEDS; !isOver(seeds); round++, seeds = Math.min(2 * seeds, SEEDS_MAX)) {
            // Each half of the search may take only a part of the budget in one round, so that a large suite gets both.
            boolean hasOneTest = examination.ofBuild.tests.size() == 1;
            BooleanSupplier isOver = limit(3);
            vary(hasOneTest && hasConcurrentTests() ? 0 : seeds, isOver);
            if (round > 0) {
                placeMidnights(isOver);
            }
            searchSchedules(settings.mode == Mode.HUNT ? Intensity.HUNT : Intensity.REPRODUCE, seeds);
            boolean isLate =
                    seeds >= LAST_RESORT_SEEDS || spent().multipliedBy(3).compareTo(settings.cpuBudget) >= 0;
            if (settings.mode == Mode.REPRODUCE && isLate) {
                searchSchedules(Intensity.LAST_RESORT, seeds);
            }
        }
    }

    /** Returns a condition that holds once the given fraction of the budget is spent from now on, if there are schedules to search too. */
    private BooleanSupplier limit(int divisor) {
        Duration end = spent().plus(settings.cpuBudget.dividedBy(hasConcurrentTests() ? divisor : 1));
        return () -> isSpent() || spent().compareTo(end) >= 0;
    }

    private void vary(int orders, BooleanSupplier isOver) {
        Setup calm = examination.ofBuild.with(examination.runnable()).with(Intensity.CALM);
        List<Setup> variations = new ArrayList<>();
        for (int index = 0; index < orders; index++) {
            Random random = new Random(Mixer.mix(firstSeed + ((long) round << 32) + index));
            Consumer<List<?>> rearrange =
                    round == 0 && index == 0 ? Collections::reverse : list -> Collections.shuffle(list, random);
            variations.add(calm.with(reordered(calm.tests, rearrange)));
        }
        if (round == 0) {
            calm.conditions.otherZonesAndLocales().forEach(other -> variations.add(calm.with(other)));
        }
        if (round < LEAD_TIMES.size()) {
            // Only the tests at the start of a run see the notable instant pass, so each class gets its own run.
            for (Conditions date : calm.conditions.otherDates(LEAD_TIMES.get(round))) {
                examination.units().forEach(unit -> variations.add(new Setup(unit, date, Intensity.CALM)));
            }
        }
        for (Setup variation : settings.separatesClasses ? byClass(variations) : variations) {
            // After the first round, further orders would mostly repeat the failures that are known.
            boolean isOnlyOrder = round > 0 && variation.conditions.equals(calm.conditions);
            if (!isOver.getAsBoolean()
                    && variation.tests.stream()
                            .map(examination::of)
                            .anyMatch(isOnlyOrder ? Evidence::hasOnlyPassed : this::isOpen)) {
                run(variation, List.of(nextVariation++), true);
            }
        }
    }

    private void placeMidnights(BooleanSupplier isOver) {
        while (!withoutMidnights.isEmpty() && !isOver.getAsBoolean()) {
            SelectedTest test = withoutMidnights.remove();
            long seed = nextVariation++;
            if (isOpen(examination.of(test))) {
                for (Setup setup : ClockReadings.midnightsOf(examination.ofBuild.with(List.of(test)), seed, settings)) {
                    if (isOpen(examination.of(test)) && !isSpent()) {
                        run(setup, List.of(seed), true);
                    }
                }
            }
        }
    }

    /** Returns whether further variations may find another cause of failure. The first failure of a test need not be the one that the user has seen. */
    private boolean isOpen(Evidence evidence) {
        return evidence.hasOnlyPassed() || (seeksOtherCauses(evidence) && round < LEAD_TIMES.size());
    }

    private boolean seeksOtherCauses(Evidence evidence) {
        return settings.mode == Mode.REPRODUCE
                && evidence.failed != null
                && evidence.passed != null
                && !evidence.endsRuns();
    }

    /** Returns whether a test has only failed in a variation so far, and may also have a race. */
    private boolean mayAlsoRace(Evidence evidence) {
        return evidence.isConcurrent
                && round < ROUNDS_FOR_OTHER_RACES
                && seeksOtherCauses(evidence)
                && failedInVariation.contains(evidence.test);
    }

    private static List<Setup> byClass(List<Setup> setups) {
        return setups.stream()
                .flatMap(setup -> SelectedTest.groupsOf(setup.tests).stream().map(setup::with))
                .toList();
    }

    /** Rearranges the classes, and the methods of each class that declares no order. */
    private List<SelectedTest> reordered(List<SelectedTest> tests, Consumer<List<?>> rearrange) {
        List<List<SelectedTest>> groups = new ArrayList<>(SelectedTest.groupsOf(tests));
        if (!settings.hasClassOrder) {
            rearrange.accept(groups);
        }
        groups.stream()
                .filter(group -> group.stream().allMatch(SelectedTest::isMovable))
                .forEach(rearrange);
        return groups.stream().flatMap(List::stream).toList();
    }

    private void searchSchedules(List<Intensity> intensities, int count) {
        List<Intensity> requested = intensities.stream()
                .map(intensity -> intensity.with(settings.options))
                .distinct()
                .toList();
        for (Intensity intensity : requested) {
            long from = nextSeeds.getOrDefault(intensity, firstSeed);
            nextSeeds.put(intensity, from + count);
            for (List<SelectedTest> unit : examination.units()) {
                if ((examination.isConcurrent(unit)
                                || unit.stream().map(examination::of).anyMatch(this::mayAlsoRace))
                        && !isSpent()) {
                    Setup setup = setups.get(intensity, unit.get(0).id());
                    if (setup == null || setup.tests.size() != unit.size()) {
                        setup = examination.ofBuild.with(unit).with(intensity);
                        setups.put(intensity, unit.get(0).id(), setup);
                    }
                    run(setup, Seeds.range(from, count), false);
                }
            }
        }
    }

    private void run(Setup setup, List<Long> seeds, boolean isVariation) {
        examination.run(setup, seeds, attempts -> {
            for (Attempt attempt : attempts) {
                add(attempt, isVariation);
            }
            return !isSpent();
        });
    }

    private void add(Attempt attempt, boolean isVariation) {
        Evidence evidence = examination.of(attempt.test());
        boolean hasFailed = attempt.failure() != null && !attempt.hasObstacle();
        if (hasFailed && seeksOtherCauses(evidence) && (isVariation || failedInVariation.remove(attempt.test()))) {
            evidence.laterFailures.add(attempt);
        } else if (hasFailed && isVariation && evidence.hasOnlyPassed()) {
            failedInVariation.add(attempt.test());
        }
        // A variation can only add a failure. It must not hide one, or take a verdict away because of an obstacle.
        if (!isVariation || (evidence.hasOnlyPassed() && !attempt.hasObstacle())) {
            examination.add(attempt);
        }
    }

    private boolean hasConcurrentTests() {
        return examination.isConcurrent(examination.ofBuild.tests);
    }

    private boolean isOver(int seeds) {
        return isSpent()
                || examination.all().stream().noneMatch(this::isOpen)
                || (seeds > SEQUENTIAL_SEEDS_MAX && !hasConcurrentTests() && withoutMidnights.isEmpty());
    }

    private boolean isSpent() {
        return isSpent(Quantities.count(examination.runs(), "run") + ", "
                + examination.all().stream().filter(each -> each.failed != null).count() + " of "
                + Quantities.count(examination.all().size(), "test") + " failed");
    }
}
