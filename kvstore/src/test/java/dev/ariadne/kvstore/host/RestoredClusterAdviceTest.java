package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The advice for the nodes of a restored cluster, whose ID does not follow from its addresses. */
@OnMachine
class RestoredClusterAdviceTest extends KvNodeFixture {
    private Backup backup;

    @BeforeEach
    void back_up() throws IOException {
        raft = RaftNodeConfig.DEFAULT;
        startAndStop();
        backup = Backup.ofNode(data(1), 10_000);
        wipe(1);
    }

    @Test
    void sole_founder_moves_repeatedly_with_its_first_list() throws Exception {
        List<Address> places = FreePorts.addresses(5);
        cluster = places.subList(0, 1);
        restoreAndStart(1);
        for (int id = 2; id <= 3; id++) {
            assertThat(ask(1, "PUT", "/v1/members/" + id, places.get(id - 1).toString()))
                    .isEqualTo("204 ");
            start(joining(id, places.get(id - 1), cluster));
            eventually("the promotion", () -> !ask(1, "GET", "/v1/members", "").contains("learner"));
        }
        nodes.remove(1).shutdown();
        moveFounder(places.get(3));
        nodes.remove(1).shutdown();

        Files.delete(data(1).resolve(".cluster")); // as in a directory of version 0.5
        assertThatThrownBy(() -> startFounder(places.get(4)))
                .hasMessageEndingWith("That cluster is running, and expects the node at " + places.get(3)
                        + ". If this is the right directory, register the new address (POST /v1/members/1/move)");
        moveFounder(places.get(4));

        nodes.remove(1).shutdown();
        assertThat(ask(2, "POST", "/v1/members/1/move", places.get(3).toString()))
                .isEqualTo("204 ");
        stop_all();
        startFounder(places.get(3)); // no member can confirm this move
        assertThat(ask(1, "GET", "/health", "")).startsWith("200 ");
    }

    @Test
    void empty_node_is_advised_to_join_only_if_a_majority_can_admit_it() throws Exception {
        restoreAndStart(1);
        assertThatThrownBy(() -> start(2))
                .hasMessageContaining("Restore the same backup")
                .hasMessageNotContaining("--join");

        restoreAndStart(2);
        assertThatThrownBy(() -> start(3)).hasMessageEndingWith("To enter that cluster, use --join");
        start(joining(3, cluster.get(2), cluster));
        assertThat(ask(3, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");

        stopAndWipe(3);
        assertThatThrownBy(() -> start(3)).hasMessageContaining("Remove the node");
    }

    @Test
    void joining_node_that_lists_only_itself_is_advised_to_list_a_member() {
        assertThatThrownBy(() -> start(joining(1, cluster.get(0), cluster.subList(0, 1))))
                .hasMessageEndingWith("add the address of a running member to --cluster");
    }

    private void restoreAndStart(int id) throws IOException {
        backup.restore(id, cluster, "drill", data(id));
        start(id);
    }

    private void moveFounder(Address place) throws Exception {
        assertThat(ask(2, "POST", "/v1/members/1/move", place.toString())).isEqualTo("204 ");
        startFounder(place);
        eventually("the founder catches up", () -> ask(1, "GET", "/ready", "").startsWith("200 "));
        for (int i = 0; i < 3; i++) { // later entries make the commit of the move durable
            assertThat(ask(1, "PUT", "/v1/kv/k", "v")).isEqualTo("204 ");
        }
    }

    private void startFounder(Address listen) throws IOException {
        start(new KvNodeConfig(1, listen, cluster, false, ANY_PORT, data(1), raft, KvNodeConfig.SERVER));
    }
}
