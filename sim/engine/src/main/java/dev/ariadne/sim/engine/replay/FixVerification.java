package dev.ariadne.sim.engine.replay;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.engine.batch.BatchSettings;
import dev.ariadne.sim.engine.batch.RaceList;
import dev.ariadne.sim.engine.batch.SearchTime;
import dev.ariadne.sim.engine.batch.SeedBatch;
import dev.ariadne.sim.engine.diagnosis.KeptPlans;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Occurrence;
import dev.ariadne.sim.engine.replay.VerificationSize.Part;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.run.SavedPlans;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.settings.Seeds;
import dev.ariadne.sim.harness.Fingerprint;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.race.Race;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks whether a change has fixed the failure of a plan. A wrong fix often only moves the bug, so a passing replay is followed by the plan's faults at
 * {@linkplain Neighbours neighbouring steps}, by the plan with other random choices or repeated faults, by new seeds, and by the test's usual search.
 * If runs are costly, {@link VerificationSize} shortens these parts. Each part has its most promising runs first.
 */
final class FixVerification {
    private static final int REPEATING_RUNS = 40;

    /** The new seeds begin here, so that they differ from those of the usual search. */
    private static final long FIRST_NEW_SEED = 1_000_001;

    private static final long SEEDS_MAX = 100_000;

    private static final String NOT_VERIFIED = "The fix is not verified: ";

    private static final String OUT_OF_TIME = "the time ran out before the bug could be ruled out. Raise or remove "
            + SimOption.TIME + " and " + SimOption.CPU;

    private final Runner runner;
    private final Options options;
    private Plan named;

    /** The smallest known plan for the finding of the plan that the user has named. */
    private Plan given;

    private final Acceptance acceptance;
    private final VariantSearch variants;
    private final KeptPlans kept;
    private final Deadline deadline;
    private final SearchTime searchTime;
    private final BatchSettings declared;
    private final RaceList races;
    private final List<String> passed = new ArrayList<>();
    private final List<String> omitted = new ArrayList<>();
    private VerificationSize size = VerificationSize.FULL;

    /** The given plan, in which each missed line is replaced as soon as one of its neighbours has happened. */
    private Plan plan;

    FixVerification(Runner runner, Options options, Plan named, BatchSettings declared) {
        this.runner = runner;
        this.options = options;
        this.named = named;
        kept = new KeptPlans(runner);
        races = new RaceList(runner);
        given = kept.smallestLike(named, options);
        plan = given;
        acceptance = Acceptance.ofReplay(runner, options, given);
        variants = new VariantSearch(runner, options, acceptance);
        deadline = options.deadline();
        searchTime = new SearchTime(options);
        this.declared = declared;
    }

    /** Returns the whole search if a shortened one has exercised too little. For example, only a late seed may reach the line of a scripted fault. */
    private SeedBatch sufficientBatch() {
        requireTime();
        int omittedBefore = omitted.size();
        SeedBatch batch = newBatch();
        if (omitted.size() == omittedBefore
                || firstObjection(batch).isPresent()
                || batch.outcome().gap(/* mustReachAll= */ false) == null) {
            return batch;
        }
        requireTime();
        omitted.subList(omittedBefore, omitted.size()).clear();
        size = VerificationSize.FULL;
        return newBatch();
    }

    private SeedBatch newBatch() {
        long all = Math.max(declared.seeds(), 2 * number(Knob.SAVED_BATCH_RUNS));
        // A regression seed can be one of these seeds, but does not count towards the minimum of a sweep.
        long regressions = Math.min(all, declared.regressions().size());
        long seeds = options.get(SimOption.SEEDS).isPresent()
                ? all
                : regressions + limit(Part.SEARCH, all - regressions, "seeds of the search");
        // Dense runs have no faults, so they are the least likely to show a bug that needs a fault and no thread
        // switch.
        boolean omitsDenseRuns = seeds < all
                && !plan.faults().isEmpty()
                && Switches.of(plan).isEmpty()
                && options.get(SimOption.DENSE).isEmpty();
        if (omitsDenseRuns) {
            omitted.add("any dense runs, because the failure needs a fault");
        }
        if (seeds == all) {
            runner.forgetWarmUp(); // otherwise, the test could fail in a run that this search lacks
        }
        return new SeedBatch(
                runner,
                omitsDenseRuns ? options.withDefault(SimOption.DENSE, "false") : options,
                declared.withSeeds(seeds),
                acceptance,
                searchTime);
    }

    /** Returns how many runs of a part take place, and records the others. */
    private long limit(Part part, long all, String description) {
        long count = size.limit(part, all);
        if (count < all) {
            omitted.add((all - count) + " of " + all + " " + description);
        }
        return count;
    }

    private <T> List<T> firstOf(List<T> all, Part part, String description) {
        return all.subList(0, (int) limit(part, all.size(), description));
    }

    private long number(Knob knob) {
        Long value = Longs.tryParse((named.has(knob) ? named : given).knob(knob));
        return value == null ? 0 : Longs.constrainToRange(value, 0, SEEDS_MAX);
    }

    /** @throws SimFailure if a run fails, or if the runs were too few to verify the fix */
    void check() {
        RunResult replay = runner.isolating(() -> {
            runner.warmUp(given.seed(), given);
            return run(given);
        });
        if (replay.isInconclusive()) { // after the fix, the run continues, and may use up a stock
            given = RunSpec.racesLike(given, /* learnsItself= */ false);
            named = given;
            replay = run(given);
        }
        replay.abortIfSkipped();
        Sim sim = requirePass(replay, "the plan still fails");
        if (replay.failure() != null) {
            throw unverified("an accepted bug ends the plan's run, and may hide this one: " + replay.headline());
        } else if (FindingId.of(given).isEmpty()
                && Occurrence.allOf(replay).stream().anyMatch(this::mayBeSameBug)) {
            throw unverified("the plan shows an accepted bug, and does not say whether that is its own");
        } else if (!named.equals(given)) {
            requirePass(run(named), "the smallest plan passes, but the whole plan fails");
        }
        // A brief load would end before the repeated faults, and its recovery is not checked.
        Plan whole = RunSpec.withWholeLoad(given);
        if (!whole.equals(given)) {
            replay = run(whole);
            sim = requirePass(replay, "the brief plan passes, but fails with the whole workload");
        }
        size = VerificationSize.of(sim);
        List<TimedFault> missed = SavedPlans.missedLines(SavedPlans.expectingAllLines(whole), sim);
        plan = SavedPlans.withAbsoluteTimes(whole, sim);
        passed.add(
                missed.isEmpty()
                        ? "the plan"
                        : "the plan, of which " + Quantities.count(missed.size(), "line") + " did not happen");
        tryNeighbours(sim, missed);
        RunResult renewed = missed.isEmpty() ? replay : run(plan);
        Sim ofRenewed = requirePass(renewed, "the renewed plan fails");
        List<TimedFault> lost = SavedPlans.missedLines(SavedPlans.expectingAllLines(plan), ofRenewed);
        if (areAllLost(Switches.otherFaults(plan), lost, ofRenewed)) {
            throw unverified(
                    "none of the plan's faults can happen any more. Check that the plan belongs to this test, and that the test still requests faults");
        }
        tryOtherChoices();
        tryRepetitions(ofRenewed);
        tryNewSeeds();
        SeedBatch batch = sufficientBatch();
        trySearch(batch);
        if (!batch.outcome().omissions.isEmpty()) {
            throw unverified(
                    searchTime.isUp()
                            ? OUT_OF_TIME
                            : "the search has not run "
                                    + batch.outcome().omissions.get(0));
        }
        boolean isShorter = batch.settings.seeds() < declared.seeds();
        passed.add((isShorter ? "a part of " : "") + "the test's usual search, whose summary is above");
        requireNoRace(batch);
        printSuccess(batch);
        if (!missed.isEmpty() || SavedPlans.isOfOtherVersion(named)) {
            renew(renewed, lost);
        }
    }

    /** A line that the saved run never reached is not lost, but it does not test anything either. */
    private static boolean areAllLost(List<TimedFault> lines, List<TimedFault> lost, Sim run) {
        return lines.stream().anyMatch(lost::contains)
                && lines.stream().noneMatch(line -> SavedPlans.hasHappened(line, run));
    }

    /** @param lost the lines for which the code has no place any more */
    private void renew(RunResult renewed, List<TimedFault> lost) {
        lost.forEach(
                line -> Console.println("This line of the plan can no longer happen: " + PlanText.write(line.fault())));
        if (areAllLost(plan.faults(), lost, renewed.asEnded().sim())) {
            Console.println(
                    "The plan cannot be renewed, because it would test nothing. Remove it from the test's plans.");
            return;
        }
        // These knobs describe the failure, which a later verification needs and the passing run lacks.
        Plan saved = SavedPlans.of(renewed);
        for (Knob knob :
                List.of(Knob.SAVED_FINDING, Knob.SAVED_RANDOM_SEEDS, Knob.SAVED_BATCH_RUNS, Knob.SAVED_RACING_DATA)) {
            saved = named.has(knob) ? saved.withKnob(knob, named.knob(knob)) : saved;
        }
        Console.println("Replace your copy of the plan with this renewed one: "
                + kept.write(plan.seed() + KeptPlans.RENEWED, saved));
    }

    private RunResult run(Plan replayed) {
        RunResult run = runner.run(
                detecting(RunSpec.replaying(replayed)), () -> Trace.withCheckpoints(Fingerprint.EVERY), runner.hang);
        races.add(run);
        return run;
    }

    /** A run without knobs is a bare seed or a handwritten plan, and a knob would change how it is replayed. */
    private static RunSpec detecting(RunSpec run) {
        return run.given().knobs().isEmpty() ? run : run.withRaceDetector();
    }

    /** A remaining race can cause the failure through a stale read, which no run simulates. A harmful race may explain any failure that needs no fault. */
    private void requireNoRace(SeedBatch batch) {
        races.addAll(batch.outcome().races);
        Predicate<Race> isOnData = kept.isOnDataOf(named, options);
        boolean mayBeRace = Switches.otherFaults(given).isEmpty()
                || RunSpec.replaying(given).searchesDataRaces();
        List<String> lines = races.describe(each -> isOnData.test(each.race()) || (mayBeRace && each.isHarmful()));
        if (!lines.isEmpty()) {
            lines.add(
                    0,
                    NOT_VERIFIED + "the runs pass, but a data race remains that can cause the failure on a real JVM.");
            batch.reject(lines.get(0));
            throw new SimFailure(lines, null);
        }
    }

    /** Runs the search if necessary, and returns the finding that contradicts the fix. */
    private Optional<Finding> firstObjection(SeedBatch batch) {
        return batch.failures().stream().min(Comparator.comparing(each -> !mayBeSameBug(each.first)));
    }

    private void trySearch(SeedBatch batch) {
        String ifFailed = "the plan passes, but the test's usual search fails";
        Finding found = firstObjection(batch).orElse(null);
        if (found != null) {
            throw batch.diagnose(found)
                    .withLine(0, verdict(ifFailed, found.first))
                    .followedBy(batch.summary().ending());
        }
        try {
            batch.check();
        } catch (SimFailure failure) {
            throw lacksTime(batch) ? unverified(OUT_OF_TIME) : failure.withLine(0, NOT_VERIFIED + ifFailed + ".");
        }
    }

    /** Returns whether the deadline has ended the search before it had exercised enough. The complete search might then pass. */
    private boolean lacksTime(SeedBatch batch) {
        return searchTime.isUp()
                && !batch.outcome().omissions.isEmpty()
                && batch.outcome().gap(batch.settings.reachAll()) != null;
    }

    /** A partial fix can change the evidence. If the plan names no finding, any failed run may show its bug. */
    private boolean mayBeSameBug(Occurrence occurrence) {
        return FindingId.of(given)
                .map(id -> id.place().equals(occurrence.id().place()) || occurrence.isNamedBy(id))
                .orElse(true);
    }

    private String verdict(String ifFailed, Occurrence occurrence) {
        FindingId id = FindingId.of(given).orElse(null);
        String start = NOT_VERIFIED + ifFailed + ".";
        if (id == null) {
            return start;
        } else if (occurrence.isNamedBy(id)) {
            return start + "\nThis is the same finding, " + id + ".";
        }
        return start + "\nThis is another finding, " + occurrence.id() + " instead of " + id
                + (mayBeSameBug(occurrence) ? ", which fails the same check with other evidence" : "")
                + ". Fix or accept it, and then verify again.";
    }

    /** Returns the occurrence in a run that prevents the verification. */
    private Optional<Occurrence> obstacleIn(RunResult run) {
        return Occurrence.allOf(run).stream()
                .filter(each -> !acceptance.accepts(each))
                .findFirst();
    }

    private void printSuccess(SeedBatch batch) {
        Console.println(runner.folder.test() + ": the fix is verified. These runs passed:");
        passed.forEach(line -> Console.println("  " + line));
        if (!omitted.isEmpty()) {
            Console.println("The runs of this test are costly, so the verification has omitted:");
            omitted.forEach(line -> Console.println("  " + line));
            Console.println("For the whole search, run the test without " + SimOption.VERIFY + ".");
        }
        if (batch.outcome().hasUntriedFaults()) {
            Console.println("Not checked: The sweep has not tried all its faults on the changed code. Raise "
                    + SimOption.SEEDS + " until it is complete.");
        }
    }

    private void tryNeighbours(Sim replay, List<TimedFault> missed) {
        List<TimedFault> lines = Stream.concat(
                        missed.stream().limit(PlanVariants.LINES_MOVED), PlanVariants.linesToMove(plan, replay))
                .toList();
        int runs = 0;
        for (TimedFault line : lines) {
            List<TimedFault> tried = move(line, PlanVariants.timeOf(line, replay));
            runs += tried.size();
            if (missed.contains(line) && !tried.isEmpty()) {
                plan = PlanVariants.replacing(plan, line, List.of(tried.get(0)));
            }
        }
        if (runs > 0) {
            passed.add(Quantities.count(runs, "run") + " with a fault or thread switch at a neighbouring step");
        }
    }

    /** Runs the plan with each neighbour in the place of a line, and returns the neighbours that have happened. */
    private List<TimedFault> move(TimedFault line, long time) {
        requireTime();
        Sim survey = requirePass(
                PlanVariants.survey(runner, plan, line), "the test fails with fewer faults than the plan has");
        List<TimedFault> neighbours = firstOf(
                PlanVariants.neighbours(line, time, survey),
                Part.NEIGHBOURS,
                "neighbouring steps of the "
                        + (Switches.isSwitch(line) ? "thread switch" : "fault at " + Quantities.seconds(time)));
        List<TimedFault> happened = new ArrayList<>();
        Iterator<TimedFault> inOrder = neighbours.iterator();
        runAll(
                "2 of 6 (neighbouring steps)",
                Lists.transform(
                        neighbours, other -> RunSpec.replaying(PlanVariants.replacing(plan, line, List.of(other)))),
                "the plan passes, but the same " + (Switches.isSwitch(line) ? "thread switch" : "fault")
                        + " at a neighbouring step fails",
                run -> {
                    TimedFault neighbour = inOrder.next();
                    if (SavedPlans.hasHappened(neighbour, run)) {
                        happened.add(neighbour);
                    }
                });
        return happened;
    }

    private void tryOtherChoices() {
        long count = limit(Part.OTHER_DELAYS, PlanVariants.RESEEDS, "runs with other delays and thread switches");
        runAll(
                "3 of 6 (other delays)",
                Lists.transform(PlanVariants.reseeded(plan, count), RunSpec::replaying),
                "the plan passes, but fails with other delays and thread switches",
                run -> {});
        passed.add(count + " runs of the plan with other delays and thread switches");
    }

    private void tryRepetitions(Sim replay) {
        Draws draws = Draws.of(plan.seed(), "verify");
        List<RunSpec> all = new ArrayList<>();
        for (int i = 0; i < REPEATING_RUNS; i++) {
            List<TimedFault> copies = Neighbours.repetitions(replay.nemesis().history(), draws);
            if (!copies.isEmpty()) {
                all.add(RunSpec.replaying(plan.withSortedFaults(
                        Stream.concat(plan.faults().stream(), copies.stream()).toList())));
            }
        }
        if (size.limit(Part.REPETITIONS, all.size()) < all.size()) {
            // A run with more copies has more chances to hit the code that has not recovered yet.
            all.sort(Comparator.comparingInt(run -> -run.given().faults().size()));
        }
        List<RunSpec> runs = firstOf(all, Part.REPETITIONS, "runs with repeated faults");
        if (!runs.isEmpty()) {
            runAll(
                    "4 of 6 (repeated faults)",
                    runs,
                    "the plan passes, but fails if its faults are repeated",
                    run -> {});
            passed.add(Quantities.count(runs.size(), "run") + " with repeated faults");
        }
    }

    private void tryNewSeeds() {
        long count = limit(Part.NEW_SEEDS, number(Knob.SAVED_RANDOM_SEEDS), "new random seeds");
        if (count > 0) {
            runAll(
                    "5 of 6 (new seeds)",
                    Lists.transform(Seeds.range(FIRST_NEW_SEED, count), RunSpec::ofSeed),
                    "the plan passes, but a new seed fails",
                    run -> {});
            passed.add(Quantities.count(count, "new random seed"));
        }
    }

    private void runAll(String part, List<RunSpec> runs, String ifFailed, Consumer<Sim> onPass) {
        requireTime();
        Predicate<RunResult> passes = run -> {
            races.add(run);
            boolean hasPassed = obstacleIn(run).isEmpty();
            if (hasPassed) {
                onPass.accept(run.asEnded().sim());
            }
            return hasPassed;
        };
        variants.firstFailure(
                        "verification, part " + part,
                        Lists.transform(runs, FixVerification::detecting),
                        deadline,
                        passes)
                .ifPresent(run -> requirePass(run, ifFailed));
        requireTime();
    }

    private Sim requirePass(RunResult run, String ifFailed) {
        Occurrence obstacle = obstacleIn(run).orElse(null);
        if (obstacle == null) {
            return run.asEnded().sim();
        }
        throw variants.report(run, deadline, number(Knob.SAVED_RANDOM_SEEDS), number(Knob.SAVED_BATCH_RUNS))
                .withLine(0, verdict(ifFailed, obstacle));
    }

    private void requireTime() {
        if (deadline.hasPassed()) {
            throw unverified(OUT_OF_TIME);
        }
    }

    private SimFailure unverified(String reason) {
        List<String> lines = new ArrayList<>(List.of(NOT_VERIFIED + reason + ".", "These runs passed:"));
        passed.forEach(line -> lines.add("  " + line));
        return new SimFailure(lines, null);
    }
}
