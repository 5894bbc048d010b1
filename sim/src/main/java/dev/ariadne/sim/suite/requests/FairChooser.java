package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Chooses the explorations of the first run of the tests, before the later calls are known. The first call of each endpoint that can be replayed races
 * with its own copy. All further experiments must leave enough of the budget for the first calls of the endpoints that come later.
 */
public final class FairChooser implements CallChooser {
    /** The further experiments stop at this part of an endpoint's share. A higher value saves later runs, but one exploration can overshoot it. */
    private static final double FURTHER_PART = 0.5;

    private final RequestBudget budget;
    private final List<String> tests;
    private final Predicate<String> isOwnEndpoint;
    private final IntSupplier endpoints;
    private final Set<CallId> replayable = new HashSet<>();
    private final Set<CallId> firstCalls = new HashSet<>();
    private final Set<String> checkedEndpoints = new HashSet<>();

    /** The endpoints that are checked, or whose first call waits for the end of its test. */
    private final Set<String> servedEndpoints = new HashSet<>();

    private final Set<CallId> explored = new HashSet<>();

    /**
     * @param tests the keys of all tests, in their order
     * @param endpoints returns the number of this shard's endpoints that are known so far
     */
    public FairChooser(
            RequestBudget budget, List<String> tests, Predicate<String> isOwnEndpoint, IntSupplier endpoints) {
        this.budget = budget;
        this.tests = tests;
        this.isOwnEndpoint = isOwnEndpoint;
        this.endpoints = endpoints;
    }

    @Override
    public boolean selects(CallId call) {
        budget.stop();
        String endpoint = call.endpoint();
        boolean isSelected = isOwnEndpoint.test(endpoint)
                && !explored.contains(call) // its class has started again in a new process
                && !isSpent()
                && (servedEndpoints.contains(endpoint) ? permitsMore(call) : isWithinShare(endpoint));
        if (isSelected) {
            budget.start(endpoint);
        }
        return isSelected;
    }

    @Override
    public void handled(Call call) {
        budget.stop();
        if (call.obstacle() == Call.Obstacle.NONE) {
            replayable.add(call.id());
            if (servedEndpoints.add(call.id().endpoint())) {
                firstCalls.add(call.id());
            }
        }
    }

    @Override
    public Optional<Scope> nextScope(CallId call, List<Conclusion> earlier) {
        Optional<Scope> next = replayable.contains(call) && !isSpent() ? choose(call, earlier) : Optional.empty();
        if (next.isPresent()) {
            explored.add(call);
            budget.start(call.endpoint());
        }
        return next;
    }

    private Optional<Scope> choose(CallId call, List<Conclusion> earlier) {
        if (!firstCalls.contains(call)) {
            return Optional.of(Scope.ALL).filter(any -> earlier.isEmpty() && permitsMore(call));
        } else if (earlier.isEmpty()) {
            return Optional.of(Scope.OWN);
        }
        return Optional.of(Scope.PARTNERS)
                .filter(any -> earlier.size() == 1 && earlier.get(0).isChecked() && permitsMore(call));
    }

    /** A later application context can have further endpoints, so the spending must also keep pace with the tests. */
    private boolean permitsMore(CallId call) {
        double progress = (tests.indexOf(call.test()) + 1.0) / tests.size();
        return isWithinShare(call.endpoint())
                && budget.spent().toNanos() < FURTHER_PART * progress * budget.expected.toNanos();
    }

    private boolean isWithinShare(String endpoint) {
        return budget.spentOn(endpoint).toNanos()
                < FURTHER_PART * budget.expected.toNanos() / Math.max(1, endpoints.getAsInt());
    }

    /** If the first call of an endpoint cannot be checked, for example because it changes no row, the next call takes its place. */
    @Override
    public void concluded(Conclusion conclusion) {
        budget.stop();
        String endpoint = conclusion.call().endpoint();
        if (conclusion.isChecked()) {
            checkedEndpoints.add(endpoint);
            servedEndpoints.add(endpoint);
        } else if (!checkedEndpoints.contains(endpoint)) {
            servedEndpoints.remove(endpoint);
        }
    }

    @Override
    public boolean isSpent() {
        return budget.isSpent();
    }

    /** The remaining tests must run even without a budget, because the summary lists their requests. */
    @Override
    public boolean isComplete(List<Conclusion> concluded) {
        return false;
    }
}
