package dev.ariadne.sim.engine.batch;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.ariadne.sim.check.Gap;
import dev.ariadne.sim.engine.batch.TestVerdict.Demand;
import dev.ariadne.sim.engine.finding.Acceptance;
import dev.ariadne.sim.engine.finding.Finding;
import dev.ariadne.sim.engine.finding.Findings;
import dev.ariadne.sim.engine.finding.Qualifier;
import dev.ariadne.sim.engine.report.SimFailure;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.engine.run.RunResult.Skipped;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.search.source.SmallTestSchedules;
import dev.ariadne.sim.harness.BatchTally;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Console;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Receives the runs of a test, and returns its verdict and summary. Every annotation and every replay ends here, and they differ only in their {@link
 * Demand}.
 */
public final class TestResults {
    public final Findings findings;
    public final NotChecked notChecked;
    final BatchTally tally = new BatchTally();
    final Coverage coverage = new Coverage();

    /** The changes of the accepted file. */
    final List<String> remarks = new ArrayList<>();

    /** The word for one run. */
    String noun;

    /** The first run that counts. */
    @Nullable
    RunResult first;

    /** The number of runs that were not additional ones. */
    long seedsRun;

    int skippedRuns;

    /** The failures of an earlier job that this job has not repeated. */
    List<Plan> unrepeated = List.of();

    private final Runner runner;
    private final TreeMap<Long, RuntimeException> assumptions = new TreeMap<>();
    private Optional<String> completeness = Optional.empty();
    private int runs;
    private boolean hasFailedRun;

    /** Whether a run has reached the end of the test, or a finding that may end every run. */
    private boolean hasCompleteRun;

    /** Whether a run has had an event, or has let simulated time pass. */
    private boolean hasAdvanced;

    private @Nullable Ended withFailedOperations;

    /** @param noun the word for one run in the summary, such as "seed" */
    public TestResults(Runner runner, Acceptance acceptance, String noun) {
        this.runner = runner;
        this.noun = noun;
        findings = new Findings(acceptance);
        notChecked = new NotChecked(runner);
    }

    /** Adds a run, and returns its finding if the run fails the test. */
    public Optional<Finding> add(RunSpec spec, RunResult run) {
        return add(spec, run, /* isAdditional= */ false);
    }

    /** @param isAdditional whether the run comes in addition to the seeds, so that it counts in the totals only if it fails the test */
    public Optional<Finding> add(RunSpec spec, RunResult run, boolean isAdditional) {
        Optional<Finding> failure = findings.decide(spec, run);
        Sim sim = run instanceof Ended ended ? ended.sim() : null;
        coverage.addSchedule(spec, run);
        if (sim != null && !(run instanceof Skipped)) {
            notChecked.add(sim);
        }
        if (isAdditional && failure.isEmpty()) {
            return failure;
        }
        first = first == null ? run : first;
        runs++;
        seedsRun += isAdditional ? 0 : 1;
        hasFailedRun |= failure.isPresent();
        hasCompleteRun |= findings.acceptance.isComplete(run);
        tally.add(sim, failure.isPresent() ? run.failure() : null);
        if (run instanceof Skipped aborted) {
            assumptions.put(run.seed(), aborted.assumption());
            skippedRuns++;
        } else if (run instanceof Ended ended) {
            hasAdvanced |=
                    ended.sim().world().steps() > 0 || ended.sim().world().now() > 0;
            coverage.add(ended.sim(), spec.generatesFaults() || spec.isSwept());
            if (withFailedOperations == null && coverage.lacksCompletedOperations()) {
                withFailedOperations = ended;
            }
        }
        return failure;
    }

    /**
     * Adds the findings and the gaps that only all runs together show.
     *
     * @param seeds the number of different seeds, if the test has had all its runs and so its whole chance of each fault
     */
    public void complete(OptionalLong seeds) {
        RunResult anyRun = first;
        if (anyRun != null && !hasFailedRun && runner.isUsersTest() && !mayFailEveryOperation()) {
            coverage.failures(anyRun.seed(), seeds).forEach(failure -> findings.decideForBatch(failure, anyRun));
        }
        if (skippedRuns > 0) {
            String reason = assumptions.firstEntry().getValue().getMessage();
            notChecked.addOmission(
                    "An assumption skipped " + count(skippedRuns) + (reason == null ? "" : ": " + reason));
        }
        if (!coverage.missingFaults().isEmpty()) {
            notChecked.add(new Gap(
                    Gap.Kind.OMITTED_FAULTS,
                    "These faults never happened: " + String.join(", ", coverage.missingFaults())));
        }
        // The faults come last, under their names in plans. The entry above has the names that the test uses.
        List<String> never = tally.report().never();
        never = never.subList(0, never.size() - idleFaults().size());
        if (!never.isEmpty()) {
            notChecked.addOmission("No run reached: " + String.join(", ", never));
        }
    }

    void addSchedules(SmallTestSchedules search) {
        completeness = search.completeness();
        search.omissions().forEach(notChecked::addOmission);
    }

    /** Returns whether the runs so far have missed something that another seed might reach: a fault, a successful operation or a check. */
    public boolean needsMoreSeeds(Demand demand) {
        return coverage.lacksFaults()
                || !coverage.unreachedLines().isEmpty()
                || (coverage.lacksCompletedOperations() && !mayFailEveryOperation())
                || (demand.includes(Demand.SIMULATION) && lacksChecks());
    }

    private boolean lacksChecks() {
        Map<String, Long> checks =
                Maps.filterKeys(tally.report().checks().runsByName(), name -> !name.equals(TestMachine.ENDS));
        return !checks.isEmpty() && checks.values().stream().allMatch(reached -> reached == 0);
    }

    /** Updates the accepted file if an option requests that, and returns the lines about its changes. */
    public List<String> saveAccepted() {
        remarks.addAll(findings.saveAccepted());
        return remarks;
    }

    public TestVerdict verdict(Demand demand) {
        TestFacts facts = new TestFacts();
        facts.runs = count(runs);
        facts.hasFailedRun = hasFailedRun;
        facts.assumption = assumptions.values().stream().findFirst().filter(any -> skippedRuns == runs);
        facts.objection = objection().or(this::describeUnrepeated);
        facts.lacksFaults = coverage.lacksFaults();
        facts.unreachedLines = coverage.unreachedLines();
        facts.failedOperations = Optional.ofNullable(withFailedOperations)
                .filter(any -> !hasFailedRun && coverage.lacksCompletedOperations() && !mayFailEveryOperation())
                .map(this::adviceOnFailedOperations);
        facts.isIdle = !hasAdvanced;
        facts.lacksChecks = lacksChecks();
        facts.hasUnreached = !tally.report().never().isEmpty();
        facts.idleFaults = idleFaults();
        facts.failureOfAllRuns = findings.failureOfBatch();
        return facts.verdict(demand);
    }

    /** Returns why the accepted findings do not let the test pass. */
    Optional<String> objection() {
        return findings.objection(hasCompleteRun);
    }

    private Optional<String> describeUnrepeated() {
        return unrepeated.stream()
                .findFirst()
                .map(plan -> "The search ended before it had repeated the failure of seed " + plan.seed()
                        + " from an earlier job. Raise -Dsim.time or -Dsim.cpu.");
    }

    private List<String> idleFaults() {
        return coverage.hasRequestedKinds() ? tally.report().faults().never() : List.of();
    }

    private String adviceOnFailedOperations(Ended run) {
        return TracedRun.saveLogs(run, runner.folder, Long.toString(run.seed()))
                        .map(logs -> " Read the exceptions in the client's log (" + logs + ").")
                        .orElse("")
                + acceptedInEveryRun()
                        .min(Comparator.comparingInt(Finding::endedRuns))
                        .map(Qualifier.FAILS_EVERY_OPERATION::advice)
                        .orElse("");
    }

    /** Returns the accepted findings that could explain why no operation has completed. */
    private Stream<Finding> acceptedInEveryRun() {
        return findings.accepted().stream()
                .filter(finding -> finding.isOfBatch() || finding.runs() >= seedsRun - skippedRuns);
    }

    private boolean mayFailEveryOperation() {
        return acceptedInEveryRun()
                .anyMatch(finding -> findings.acceptance.has(finding.first, Qualifier.FAILS_EVERY_OPERATION));
    }

    /** Returns a phrase such as "20 seeds passed". */
    public String passed() {
        return count(seedsRun - skippedRuns) + " passed"
                + completeness.map(all -> ", including " + all).orElse("");
    }

    /** Returns the lines for the console: the changes of the accepted file, the gaps and the findings. */
    public List<String> summary() {
        return Lists.newArrayList(Iterables.concat(
                remarks, notChecked.shortLines(), FindingLines.of(findings).lines()));
    }

    /**
     * Ends a test in which no run has failed, and prints its summary.
     *
     * @param isRemarkable whether to print the result even if the summary is empty
     * @throws SimFailure if the verdict is a rejection
     */
    public void conclude(Demand demand, boolean isRemarkable) {
        TestVerdict verdict = verdict(demand);
        checkState(!(verdict instanceof TestVerdict.Failed), "a failed run needs its report");
        if (verdict instanceof TestVerdict.Skipped skipped) {
            throw skipped.assumption();
        }
        List<String> lines = new ArrayList<>();
        if (verdict instanceof TestVerdict.Rejected || coverage.hasFaults()) {
            lines.addAll(coverage.lines());
        }
        lines.addAll(summary());
        lines.replaceAll(line -> "  " + line);
        if (verdict instanceof TestVerdict.Rejected rejected) {
            lines.add(0, rejected.reason());
            throw new SimFailure(lines, null);
        } else if (isRemarkable || !lines.isEmpty()) {
            Console.println(runner.folder.test() + ": " + passed());
            lines.forEach(Console::println);
        }
    }

    String count(long number) {
        return Quantities.count(number, noun);
    }
}
