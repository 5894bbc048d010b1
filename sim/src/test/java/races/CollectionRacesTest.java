package races;

import static org.assertj.core.api.Assertions.assertThat;
import static races.CollectionCalls.CASES;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.nemesis.Plan;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import races.CollectionCalls.Case;
import races.CollectionCalls.Outcome;
import services.Runs;

class CollectionRacesTest {
    private static final Runs RUNS = new Runs(CollectionRacesTest.class);

    /** The calls run in a server, because a race in test code is never harmful. */
    void program(Sim sim) {
        sim.server("server", CollectionCalls.class, String.valueOf(sim.seed()));
        sim.client("app", () -> Thread.sleep(2_000));
        sim.run();
    }

    private static Sim run(int seed, Map<String, String> knobs) {
        Sim sim = RUNS.plan("program", new Plan("sim", seed, new TreeMap<>(knobs), List.of(), List.of()));
        assertThat(Runs.describe(sim)).startsWith(outcomeOf(sim) == Outcome.HARMFUL ? "Data race" : "passed");
        assertThat(Simulator.of(sim).logs().get("server")).contains("finished");
        return sim;
    }

    private static Outcome outcomeOf(Sim sim) {
        return Simulator.of(sim).races().races().stream()
                .map(each -> each.isHarmful() ? Outcome.HARMFUL : Outcome.HARMLESS)
                .max(Outcome::compareTo)
                .orElse(Outcome.NO_RACE);
    }

    @ParameterizedTest
    @FieldSource("races.CollectionCalls#CASES")
    void race_is_harmful_only_if_it_changes_the_structure_or_loses_an_update(Case<?> calls) {
        int seed = 2 * CASES.indexOf(calls);
        Map<String, String> detector = Map.of(Knob.RACE_DETECTOR.label, "true");
        Sim checked = run(seed, detector);

        assertThat(outcomeOf(checked)).isEqualTo(calls.outcome());
        assertThat(outcomeOf(run(seed + 1, detector))).as("in reverse order").isEqualTo(calls.outcome());
        assertThat(checked.world().trace().hash())
                .isEqualTo(run(seed, Map.of()).world().trace().hash());
    }
}
