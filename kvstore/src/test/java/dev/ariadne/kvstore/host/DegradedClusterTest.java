package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange;
import dev.ariadne.sim.junit.OnMachine;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends requests to a cluster of three nodes in which node 3 is down. */
@OnMachine
@Tag("rotated")
class DegradedClusterTest extends KvNodeFixture {
    @BeforeEach
    void start_three_nodes_and_stop_one() throws Exception {
        startThree();
        eventually(
                "all nodes have joined", () -> !ask(1, "GET", "/v1/members", "").contains("\"joined\":false"));
        Thread.sleep(200); // in simulated time, the nodes query each other's versions
        nodes.remove(3).shutdown();
        assertThat(ask(1, "PUT", "/v1/kv/k", "v")).startsWith("204");
    }

    @Test
    void mistyped_and_delayed_changes_are_rejected_unless_they_are_forced() throws Exception {
        String elsewhere = "127.0.0.1:9";
        assertThat(ask(1, "PUT", "/v1/members/2", elsewhere)).startsWith("409").contains("/move?force");
        assertThat(ask(1, "POST", "/v1/members/2/add", elsewhere))
                .startsWith("409")
                .contains("unused ID");
        assertThat(ask(1, "POST", "/v1/members/4/move", elsewhere)).startsWith("404");

        String tag =
                send(1, "GET", "/v1/members/3", "").headers().firstValue("ETag").orElseThrow();
        assertThat(ask(1, "DELETE", "/v1/members/3", "", "If-Match", tag)).startsWith("204");
        assertThat(ask(2, "POST", "/v1/members/3/add", cluster.get(2).toString()))
                .startsWith("204");
        assertThat(ask(1, "DELETE", "/v1/members/3", "", "If-Match", tag)).startsWith("412");

        var forwardedLate = new Administration.ChangeMember(
                new MemberChange.Remove(NodeId.of(3), OptionalLong.of(7)),
                false,
                new Administration.ChangeMembers(Transition.AUTO, List.of(), AddressBook.EMPTY));
        assertThat(new BlockingKvClient(patient(), HttpCalls.to(servers()))
                        .execute(forwardedLate)
                        .toString())
                .contains("OTHER_INCARNATION");
        assertThat(ask(1, "POST", "/v1/members/2/move?force", elsewhere)).startsWith("204");
    }

    @Test
    void conditions_need_only_a_majority_and_an_empty_watch_needs_a_leader() throws Exception {
        String session = "/v1/kv/k?session="
                + ask(1, "POST", "/v1/sessions", "").substring(4).replaceAll("[^0-9]", "");
        assertThat(ask(1, "PUT", session + "&sequence=1", "w", "If-Match", "*")).startsWith("204");
        assertThat(ask(2, "PUT", session + "&sequence=2", "x", "If-Match", "\"1\", \"2\""))
                .startsWith("412");

        assertThat(ask(1, "GET", "/v1/watch?prefix=none&wait=0", "")).startsWith("200");
        assertThat(ask(1, "GET", "/v1/watch?after=" + (1L << 40), "")).startsWith("410");
        nodes.remove(2).close();
        long start = System.nanoTime();
        assertThat(ask(1, "GET", "/v1/watch?prefix=none", "")).startsWith("503").contains("another node");
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(1));
    }
}
