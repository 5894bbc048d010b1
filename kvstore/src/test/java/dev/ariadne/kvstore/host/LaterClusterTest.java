package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.sim.junit.OnMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A new cluster reuses the addresses of an earlier one, and one node still has its directory from the earlier cluster.
 */
@OnMachine
class LaterClusterTest extends KvNodeFixture {
    /** Afterwards, nodes 1 and 2 form a new cluster, and node 3 is down with a log of the earlier cluster. */
    private void beginAgainWithoutThree() throws Exception {
        startThree();
        eventually(
                "all have introduced themselves",
                () -> !ask(1, "GET", "/v1/members", "").contains("false}"));
        for (int i = 0; i < 40; i++) {
            assertThat(ask(1, "PUT", "/old" + i, "v")).isEqualTo("204 ");
        }
        nodes.remove(3).close();
        stopAndWipe(1);
        stopAndWipe(2);

        start(1);
        start(2);
    }

    @Test
    void cluster_survives_a_node_of_the_earlier_cluster_that_started_while_it_was_down() throws Exception {
        beginAgainWithoutThree();
        assertThat(ask(1, "PUT", "/new", "v")).isEqualTo("204 ");
        nodes.remove(1).close();
        nodes.remove(2).close();
        start(3);
        start(1);
        start(2);
        String known = "node 3 has the disk of another cluster that was created with the same addresses";
        eventually(
                "a healthy node names it",
                () -> events.get(1).refusals.stream().anyMatch(line -> line.startsWith(known))
                        || events.get(2).refusals.stream().anyMatch(line -> line.startsWith(known)));
        for (int i = 0; i < 30; i++) {
            assertThat(ask(1 + i % 2, "PUT", "/new" + i, "v")).isEqualTo("204 ");
        }
        assertThat(ask(2, "GET", "/old1", "")).startsWith("404");

        stopAndWipe(3);
        start(3);
        assertThat(ask(3, "GET", "/new1", "")).as("with an empty directory").isEqualTo("200 v");
    }

    @Test
    void leader_with_an_id_unknown_to_the_earlier_cluster_also_survives_its_node() throws Exception {
        beginAgainWithoutThree();
        Address four = FreePorts.addresses(1).get(0);
        List<Address> all = List.of(cluster.get(0), cluster.get(1), cluster.get(2), four);
        assertThat(ask(1, "POST", "/4", four.toString())).isEqualTo("204 ");
        start(joining(4, four, cluster));
        eventually("node 4 votes", () -> ask(1, "GET", "/v1/members", "").contains("\"id\":4,\"role\":\"voter\""));
        for (int id : List.of(1, 2, 4)) {
            nodes.remove(id).close();
        }
        start(3);
        for (int id : List.of(1, 2, 4)) {
            start(config(id, all));
        }
        eventually(
                "node 4 leads",
                () -> ask(1, "POST", "/v1/members/4/lead", "").startsWith("204")
                        && ask(1, "GET", "/v1/members", "").startsWith("200 {\"leader\":4,"));
        eventually(
                "it names the node",
                () -> events.get(4).refusals.stream().anyMatch(line -> line.startsWith("node 3 has ")));
        for (int i = 0; i < 30; i++) {
            assertThat(ask(4, "PUT", "/new" + i, "v")).isEqualTo("204 ");
        }
    }
}
