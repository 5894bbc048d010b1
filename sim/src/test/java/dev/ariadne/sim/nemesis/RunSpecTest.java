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
    void plan_without_a_knob_gets_the_behaviour_of_earlier_releases() {
        RunSpec old = RunSpec.replaying(WITHOUT_KNOBS);

        assertThat(RunSpec.ofSeed(2).isOn(Knob.MERGED_FINDINGS)).isTrue();
        assertThat(old.isOn(Knob.MERGED_FINDINGS)).isFalse();
        assertThat(RunSpec.ofSeed(2).scheduling()).isEqualTo(Scheduling.RANDOM);
        assertThat(old.scheduling()).isEqualTo(Scheduling.LEGACY);
    }

    @Test
    void knob_replaces_its_default_and_must_be_valid() {
        Plan plan = WITHOUT_KNOBS.withKnob(Knob.MERGED_FINDINGS, "true").withKnob(Knob.SYSTEM_CALLS, "yes");

        assertThat(RunSpec.replaying(plan).isOn(Knob.MERGED_FINDINGS)).isTrue();
        assertThatThrownBy(() -> RunSpec.replaying(plan).isOn(Knob.SYSTEM_CALLS))
                .hasMessage("The knob system-calls must be true or false, but is 'yes'.");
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
