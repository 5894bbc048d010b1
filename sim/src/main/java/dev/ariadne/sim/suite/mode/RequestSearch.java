package dev.ariadne.sim.suite.mode;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.settings.Deadline;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.requests.Call;
import dev.ariadne.sim.suite.requests.CallChooser;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.CallQueue;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.FairChooser;
import dev.ariadne.sim.suite.requests.FixedChooser;
import dev.ariadne.sim.suite.requests.RequestBudget;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.Selection;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Evidence;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.run.SimulatedTests;
import dev.ariadne.sim.suite.run.SuiteSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Spends a CPU budget on the write requests of the tests. The first run of the tests explores each call right after its test, as far as a
 * {@link FairChooser} permits. Each later round runs the tests of some postponed calls again, in one process, so that they share the start of the
 * application. The rounds serve first the endpoints that are not checked, then the calls that have raced only with their copies, and then the rest.
 */
final class RequestSearch implements ModeLoop {
    /** Each round has this many times the calls of the previous one. A lower value spreads the budget more evenly, but starts more processes. */
    private static final int GROWTH = 3;

    /** The tests that run together with those of the selected calls. */
    private enum Company {
        NONE,
        EARLIER_TESTS_OF_THE_CLASS
    }

    private final Examination examination;
    private final SuiteSettings settings;
    private final RequestBudget budget;
    private final RequestCoverage coverage = new RequestCoverage();
    private final RequestFindings findings;
    private final List<RequestRun> firstRuns = new ArrayList<>();

    /** The calls of the first run whose races with other requests are postponed. */
    private final Set<CallId> withoutPartners = new LinkedHashSet<>();

    /** The endpoints that this shard checks in addition to its own. */
    private final Set<String> adopted = new HashSet<>();

    RequestSearch(Examination examination) {
        this.examination = examination;
        settings = examination.settings;
        budget = new RequestBudget(
                settings.cpuBudget,
                Comparators.min(settings.cpuBudget, settings.deadline.left()),
                Deadline::cpuTime,
                examination::isLate);
        findings = new RequestFindings(budget, settings);
    }

    @Override
    public void collectEvidence() {
        CallChooser chooser = new FairChooser(
                budget, Lists.transform(examination.ofBuild.tests, SelectedTest::key), this::isOwn, this::countOwn);
        settings.progress.setPhase(() -> "the tests and their requests, " + describeProgress());
        examination.runFirstSeed(simulation -> prepareFirstRun(simulation, chooser));
        settings.progress.setPhase(() -> "further experiments, " + describeProgress());
        budget.charge(this::repeatDisturbedTests);
        examination.runFurtherSeeds();
    }

    private String describeProgress() {
        return budget.spent().toSeconds() + " of " + budget.limit.toSeconds() + " CPU-seconds, " + findings.countText();
    }

    private Consumer<RunResult> prepareFirstRun(SimulatedTests simulation, CallChooser chooser) {
        RequestRun requests = new RequestRun(chooser, findings.printerFor(simulation.setup));
        firstRuns.add(requests);
        simulation.recordRequestsTo(requests);
        return result -> {
            budget.stop();
            if (requests.isBroken()) {
                budget.startCommon(); // until the first call in the next process
            }
            coverage.addCallsOf(requests);
            add(new ExploringRun(simulation, requests, result));
            requests.selection().scopes().forEach((call, scopes) -> {
                if (scopes.equals(List.of(Scope.OWN))) {
                    withoutPartners.add(call);
                }
            });
        };
    }

    /** The name decides, because the shards may run their tests in different orders. */
    private boolean isOwn(String endpoint) {
        int shard = Hashing.consistentHash(Hashing.murmur3_128().hashString(endpoint, UTF_8), settings.shard.count());
        return shard + 1 == settings.shard.index() || adopted.contains(endpoint);
    }

    private int countOwn() {
        return (int) firstRuns.stream()
                .flatMap(run -> run.endpoints().stream())
                .distinct()
                .filter(this::isOwn)
                .count();
    }

    private void add(ExploringRun run) {
        coverage.addConclusionsOf(run.requests());
        run.requests()
                .interrupted()
                .ifPresent(call -> coverage.add(Conclusion.notChecked(call, run.whyNotConcluded(call))));
        findings.add(run);
    }

    /**
     * Runs the classes again without replays, if one of their tests has failed after a replay. Such a test may not have sent all its requests. It
     * also needs a verdict, so these runs happen even if the budget is spent.
     */
    private void repeatDisturbedTests() {
        List<SelectedTest> failed = examination.all().stream()
                .filter(this::mayBeDisturbed)
                .map(each -> each.test)
                .toList();
        List<SelectedTest> remaining = withEarlierTests(failed);
        while (!remaining.isEmpty()) {
            List<SelectedTest> tests = settings.firstProcessOf(remaining);
            ExploringRun run = run(examination.ofBuild.with(tests), Selection.NONE);
            coverage.addCallsOf(run.requests());
            List<Attempt> attempts = run.simulation().attemptsOf(run.result());
            examination.addSightings(attempts);
            attempts.stream().filter(attempt -> failed.contains(attempt.test())).forEach(examination::replaceEvidence);
            remaining = remaining.subList(tests.size(), remaining.size());
        }
    }

    private boolean mayBeDisturbed(Evidence evidence) {
        String key = evidence.test.key();
        if (evidence.endsRuns()) {
            return firstRuns.stream()
                    .flatMap(run -> run.interrupted().stream())
                    .anyMatch(call -> call.test().equals(key));
        }
        return evidence.hasOnlyFailed() && firstRuns.stream().anyMatch(run -> run.mayHaveDisturbed(key));
    }

    /** A test that has failed on a machine supplies its requests like any other, because its assertions do not count in an experiment. */
    @Override
    public Coverage search(List<SelectedTest> passed) {
        settings.progress.setPhase(() -> "further experiments, " + describeProgress());
        adoptIfIdle();
        budget.charge(this::performRounds);
        findings.addTo(examination);
        return new Coverage(List.of(), coverage.endpoints(this::isOwn));
    }

    /** A shard never gets none of the endpoints that can be replayed, because its build would then fail. */
    private void adoptIfIdle() {
        List<String> all = coverage.replayableEndpoints().toList();
        if (!all.isEmpty() && all.stream().noneMatch(this::isOwn)) {
            adopted.add(all.get((settings.shard.index() - 1) % all.size()));
        }
    }

    private void performRounds() {
        Set<String> served = coverage.calls().stream()
                .map(Call::id)
                .filter(this::isChecked)
                .map(CallId::endpoint)
                .collect(Collectors.toSet());
        List<CallId> first = queue().take(1).stream()
                .filter(call -> !served.contains(call.endpoint()))
                .toList();
        perform(first, Scope.OWN);
        withoutPartners.addAll(first);
        withoutPartners.removeIf(call -> !isChecked(call));
        perform(List.copyOf(withoutPartners), Scope.PARTNERS);
        withoutPartners.stream()
                .filter(call -> coverage.conclusionsOf(call).size() == 1)
                .forEach(call -> coverage.add(Conclusion.notChecked(call, RequestRun.OUT_OF_TIME)));
        CallQueue queue = queue();
        for (int share = 1; !budget.isSpent(); share *= GROWTH) {
            List<CallId> round = queue.take(share);
            if (round.isEmpty()) {
                break;
            }
            perform(round, Scope.ALL);
        }
    }

    private boolean isChecked(CallId call) {
        return coverage.conclusionsOf(call).stream().anyMatch(Conclusion::isChecked);
    }

    private boolean isConcluded(CallId call) {
        return !coverage.conclusionsOf(call).isEmpty();
    }

    private CallQueue queue() {
        return new CallQueue(coverage.calls(), call -> isOwn(call.endpoint()) && !isConcluded(call));
    }

    /** Performs a round, and then prepares the replays of the findings so far, because the next round may use up the budget. */
    private void perform(List<CallId> round, Scope scope) {
        explore(explore(round, scope, Company.NONE), scope, Company.EARLIER_TESTS_OF_THE_CLASS);
        findings.isolate();
    }

    /** Returns the calls that did not occur, and that may need more company. */
    private List<CallId> explore(List<CallId> selected, Scope scope, Company company) {
        List<CallId> pending = new ArrayList<>(selected);
        List<CallId> missed = new ArrayList<>();
        while (!pending.isEmpty() && !budget.isSpent()) {
            Setup setup = examination.ofBuild.with(settings.firstProcessOf(testsFor(pending, company)));
            List<CallId> own = new ArrayList<>(pending);
            own.removeIf(
                    call -> setup.tests.stream().noneMatch(test -> test.key().equals(call.test())));
            ExploringRun run = run(setup, Selection.of(own, scope));
            add(run);
            run.requests().concluded().forEach(each -> pending.remove(each.call()));
            // The calls after an interrupted one have not had their turn, so they get a new process.
            Optional<CallId> interrupted = run.requests().interrupted();
            interrupted.ifPresent(pending::remove);
            if (interrupted.isEmpty() && !run.requests().isBroken() && !budget.isSpent()) {
                own.retainAll(pending);
                pending.removeAll(own);
                if (company == Company.NONE) {
                    missed.addAll(own);
                } else {
                    own.forEach(call -> coverage.add(Conclusion.notChecked(call, run.whyNotConcluded(call))));
                }
            }
        }
        return missed;
    }

    private ExploringRun run(Setup setup, Selection selection) {
        return ExploringRun.perform(
                setup,
                new RequestRun(new FixedChooser(selection, budget::isSpent), findings.printerFor(setup)),
                RunSpec.ofSeed(settings.seeds.get(0)),
                settings);
    }

    private List<SelectedTest> testsFor(List<CallId> selected, Company company) {
        Set<String> keys = selected.stream().map(CallId::test).collect(Collectors.toSet());
        List<SelectedTest> own = examination.ofBuild.tests.stream()
                .filter(test -> keys.contains(test.key()))
                .toList();
        return company == Company.NONE ? own : withEarlierTests(own);
    }

    private List<SelectedTest> withEarlierTests(List<SelectedTest> own) {
        return examination.ofBuild.tests.stream()
                .filter(test -> own.contains(test) || !examination.of(test).endsRuns())
                .filter(test -> own.stream()
                        .anyMatch(later -> later.group().equals(test.group()) && later.position() >= test.position()))
                .toList();
    }
}
