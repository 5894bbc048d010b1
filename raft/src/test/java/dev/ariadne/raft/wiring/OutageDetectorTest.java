package dev.ariadne.raft.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ProgressState;
import dev.ariadne.raft.core.ProgressView;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.core.Status;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutageDetectorTest implements OutageDetector.Listener {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final RaftNodeConfig RAFT = RaftNodeConfig.DEFAULT;

    private final List<String> told = new ArrayList<>();
    private OutageDetector outages = new OutageDetector(this, RAFT, member -> "node " + member + " is refused");
    private long now;

    @Test
    void silent_member_is_reported_once_and_again_when_it_recovers() {
        look(15, leads(false));
        assertThat(told).as("a response may still be in flight").isEmpty();
        look(600, leads(false));
        assertThat(told).containsExactly("2 does not answer: node 2 is refused");
        look(10, leads(true));
        assertThat(told).hasSize(2).last().isEqualTo("2 answers again after 61");
    }

    @Test
    void member_that_responds_intermittently_is_not_reported() {
        for (int i = 0; i < 100; i++) {
            look(9, leads(false));
            look(1, leads(true));
        }
        assertThat(told).isEmpty();
    }

    @Test
    void node_without_a_leader_repeatedly_reports_the_unreachable_voters() {
        look(39, follows(null));
        assertThat(told).as("an election may still be in progress").isEmpty();
        look(700, follows(null));
        assertThat(told)
                .containsExactly("no leader for 4: [node 2 is refused]", "no leader for 64: [node 2 is refused]");
        look(1, follows(ONE));
        look(45, follows(null));
        assertThat(told).hasSize(3).last().isEqualTo("no leader for 4: [node 2 is refused]");
    }

    @Test
    void connected_voter_is_reachable_only_while_it_responds() {
        outages = new OutageDetector(this, RAFT, member -> null);
        look(30, follows(null));
        outages.heard(now, new Message.AppendEntriesResponse(TWO, ONE, 1, true, 0, EntryId.ZERO));
        look(700, follows(null));
        assertThat(told).containsExactly("no leader for 4: []", "no leader for 64: [no response from node 2]");
    }

    @Test
    void paused_node_does_not_report_its_peers_as_silent() {
        look(5, leads(false));
        now += 100 * RAFT.tickNanos();
        look(5, leads(false));
        assertThat(told).isEmpty();
    }

    private void look(int times, Status status) {
        for (int i = 0; i < times; i++) {
            now += RAFT.tickNanos();
            assertThat(outages.isDue(now)).isTrue();
            outages.look(now, status);
        }
    }

    private static Status leads(boolean active) {
        ProgressView other = new ProgressView(ProgressState.PROBE, 0, 1, false, 0, active, 0, false);
        return status(Role.LEADER, ONE, Map.of(ONE, other, TWO, other));
    }

    private static Status follows(@Nullable NodeId leader) {
        return status(Role.FOLLOWER, leader, Map.of());
    }

    private static Status status(Role role, @Nullable NodeId leader, Map<NodeId, ProgressView> progress) {
        return new Status(
                ONE, role, leader, HardState.INITIAL, 0, 1, EntryId.ZERO, Configuration.of(1, 2), null, progress);
    }

    @Override
    public void doesNotAnswer(NodeId member, @Nullable String trouble) {
        told.add(member + " does not answer: " + trouble);
    }

    @Override
    public void answersAgain(NodeId member, long seconds) {
        told.add(member + " answers again after " + seconds);
    }

    @Override
    public void hasNoLeader(long seconds, List<String> reasons) {
        told.add("no leader for " + seconds + ": " + reasons);
    }
}
