package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.junit.OnMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The warnings about settings that must be equal on all nodes, and at every start. */
@OnMachine
class SharedSettingsTest extends KvNodeFixture {
    @Test
    void only_the_node_that_differs_from_its_leader_warns() throws Exception {
        start(1);
        start(2);
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        raft = RAFT.withTickNanos(50_000_000);
        start(3);

        eventually("node 3 warns", () -> !events.get(3).refusals.isEmpty());
        assertThat(events.get(3).refusals)
                .singleElement()
                .asString()
                .contains("--tick-millis 50'", "--tick-millis 10'");
        assertThat(events.get(1).refusals).isEmpty();
        assertThat(events.get(2).refusals).isEmpty();
    }

    @Test
    void changed_session_limit_causes_a_warning_until_it_is_reverted() throws Exception {
        cluster = cluster.subList(0, 1);
        startAndStop();
        List<String> warnings = new ArrayList<>();
        SessionLimitNote.check(data(1), 2, warnings::add);
        start(1);

        assertThat(warnings).singleElement().asString().endsWith("restart with --sessions 10000");
        assertThat(events.get(1).refusals).isEmpty();
    }
}
