package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaftTest {
    @Test
    void follower_rejects_proposals_and_names_the_leader() {
        Cluster cluster = new Cluster(3);
        cluster.elect(1);
        assertThat(cluster.member(2).raw.propose(Bytes.utf8("x")))
                .isEqualTo(new Refused(ProposeResult.Reason.NOT_LEADER, ONE));
        assertThat(cluster.member(2).raw.step(new Message.Propose(THREE, TWO, List.of(Proposal.EMPTY))))
                .isEqualTo(RawNode.Stepped.PROPOSAL_REFUSED);
    }

    @Test
    void follower_forwards_proposals_if_forwarding_is_enabled() {
        Cluster cluster = new Cluster(3, RaftConfig::defaults);
        List<Proposal> proposals = List.of(Proposal.of(Bytes.utf8("x")), Proposal.of(Bytes.utf8("y")));
        RawNode two = cluster.member(2).raw;
        assertThat(two.propose(proposals)).isEqualTo(new Refused(ProposeResult.Reason.NOT_LEADER, null));
        cluster.elect(1);
        cluster.tickAll(1);
        assertThat(two.propose(proposals)).isEqualTo(new ProposeResult.Forwarded(ONE));
        cluster.drain(cluster.member(2));
        assertThat(cluster.wire).containsExactly(new Message.Propose(TWO, ONE, proposals));
        cluster.settle();
        cluster.tickAll(1);
        assertThat(cluster.members.values())
                .allSatisfy(member -> assertThat(member.data()).containsExactly("x", "y"));
    }

    @Test
    void leader_reports_a_rejected_forwarded_proposal_only_to_its_caller() {
        Cluster cluster = new Cluster(3, RaftConfig::defaults);
        cluster.elect(1);
        cluster.tickAll(1);
        cluster.isolate(3);
        cluster.member(1).raw.transferLeadership(THREE);
        assertThat(cluster.member(1).raw.step(new Message.Propose(TWO, ONE, List.of(Proposal.of(Bytes.utf8("x"))))))
                .isEqualTo(RawNode.Stepped.PROPOSAL_REFUSED);
        cluster.settle();
        assertThat(cluster.members.values())
                .allSatisfy(member -> assertThat(member.data()).isEmpty());
    }

    @Test
    void pre_candidate_does_not_forward_proposals() {
        Cluster cluster = new Cluster(3, RaftConfig::defaults);
        cluster.elect(1);
        cluster.tickAll(1);
        Cluster.Member two = cluster.member(2);
        two.raw.campaign();
        assertThat(two.raw.role()).isEqualTo(Role.PRE_CANDIDATE);
        assertThat(two.raw.propose(Bytes.utf8("x"))).isEqualTo(new Refused(ProposeResult.Reason.NOT_LEADER, null));
        assertThat(two.events).last().isEqualTo(new RaftEvent.ProposalDropped(1));
    }

    @Test
    void node_votes_for_one_candidate_per_term() { // §5.2
        Cluster cluster = new Cluster(3);
        cluster.deliver(new RequestVote(TWO, ONE, 5, EntryId.ZERO, Campaign.ELECTION));
        cluster.deliver(new RequestVote(THREE, ONE, 5, EntryId.ZERO, Campaign.ELECTION));
        cluster.deliver(new RequestVote(TWO, ONE, 5, EntryId.ZERO, Campaign.ELECTION));
        assertThat(cluster.wire)
                .containsExactly(
                        new RequestVoteResponse(ONE, TWO, 5, false, true),
                        new RequestVoteResponse(ONE, THREE, 5, false, false),
                        new RequestVoteResponse(ONE, TWO, 5, false, true));
    }

    @Test
    void vote_counts_only_in_its_own_campaign() {
        Cluster cluster = new Cluster(3);
        Cluster.Member candidate = cluster.member(1);
        candidate.raw.campaign();
        candidate.raw.campaign();
        cluster.drain(candidate);
        cluster.deliver(new RequestVoteResponse(TWO, ONE, 1, false, true));
        assertThat(candidate.raw.role()).isEqualTo(Role.CANDIDATE);
        cluster.deliver(new RequestVoteResponse(TWO, ONE, 2, false, true));
        assertThat(candidate.raw.role()).isEqualTo(Role.LEADER);
    }

    @Test
    void a_candidate_wins_only_after_its_own_vote_is_durable() {
        Cluster cluster = new Cluster(3);
        RawNode raw = cluster.member(1).raw;
        raw.campaign();
        Ready ready = raw.ready();
        assertThat(ready.messages()).isEmpty();
        assertThat(ready.mustSync()).isTrue();
        assertThat(ready.promises()).contains(new RequestVoteResponse(ONE, ONE, 1, false, true));
    }

    @Test
    void a_leader_counts_its_own_entry_only_when_durable() {
        Cluster cluster = new Cluster(3);
        cluster.elect(1);
        RawNode leader = cluster.member(1).raw;
        leader.propose(Bytes.utf8("x"));
        Ready ready = leader.ready();
        cluster.wire.addAll(ready.messages());
        cluster.lost = m -> m.to().equals(THREE);
        Message toTwo = cluster.wire.stream()
                .filter(m -> m.to().equals(TWO))
                .findFirst()
                .orElseThrow();
        cluster.wire.clear();
        cluster.deliver(toTwo);
        leader.step(cluster.wire.poll());
        assertThat(leader.commit()).isEqualTo(1); // only the follower's copy is durable
        cluster.member(1).log.append(ready.entries());
        leader.advance(ready);
        assertThat(leader.commit()).isEqualTo(2);
    }

    @Test
    void entries_of_an_older_term_become_durable_with_the_next_ready() {
        Cluster cluster = new Cluster(3);
        RawNode raw = cluster.member(1).raw;
        Entry entry = Entry.normal(1, 1, Bytes.utf8("a"));
        raw.step(new AppendEntries(TWO, ONE, 1, EntryId.ZERO, List.of(entry), 1));
        Ready first = raw.ready();
        raw.step(new RequestVote(THREE, ONE, 2, EntryId.ZERO, Campaign.ELECTION));
        Ready second = raw.ready();
        cluster.member(1).log.append(first.entries());
        raw.persisted(first.ticket());
        raw.persisted(second.ticket());
        assertThat(raw.ready().committed()).containsExactly(entry);
    }
}
