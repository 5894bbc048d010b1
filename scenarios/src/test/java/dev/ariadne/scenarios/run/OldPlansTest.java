package dev.ariadne.scenarios.run;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.world.Trace;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs whole seeds that the first releases saved. Unlike regression plans, they have disk errors that no call meets. */
class OldPlansTest {
    @ParameterizedTest
    @ValueSource(strings = {"39ff11d", "1b07172"})
    void plan_opens_whole_and_passes(String release) throws IOException {
        String text = Resources.toString(Resources.getResource("old-plans/saved-by-" + release + ".plan"), UTF_8);

        Plan plan = PlanText.read(text);

        assertThat(PlanText.write(plan).lines()).containsAll(text.lines().toList());
        assertThat(Run.of(plan, new Trace()).violation()).isNull();
    }
}
