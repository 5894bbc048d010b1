package dev.ariadne.sim.suite.mode;

import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.mode.ExploringRun.Sighting;
import dev.ariadne.sim.suite.requests.Call;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.CallQueue;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.requests.Selection;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.run.Examination;
import dev.ariadne.sim.suite.run.Setup;
import dev.ariadne.sim.suite.summary.Endpoint;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Spends a CPU budget on the write requests of the tests. The first seed has listed their calls. Each round then runs the tests of some calls again,
 * in one process, so that they share the start of the application. The first round races one call of each endpoint with its own copy, and
 * the second round races the same calls with other requests. The later rounds perform all experiments with the remaining calls.
 */
final class RequestSearch extends BudgetedLoop {
    /** Each round has this many times the calls of the previous one. A lower value spreads the budget more evenly, but starts more processes. */
    private static final int GROWTH = 3;

    /** The tests that run together with those of the selected calls. */
    private enum Company {
        NONE,
        EARLIER_TESTS_OF_THE_CLASS
    }

    private final List<RequestRun> surveys = new ArrayList<>();
    private final Set<String> endpoints = new TreeSet<>();
    private final Map<CallId, Call> calls = new LinkedHashMap<>();
    private final List<Conclusion> conclusions = new ArrayList<>();
    private final Set<String> racedWithPartners = new HashSet<>();
    private final List<Sighting> sightings = new ArrayList<>();

    RequestSearch(Examination examination) {
        super(examination);
    }

    /** Each process of the first seed records its write requests. */
    @Override
    public void collectEvidence() {
        examination.runSeeds(simulation -> {
            RequestRun survey = new RequestRun(Selection.NONE, any -> false);
            surveys.add(survey);
            simulation.recordRequestsTo(survey);
        });
    }

    /** @param passed the keys of the tests that have passed on a machine */
    private void listCalls(Set<String> passed) {
        for (RequestRun survey : surveys) {
            endpoints.addAll(survey.endpoints());
            for (Call call : survey.calls()) {
                calls.put(
                        call.id(),
                        passed.contains(call.id().test())
                                ? call
                                : new Call(call.id(), Call.Obstacle.TEST_DOES_NOT_PASS, call.writes()));
            }
        }
    }

    @Override
    public Coverage search(List<SelectedTest> passed) {
        listCalls(passed.stream().map(SelectedTest::key).collect(Collectors.toSet()));
        List<String> ofShard = endpointsOfShard();
        CallQueue queue = new CallQueue(calls.values().stream()
                .filter(call -> ofShard.contains(call.id().endpoint()))
                .toList());
        perform(queue.take(1), Scope.OWN);
        perform(
                conclusions.stream()
                        .filter(Conclusion::isChecked)
                        .map(Conclusion::call)
                        .toList(),
                Scope.PARTNERS);
        for (int share = 1; !isSpent(List.of()); share *= GROWTH) {
            List<CallId> round = queue.take(share);
            if (round.isEmpty()) {
                break;
            }
            perform(round, Scope.ALL);
        }
        settings.progress.setPhase("explaining the findings");
        new RequestFindings(sightings, settings).addTo(examination);
        List<Endpoint> covered = endpoints.stream()
                .map(endpoint -> coverageOf(endpoint, ofShard.contains(endpoint)))
                .toList();
        return new Coverage(List.of(), covered);
    }

    /** Divides the endpoints that can be replayed. A shard never gets none of them, because its build would then fail. */
    private List<String> endpointsOfShard() {
        List<String> all = calls.values().stream()
                .filter(call -> call.obstacle() == Call.Obstacle.NONE)
                .map(call -> call.id().endpoint())
                .distinct()
                .sorted()
                .toList();
        return all.stream()
                .skip(settings.shard.before(all.size()))
                .limit(Math.max(1, settings.shard.share(all.size())))
                .toList();
    }

    private void perform(List<CallId> round, Scope scope) {
        explore(explore(round, scope, Company.NONE), scope, Company.EARLIER_TESTS_OF_THE_CLASS);
    }

    /** Returns the calls that did not occur, and that may need more company. */
    private List<CallId> explore(List<CallId> selected, Scope scope, Company company) {
        List<CallId> pending = new ArrayList<>(selected);
        List<CallId> missed = new ArrayList<>();
        while (!pending.isEmpty() && !isSpent(List.of())) {
            Setup setup = examination.ofBuild.with(settings.firstProcessOf(testsFor(pending, company)));
            List<CallId> own = new ArrayList<>(pending);
            own.removeIf(
                    call -> setup.tests.stream().noneMatch(test -> test.key().equals(call.test())));
            ExploringRun run = ExploringRun.perform(
                    setup,
                    new Selection(List.copyOf(own), scope),
                    RunSpec.ofSeed(settings.seeds.get(0)),
                    this::isSpent,
                    settings);
            sightings.addAll(run.sightings());
            conclusions.addAll(run.requests().concluded());
            for (Conclusion each : run.requests().concluded()) {
                pending.remove(each.call());
                if (each.comparisons().stream().anyMatch(Conclusion.Comparison::hasOtherRequest)) {
                    racedWithPartners.add(each.call().endpoint());
                }
            }
            own.retainAll(pending);
            if (isSpent(List.of())) {
                break;
            }
            // The calls after an interrupted one have not had their turn, so they get a new process.
            Optional<CallId> interrupted = run.requests().interrupted();
            for (CallId call : interrupted.map(List::of).orElse(own)) {
                pending.remove(call);
                if (company == Company.NONE && interrupted.isEmpty()) {
                    missed.add(call);
                } else {
                    conclusions.add(Conclusion.notChecked(call, run.whyNotConcluded(call)));
                }
            }
        }
        return missed;
    }

    private List<SelectedTest> testsFor(List<CallId> selected, Company company) {
        Set<String> keys = selected.stream().map(CallId::test).collect(Collectors.toSet());
        List<SelectedTest> own = examination.ofBuild.tests.stream()
                .filter(test -> keys.contains(test.key()))
                .toList();
        if (company == Company.NONE) {
            return own;
        }
        return examination.ofBuild.tests.stream()
                .filter(test -> own.contains(test) || !examination.of(test).endsRuns())
                .filter(test -> own.stream()
                        .anyMatch(later -> later.group().equals(test.group()) && later.position() >= test.position()))
                .toList();
    }

    /** @param ofCurrentRun the conclusions that the search has not received yet */
    private boolean isSpent(List<Conclusion> ofCurrentRun) {
        List<Conclusion> checked = Stream.concat(conclusions.stream(), ofCurrentRun.stream())
                .filter(Conclusion::isChecked)
                .toList();
        return isSpent(checked.stream()
                        .map(each -> each.call().endpoint())
                        .distinct()
                        .count() + " of "
                + Quantities.count(endpoints.size(), "write endpoint") + " checked with "
                + Quantities.count(
                        checked.stream().mapToLong(each -> each.tried().size()).sum(), "experiment"));
    }

    private Endpoint coverageOf(String endpoint, boolean isOfShard) {
        List<Conclusion> own = conclusions.stream()
                .filter(each -> each.call().endpoint().equals(endpoint))
                .toList();
        List<Conclusion> checked = own.stream().filter(Conclusion::isChecked).toList();
        List<Call> made = calls.values().stream()
                .filter(call -> call.id().endpoint().equals(endpoint))
                .toList();
        long replayable = made.stream()
                .filter(call -> call.obstacle() == Call.Obstacle.NONE)
                .count();
        List<String> gaps;
        if (!checked.isEmpty()) {
            gaps = gapsOf(endpoint, checked);
        } else if (!own.isEmpty()) {
            gaps = List.of(Attempt.oneLine(own.get(0).obstacle()));
        } else if (replayable > 0) {
            gaps = List.of(
                    isOfShard ? "The time ran out. Raise -Dsim.cpu or -Dsim.time." : "It belongs to another shard.");
        } else {
            gaps = List.of(made.stream()
                    .map(Call::obstacle)
                    .min(Comparator.naturalOrder())
                    .map(obstacle -> obstacle.reason)
                    .orElse(Endpoint.NOT_CALLED));
        }

        return new Endpoint(
                endpoint,
                replayable,
                checked.stream().map(Conclusion::call).distinct().count(),
                checked.stream().mapToLong(each -> each.tried().size()).sum(),
                gaps.stream().distinct().toList());
    }

    /** Returns the parts that are missing from the check of an endpoint. */
    private List<String> gapsOf(String endpoint, List<Conclusion> checked) {
        List<String> gaps = new ArrayList<>();
        if (!racedWithPartners.contains(endpoint)) {
            gaps.add("It has raced only with its own copy.");
        }
        checked.stream()
                .flatMap(each -> each.unstableTables().stream())
                .forEach(table -> gaps.add(
                        "The rows of " + table + " are not compared, because they differ between equal serial runs."));
        checked.stream()
                .flatMap(each -> each.comparisons().stream())
                .flatMap(each -> each.excused().stream())
                .forEach(difference -> gaps.add("A correct service can also leave " + difference + "."));
        return gaps;
    }
}
