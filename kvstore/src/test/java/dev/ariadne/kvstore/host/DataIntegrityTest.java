package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonParser;
import dev.ariadne.kvstore.server.ServerConfig;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node notices wrong or missing data, and shows its format. */
@OnMachine
@Tag("rotated")
class DataIntegrityTest extends KvNodeFixture {
    @BeforeEach
    void use_default_timing() {
        raft = RaftNodeConfig.DEFAULT;
    }

    @Test
    void node_that_differs_from_the_majority_stops_permanently() throws Exception {
        start(1);
        start(2);
        diverge(3);

        eventually("node 3 fails", () -> events.get(3).failure.contains("differs from the majority: the nodes [1, 2]"));
        assertThat(ask(3, "GET", "/ready", "")).startsWith("503 ");
        assertThat(ask(1, "GET", "/v1/status", "")).contains("\"differingMembers\":[3]");
        nodes.remove(3).close();
        assertThat(ask(1, "GET", "/v1/kv/k", "")).isEqualTo("200 v");
        refuses(config(3, cluster), data(3) + " must not be used");
    }

    @Test
    void two_nodes_only_report_their_difference() throws Exception {
        cluster = cluster.subList(0, 2);
        start(1);
        diverge(2);

        for (int id : List.of(1, 2)) {
            eventually("a warning", () -> events.get(id).refusals.toString().contains("differs from this node's"));
            assertThat(ask(id, "PUT", "/v1/kv/later", "v")).isEqualTo("204 ");
            assertThat(ask(id, "GET", "/metrics", "")).contains("\nariadne_raft_differing_members 1");
        }
    }

    @Test
    void idle_node_stops_when_its_directory_is_deleted() throws Exception {
        cluster = cluster.subList(0, 1);
        start(1);
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        events.get(1).mayFail = true;
        wipe(1);

        eventually("node 1 fails", () -> events.get(1).failure.contains("deleted or moved while the node was running"));
        assertThat(ask(1, "GET", "/ready", "")).startsWith("503 ");
    }

    @Test
    void write_that_fails_before_the_loss_is_confirmed_also_reports_the_loss() throws Exception {
        cluster = cluster.subList(0, 1);
        raft = raft.withSnapshots(1, Long.MAX_VALUE, 0);
        start(1);
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        events.get(1).mayFail = true;
        Files.move(data(1), temporary.resolve("renamed"));
        ask(1, "PUT", "/v1/kv/k", "w"); // the node cannot create the next snapshot

        eventually("node 1 fails", () -> events.get(1).failure.contains("If the original still exists, move it back"));
        assertThat(events.get(1).failure).startsWith("storage of");
    }

    @Test
    void node_tolerates_a_directory_that_is_briefly_absent() throws Exception {
        cluster = cluster.subList(0, 1);
        start(1);
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        for (int gap = 0; gap < 3; gap++) {
            Path renamed = Files.move(data(1), temporary.resolve("renamed"));
            Thread.sleep(1_500);
            Files.move(renamed, data(1));
            Thread.sleep(1_000);
        }

        assertThat(ask(1, "GET", "/ready", "")).isEqualTo("200 ready\n");
    }

    @Test
    void start_with_a_lost_directory_says_how_to_continue() throws Exception {
        startThree();
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        Thread.sleep(2_000); // the members commit their incarnations
        stopAndWipe(3);

        for (KvNodeConfig config : List.of(config(3, cluster), joining(3, cluster.get(2), cluster))) {
            assertThatThrownBy(() -> start(config))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("mount it or move it back");
        }
    }

    @Test
    void joining_node_rejects_the_directory_of_another_cluster() throws Exception {
        List<Address> members = cluster.subList(0, 2);
        start(config(1, cluster.subList(2, 3)));
        nodes.remove(1).close();
        Path foreign = Files.move(data(1), temporary.resolve("foreign"));
        start(config(1, members));
        start(config(2, members));
        assertThat(ask(2, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        stopAndWipe(1);
        Files.move(foreign, data(1));

        assertThatThrownBy(() -> start(joining(1, members.get(0), members)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("a cluster with different addresses");
    }

    @Test
    void format_rises_only_after_every_member_has_released_it() throws Exception {
        cluster = cluster.subList(0, 2);
        start(1);
        start(2, 10_000, true);
        String write = "/v1/kv/k?sequence=1&session=" + openSession();
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        for (int id : List.of(1, 2)) {
            assertThat(ask(id, "PUT", "/v1/kv/k", "w", "If-Match", "*")).isEqualTo("204 ");
            assertThat(ask(id, "PUT", write, "x", "If-Match", "*"))
                    .startsWith("503 ")
                    .contains("--hold-format");
            assertThat(ask(id, "GET", "/v1/status", "")).contains("\"format\":0,\"formatHeld\":" + (id == 2));
        }

        nodes.remove(2).close();
        start(2);
        assertThat(ask(2, "GET", "/v1/kv/k", "")).isEqualTo("200 w");
        assertThat(ask(2, "PUT", write, "x", "If-Match", "*")).isEqualTo("204 ");
        assertThat(ask(2, "GET", "/metrics", "")).contains("\nariadne_format 2");
    }

    /** Starts a node with few sessions, and writes in a session that only this node has evicted. */
    private void diverge(int id) throws Exception {
        start(id, 4, false);
        events.get(id).mayFail = true;
        String oldest = openSession();
        for (int i = 0; i < 4; i++) {
            openSession();
        }
        ask(1, "PUT", "/v1/kv/k?sequence=1&session=" + oldest, "v"); // the response depends on the leader's limit
    }

    private String openSession() throws Exception {
        return JsonParser.parseString(send(1, "POST", "/v1/sessions", "").body())
                .getAsJsonObject()
                .get("session")
                .getAsString();
    }

    private void start(int id, int sessions, boolean holdsFormat) throws IOException {
        ServerConfig server = new ServerConfig(sessions, 100, 100, 1_000_000_000, 1_000_000_000);
        start(new KvNodeConfig(
                id,
                cluster.get(id - 1),
                cluster,
                false,
                ANY_PORT,
                data(id),
                raft,
                server,
                Security.NONE,
                HttpLimits.DEFAULT,
                0,
                holdsFormat));
    }
}
