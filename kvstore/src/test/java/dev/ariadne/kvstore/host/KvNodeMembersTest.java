package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.Administration.ChangeMember;
import dev.ariadne.kvstore.command.Administration.ChangeMembers;
import dev.ariadne.kvstore.command.Operation;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.MemberChange.Move;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.sim.junit.OnMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adding, moving and removing real nodes, and rejecting nodes that must not join. */
@OnMachine
@Tag("rotated")
class KvNodeMembersTest extends KvNodeFixture {
    private static final String NOT_JOINED = "\"joined\":false";

    /** With these settings, a leader without followers keeps its role and appends the next proposal. */
    private static final RaftNodeConfig WITHOUT_CHECK_QUORUM = new RaftNodeConfig(
            RAFT.tickNanos(),
            RAFT.electionTicks(),
            RAFT.heartbeatTicks(),
            RAFT.preVote(),
            /* checkQuorum= */ false,
            ReadOption.SAFE,
            RAFT.leaseDriftTicks(),
            RAFT.forwardProposals(),
            RAFT.limits(),
            RAFT.snapshotEveryEntries(),
            RAFT.snapshotEveryBytes(),
            RAFT.catchUpEntries(),
            RAFT.chunkBytes(),
            RAFT.wal());

    private List<Address> four;

    @BeforeEach
    void choose_a_fourth() {
        four = new ArrayList<>(cluster);
        four.addAll(FreePorts.addresses(1));
    }

    @Test
    void fourth_node_joins_and_restarts() throws Exception {
        startThree();
        assertThat(ask(1, "PUT", "/key", "v")).isEqualTo("204 ");
        refuses(joiner(), "node 4 is not a member yet; add it first: curl -L http://127.0.0.1:");
        assertThat(ask(2, "POST", "/4", "http://" + four.get(3))).isEqualTo("204 ");
        start(joiner());
        assertThat(ask(4, "GET", "/key", "")).isEqualTo("200 v");
        assertThat(ask(4, "PUT", "/key", "w")).isEqualTo("204 ");
        eventually(
                "it has caught up, and votes",
                () -> ask(3, "GET", "/v1/members", "")
                        .contains("{\"id\":4,\"role\":\"voter\",\"address\":\"" + four.get(3) + "\",\"joined\":true}"));

        nodes.remove(4).close();
        start(config(4, four));
        assertThat(ask(4, "GET", "/key", "")).isEqualTo("200 w");
        nodes.remove(1).close();
        assertThat(ask(4, "PUT", "/key", "x")).as("three of four").isEqualTo("204 ");
    }

    @Test
    void a_node_that_joined_and_lost_its_disk_is_refused_until_it_is_added_again() throws Exception {
        startThree();
        assertThat(ask(1, "POST", "/4", four.get(3).toString())).isEqualTo("204 ");
        start(joiner());
        stopAndWipe(4);
        refuses(joiner(), "node 4 previously joined with a different disk than " + data(4));
        refuses(config(4, four), "node 1 at " + four.get(0) + " belongs to a cluster that was created with");

        assertThat(ask(1, "DELETE", "/4", "")).isEqualTo("204 ");
        assertThat(ask(1, "POST", "/4", four.get(3).toString())).isEqualTo("204 ");
        start(joiner());
        assertThat(ask(4, "PUT", "/key", "v")).isEqualTo("204 ");
    }

    @Test
    void initial_member_that_lost_its_disk_is_rejected_with_or_without_join() throws Exception {
        startThree();
        eventually("all incarnations are registered", this::allAreKnown);
        stopAndWipe(3);
        String beginning = data(3) + " is empty, but node 3 has been part of the cluster. The votes and entries";
        refuses(config(3, cluster), beginning);
        refuses(joining(3, cluster.get(2), cluster), "node 3 previously joined with a different disk than " + data(3));
    }

    @Test
    void removed_node_learns_of_its_removal_again_after_a_restart() throws Exception {
        startThree();
        assertThat(ask(1, "DELETE", "/3", "")).isEqualTo("204 ");
        eventually("node 3 learns of its removal", () -> events.get(3).removed);
        nodes.remove(3).close();
        start(3);
        eventually("node 3 learns of its removal again", () -> events.get(3).removed);
        nodes.remove(2).close();
        assertThat(ask(1, "DELETE", "/v1/kv/x", ""))
                .as("one of the two remaining members is down")
                .startsWith("50");
        start(2);
        nodes.remove(3).close();

        assertThat(ask(1, "POST", "/3", cluster.get(2).toString())).isEqualTo("204 ");
        assertThat(ask(1, "DELETE", "/3", "")).isEqualTo("204 ");
        assertThat(ask(1, "DELETE", "/3", "")).startsWith("404 node 3 is not a member;");
        assertThat(ask(1, "DELETE", "/2", "")).isEqualTo("204 ");
        assertThat(ask(1, "DELETE", "/1", "")).isEqualTo("409 node 1 is the only voter, so add another voter first\n");
        assertThat(ask(1, "PUT", "/key", "v")).isEqualTo("204 ");
    }

    @Test
    void leadership_can_be_transferred_and_the_leader_removed() throws Exception {
        startThree();
        eventually("all incarnations are registered", this::allAreKnown);
        assertThat(ask(1, "POST", "/v1/members/2/lead", "")).isEqualTo("204 ");
        eventually("node 2 leads", () -> ask(1, "GET", "/v1/members", "").startsWith("200 {\"leader\":2,"));
        assertThat(ask(2, "DELETE", "/2", "")).isEqualTo("204 ");
        eventually("node 2 learns of its removal", () -> events.get(2).removed);
        assertThat(ask(1, "PUT", "/key", "v")).isEqualTo("204 ");
    }

    @Test
    void a_learner_has_no_vote_until_it_is_promoted() throws Exception {
        startThree();
        String learner = "/v1/members/4?learner";
        assertThat(ask(1, "PUT", learner, four.get(3).toString())).isEqualTo("204 ");
        start(joiner());
        eventually(
                "it knows itself", () -> ask(4, "GET", "/v1/members", "").contains("{\"id\":4,\"role\":\"learner\""));
        assertThat(ask(1, "POST", "/v1/members/4/lead", "")).startsWith("409 ");
        eventually(
                "it has caught up",
                () -> ask(1, "POST", "/v1/members/4/promote", "").equals("204 "));
        eventually(
                "node 1 applies the promotion",
                () -> ask(1, "GET", "/v1/members", "").contains("{\"id\":4,\"role\":\"voter\""));
    }

    @Test
    void unreachable_learner_cannot_be_promoted_through_any_node() throws Exception {
        startThree();
        assertThat(ask(1, "PUT", "/v1/members/4?learner", four.get(3).toString()))
                .isEqualTo("204 ");
        for (int id = 1; id <= 3; id++) {
            int asked = id;
            eventually(
                    "node " + id + " knows it, and asks the leader",
                    () -> ask(asked, "POST", "/v1/members/4/promote", "").contains("known to have 0 of "));
        }
        assertThat(ask(1, "GET", "/v1/members", "")).contains("{\"id\":4,\"role\":\"learner\"");
    }

    @Test
    void join_fails_without_a_reachable_member_or_with_the_wrong_address() throws Exception {
        startThree();
        refuses(joining(4, four.get(3), four.subList(3, 4)), "node 4 cannot join: no member responded; ");
        assertThat(ask(1, "POST", "/4", "127.0.0.1:9")).isEqualTo("204 ");
        refuses(joining(4, ANY_PORT, cluster), "node 4 was added with the address 127.0.0.1:9, not 127.0.0.1:0");
        assertThat(data(4).toFile().list()).as("nothing was formatted").doesNotContain("wal-0000000000000001");
    }

    @Test
    void member_moves_to_a_new_address_without_changing_its_cluster_setting() throws Exception {
        startThree();
        eventually("all incarnations are registered", this::allAreKnown);
        nodes.remove(3).close();
        assertThat(ask(1, "POST", "/3", four.get(3).toString())).isEqualTo("204 ");
        start(new KvNodeConfig(3, four.get(3), cluster, false, ANY_PORT, data(3), RAFT, KvNodeConfig.SERVER));
        nodes.remove(2).close();
        assertThat(ask(3, "PUT", "/key", "v")).isEqualTo("204 ");
    }

    /**
     * A node cannot distinguish an uncommitted move from a move whose commit it has missed. This test leaves the move
     * uncommitted, because that state does not depend on the moment at which the leader stops.
     */
    @Test
    void node_whose_log_ends_with_a_move_is_elected_with_the_vote_of_the_moved_member() throws Exception {
        raft = WITHOUT_CHECK_QUORUM;
        startThree();
        eventually("all incarnations are registered", this::allAreKnown);
        eventually(
                "node 1 leads", () -> ask(1, "POST", "/v1/members/1/lead", "").equals("204 "));
        assertThat(ask(1, "PUT", "/key", "v")).isEqualTo("204 ");
        nodes.remove(2).close();
        nodes.remove(3).close();
        String moved = four.get(3).toString();
        // The HTTP API needs a majority to check the request, whereas a client sends it straight to the leader.
        AddressBook contacts = AddressBook.of(NodeId.of(3), new Contact(moved, 0));
        ChangeMembers fallback = new ChangeMembers(Transition.AUTO, Single.parseAll("u3"), contacts);
        try (BlockingKvClient client = BlockingKvClient.connect(nodes.get(1).url())) {
            Operation move = new ChangeMember(new Move(NodeId.of(3), moved), /* forced= */ true, fallback);
            assertThat(client.execute(move, Duration.ofSeconds(1))).isInstanceOf(Outcome.Unknown.class);
        }
        assertThat(ask(1, "GET", "/v1/members", "")).doesNotContain(moved);
        nodes.remove(1).close();

        raft = RAFT;
        start(1);
        start(new KvNodeConfig(3, four.get(3), cluster, false, ANY_PORT, data(3), RAFT, KvNodeConfig.SERVER));
        eventually(
                "the move is committed", () -> ask(1, "GET", "/v1/members", "").contains(moved));
        assertThat(ask(3, "PUT", "/key", "w")).isEqualTo("204 ");
    }

    private boolean allAreKnown() throws Exception {
        return !ask(1, "GET", "/v1/members", "").contains(NOT_JOINED);
    }

    private KvNodeConfig joiner() {
        return joining(4, four.get(3), four);
    }

    /** The leader stops sending to a learner before the learner sees its removal committed, and a learner never campaigns. */
    @Test
    void node_that_is_removed_before_its_promotion_learns_of_its_removal() throws Exception {
        startThree();
        Address four = FreePorts.addresses(1).get(0);
        assertThat(ask(1, "POST", "/4", four.toString())).isEqualTo("204 ");
        start(joining(4, four, cluster));
        assertThat(ask(4, "PUT", "/key", "v")).isEqualTo("204 ");
        assertThat(ask(1, "DELETE", "/v1/members/4", "")).isEqualTo("204 ");
        eventually("node 4 learns of its removal", () -> events.get(4).removed);
    }
}
