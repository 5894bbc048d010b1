package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.sim.junit.OnMachine;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** The settings that must be equal on all nodes, and at every start. */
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
    void session_limit_cannot_change_after_the_first_write() throws Exception {
        cluster = cluster.subList(0, 1);
        startAndStop();
        start(withSessions(2));
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        nodes.remove(1).close();

        refuses(withSessions(1), "--sessions is 1, but " + data(1) + " was written with 2");
        start(withSessions(2));
        assertThat(ask(1, "GET", "/v1/kv/k", "")).isEqualTo("200 v");
    }

    @Test
    void restore_of_a_directory_uses_its_session_limit() throws Exception {
        cluster = cluster.subList(0, 1);
        start(withSessions(2));
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        nodes.remove(1).close();

        Backup backup = Backup.ofNode(data(1));
        assertThat(backup.state().sessions().max()).isEqualTo(2);
        assertThatThrownBy(() -> Backup.ofNode(data(1), 3)).hasMessageContaining("was written with 2");
        backup.restore(1, cluster, "", data(2));
        assertThat(Backup.ofNode(data(2)).state().sessions().max())
                .as("the limit in a snapshot")
                .isEqualTo(2);
        Files.delete(data(1).resolve(".sessions"));
        assertThatThrownBy(() -> Backup.ofNode(data(1))).hasMessageContaining("does not record its session limit");
    }

    private KvNodeConfig withSessions(int sessions) {
        ServerConfig server = new ServerConfig(sessions, 100, 100, 1_000_000_000, 1_000_000_000);
        return new KvNodeConfig(1, cluster.get(0), cluster, false, ANY_PORT, data(1), raft, server);
    }
}
