package dev.ariadne.sim.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import services.PreparedServer;
import services.Runs;

class ProgramTimelineTest {
    @Test
    void server_starts_for_the_first_time_after_its_setup_step_has_exited() {
        Chronicle chronicle = new Chronicle();
        new Runs(PreparedServer.class).seed("start", 1, new Trace(chronicle));
        Timeline timeline = Timeline.of(chronicle, List.of(), "", null);

        assertThat(timeline.entries()).extracting(TimelineEntry::style).containsSubsequence("start", "halt", "start");
        Map<?, ?> incarnations =
                (Map<?, ?>) new RunData(chronicle, timeline).json(null).get("incarnations");
        assertThat(incarnations.values()).hasToString("[1, 1]");
    }
}
