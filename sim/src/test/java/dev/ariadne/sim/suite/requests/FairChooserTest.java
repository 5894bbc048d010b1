package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FairChooserTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private Duration cpu = Duration.ZERO;
    private final RequestBudget budget = new RequestBudget(LIMIT, LIMIT, () -> cpu, () -> false);

    /**
     * Runs ten tests for each endpoint, one endpoint after another. The races with partners cost five times as much as the race with the copy.
     *
     * @param declared the number of endpoints that the chooser knows about
     */
    private List<String> explorations(int endpoints, int declared, Duration ownCost) {
        List<String> tests =
                IntStream.range(0, 10 * endpoints).mapToObj(String::valueOf).toList();
        FairChooser chooser = new FairChooser(budget, tests, any -> true, () -> declared);
        List<String> performed = new ArrayList<>();
        for (int index = 0; index < tests.size(); index++) {
            CallId call = new CallId(tests.get(index), 1, "POST /" + index / 10);
            cpu = cpu.plusSeconds(2); // the test itself is free
            if (chooser.selects(call)) {
                chooser.handled(new Call(call, Call.Obstacle.NONE, List.of()));
                List<Conclusion> earlier = new ArrayList<>();
                for (Optional<Scope> scope = chooser.nextScope(call, earlier);
                        scope.isPresent();
                        scope = chooser.nextScope(call, earlier)) {
                    cpu = cpu.plus(ownCost.multipliedBy(scope.get() == Scope.OWN ? 1 : 5));
                    earlier.add(Conclusion.notChecked(call, /* obstacle= */ ""));
                    chooser.concluded(earlier.get(0));
                    performed.add(scope.get().name());
                }
            }
        }
        return performed;
    }

    @Test
    void ample_budget_explores_every_call_in_the_first_run() {
        assertThat(explorations(2, 2, Duration.ofMillis(100))).hasSize(22).startsWith("OWN", "PARTNERS", "ALL");
    }

    @Test
    void tight_budget_gives_each_endpoint_its_first_experiments_and_no_others() {
        assertThat(explorations(50, 50, Duration.ofSeconds(5))).hasSize(50).containsOnly("OWN");
    }

    @Test
    void early_endpoints_leave_time_for_those_of_a_later_context() {
        assertThat(explorations(50, 1, Duration.ofSeconds(2)))
                .contains("ALL")
                .filteredOn("OWN"::equals)
                .hasSize(50);
        assertThat(budget.isSpent()).isFalse();
    }

    @Test
    void spent_budget_selects_no_further_call() {
        assertThat(explorations(50, 50, Duration.ofSeconds(100))).hasSize(3);
    }

    @Test
    void call_that_cannot_be_checked_leaves_the_turn_to_the_next_call() {
        FairChooser chooser = new FairChooser(budget, List.of("a", "b"), any -> true, () -> 1);
        for (String test : List.of("a", "b")) {
            CallId call = new CallId(test, 1, "POST /a");
            chooser.selects(call);
            chooser.handled(new Call(call, Call.Obstacle.NONE, List.of()));

            assertThat(chooser.nextScope(call, List.of())).contains(Scope.OWN);
            chooser.concluded(Conclusion.notChecked(call, "Its replay changes no row."));
        }
    }

    @Test
    void rejected_call_is_not_explored_and_leaves_the_turn_to_the_next_call() {
        FairChooser chooser = new FairChooser(budget, List.of("test"), any -> true, () -> 1);
        CallId rejected = new CallId("test", 1, "POST /a");
        CallId accepted = new CallId("test", 2, "POST /a");
        chooser.selects(rejected);
        chooser.handled(new Call(rejected, Call.Obstacle.REJECTED, List.of()));
        chooser.selects(accepted);
        chooser.handled(new Call(accepted, Call.Obstacle.NONE, List.of()));

        assertThat(chooser.nextScope(rejected, List.of())).isEmpty();
        assertThat(chooser.nextScope(accepted, List.of())).contains(Scope.OWN);
    }
}
