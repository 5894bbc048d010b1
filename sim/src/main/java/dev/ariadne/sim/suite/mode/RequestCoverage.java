package dev.ariadne.sim.suite.mode;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.suite.requests.Call;
import dev.ariadne.sim.suite.requests.CallId;
import dev.ariadne.sim.suite.requests.Conclusion;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.suite.run.Attempt;
import dev.ariadne.sim.suite.summary.Endpoint;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects the write requests of the tests and the conclusions about them, and says what has not been checked. */
final class RequestCoverage {
    private final List<RequestRun> runs = new ArrayList<>();
    private final Set<String> endpoints = new TreeSet<>();
    private final Map<CallId, Call> calls = new LinkedHashMap<>();
    private final ListMultimap<CallId, Conclusion> conclusions = ArrayListMultimap.create();

    /** Adds the calls of a run whose tests have their usual company. A call that any such run could replay stays replayable. */
    void addCallsOf(RequestRun run) {
        endpoints.addAll(run.endpoints());
        run.calls()
                .forEach(call -> calls.merge(call.id(), call, (known, other) -> isReplayable(known) ? known : other));
    }

    void addConclusionsOf(RequestRun run) {
        runs.add(run);
        run.concluded().forEach(this::add);
    }

    void add(Conclusion conclusion) {
        conclusions.put(conclusion.call(), conclusion);
    }

    private static boolean isReplayable(Call call) {
        return call.obstacle() == Call.Obstacle.NONE;
    }

    /** Returns all calls, in the order in which the tests have sent them. */
    List<Call> calls() {
        return List.copyOf(calls.values());
    }

    Stream<String> replayableEndpoints() {
        return calls.values().stream()
                .filter(RequestCoverage::isReplayable)
                .map(call -> call.id().endpoint())
                .distinct()
                .sorted();
    }

    List<Conclusion> conclusionsOf(CallId call) {
        return List.copyOf(conclusions.get(call));
    }

    /** @param isOwn returns whether an endpoint belongs to this shard */
    List<Endpoint> endpoints(Predicate<String> isOwn) {
        return endpoints.stream()
                .map(endpoint -> coverageOf(endpoint, isOwn.test(endpoint)))
                .toList();
    }

    private Endpoint coverageOf(String endpoint, boolean isOwn) {
        List<Call> sent = calls.values().stream()
                .filter(call -> call.id().endpoint().equals(endpoint))
                .toList();
        List<Conclusion> checked = sent.stream()
                .flatMap(call -> conclusions.get(call.id()).stream())
                .filter(Conclusion::isChecked)
                .toList();
        List<String> gaps = new ArrayList<>(sent.isEmpty() ? List.of(Endpoint.NOT_CALLED) : List.of());
        List<String> reasons = sent.stream()
                .sorted(Comparator.comparing(Call::obstacle))
                .map(call -> whyNotRaced(call, isOwn))
                .distinct()
                .toList();
        reasons.stream()
                .filter(reason -> !reason.isEmpty())
                .forEach(reason -> gaps.add(reasons.size() == 1 ? reason : Endpoint.ofSomeCalls(reason)));
        if (!checked.isEmpty()) {
            gaps.addAll(gapsOf(endpoint, checked));
        }
        return new Endpoint(
                endpoint,
                sent.stream()
                        .map(call -> new Endpoint.Request(
                                call.id().test(), call.id().number(), isReplayable(call), whyNotRaced(call, isOwn)))
                        .toList(),
                checked.stream().mapToLong(each -> each.tried().size()).sum(),
                checked.stream().mapToLong(Conclusion::indeterminate).sum(),
                gaps.stream().distinct().toList());
    }

    /** Returns an empty string if the call has been raced. */
    private String whyNotRaced(Call call, boolean isOwn) {
        List<Conclusion> own = conclusions.get(call.id());
        if (own.stream().anyMatch(Conclusion::isChecked)) {
            return "";
        } else if (!isReplayable(call)) {
            return call.obstacle().reason;
        } else if (!own.isEmpty()) {
            return Attempt.oneLine(own.get(0).obstacle());
        }
        return isOwn ? RequestRun.OUT_OF_TIME : Endpoint.OF_OTHER_SHARD;
    }

    /** Returns the parts that are missing from the checks of an endpoint's calls. */
    private List<String> gapsOf(String endpoint, List<Conclusion> checked) {
        List<String> gaps = new ArrayList<>();
        if (checked.stream()
                .flatMap(each -> each.comparisons().stream())
                .noneMatch(Conclusion.Comparison::hasOtherRequest)) {
            gaps.add("It has raced only with its own copy.");
        }
        checked.stream()
                .flatMap(each -> conclusions.get(each.call()).stream())
                .filter(each -> !each.isChecked())
                .forEach(each ->
                        gaps.add("Its races with other requests are incomplete. " + Attempt.oneLine(each.obstacle())));
        checked.forEach(each -> gaps.addAll(each.gaps()));
        runs.forEach(run -> gaps.addAll(run.gapsOf(endpoint)));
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
