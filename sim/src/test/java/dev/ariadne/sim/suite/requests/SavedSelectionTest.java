package dev.ariadne.sim.suite.requests;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.util.List;
import org.junit.jupiter.api.Test;

class SavedSelectionTest {
    private static final CallId FIRST = new CallId("a.Test#adds", 1, "POST /a");
    private static final CallId SECOND = new CallId("a.Test#adds", 2, "POST /a");
    private static final Selection SELECTION =
            new Selection(ImmutableMap.of(FIRST, List.of(Scope.OWN, Scope.PARTNERS), SECOND, List.of()));
    private static final Plan PLAN = SavedSelection.addTo(RunSpec.ofSeed(1).asPlan(), SELECTION);

    @Test
    void plan_keeps_the_scopes_of_each_call() {
        assertThat(SavedSelection.of(PLAN)).contains(SELECTION);
    }

    /** Version 0.7.0 saved such plans. */
    @Test
    void single_scope_applies_to_all_calls() {
        assertThat(SavedSelection.of(PLAN.withKnob(Knob.SAVED_SCOPE, "ALL")))
                .contains(Selection.of(List.of(FIRST, SECOND), Scope.ALL));
    }

    @Test
    void malformed_scopes_are_rejected() {
        assertThat(SavedSelection.of(PLAN.withKnob(Knob.SAVED_SCOPE, "OWN,SOME")))
                .isEmpty();
        assertThat(SavedSelection.of(PLAN.withKnob(Knob.SAVED_SCOPE, "OWN,OWN,OWN")))
                .isEmpty();
    }
}
