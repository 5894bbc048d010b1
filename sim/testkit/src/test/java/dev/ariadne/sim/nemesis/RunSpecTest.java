package dev.ariadne.sim.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.DenseStyle;
import dev.ariadne.sim.schedule.Scheduling;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunSpecTest {
    private static final Plan WITHOUT_KNOBS =
            RunSpec.ofSeed(2).given().withFaults(List.of(new TimedFault(1, new Fault.Pause(1, 1_000))));

    @Test
    void plan_without_a_knob_gets_its_default() {
        RunSpec replay = RunSpec.replaying(WITHOUT_KNOBS);

        assertThat(RunSpec.ofSeed(2).isOn(Knob.LEARNING_BEFORE_RACES)).isTrue();
        assertThat(replay.isOn(Knob.LEARNING_BEFORE_RACES)).isFalse();
        assertThat(replay.scheduling()).isEqualTo(Scheduling.RANDOM);
    }

    @Test
    void knob_replaces_its_default_and_must_be_valid() {
        Plan plan = WITHOUT_KNOBS.withKnob(Knob.LEARNING_BEFORE_RACES, "true").withKnob(Knob.POWER_LOSS_FIRST, "yes");

        assertThat(RunSpec.replaying(plan).isOn(Knob.LEARNING_BEFORE_RACES)).isTrue();
        assertThatThrownBy(() -> RunSpec.replaying(plan).isOn(Knob.POWER_LOSS_FIRST))
                .hasMessage("The knob workload.power-loss-first must be true or false, but is 'yes'.");
    }

    @Test
    void plan_of_a_run_that_hung_keeps_its_kind() throws PlanFormatException {
        RunSpec run = RunSpec.dense(2, DenseStyle.STALLS).varied().searchingDataRaces();
        RunSpec again = RunSpec.replaying(PlanText.read(PlanText.write(run.asPlan())));

        assertThat(again.origins()).containsExactly("dense-stalls", "data-races", "variations");
        assertThat(again.variations()).isNotEmpty().isEqualTo(run.variations());
    }

    @Test
    void own_plan_of_a_run_begins_without_the_knobs_that_may_have_no_effect() {
        RunSpec run =
                RunSpec.dense(2, DenseStyle.HOLDS).varied().withRaceDetector().withLoad(RunSpec.Load.LIGHT_IF_COSTLY);

        assertThat(run.initialKnobs()).isEqualTo(Map.of("dense-run", "holds"));
    }
}
