package dev.ariadne.raft.core;

import static dev.ariadne.raft.core.Script.ONE;
import static dev.ariadne.raft.core.Script.THREE;
import static dev.ariadne.raft.core.Script.TWO;
import static dev.ariadne.raft.core.Script.tick;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.ariadne.raft.core.Message.AppendEntries;
import dev.ariadne.raft.core.Message.AppendEntriesResponse;
import dev.ariadne.raft.core.Message.Heartbeat;
import dev.ariadne.raft.core.Message.HeartbeatResponse;
import dev.ariadne.raft.core.Message.InstallSnapshot;
import dev.ariadne.raft.core.Message.RequestVote;
import dev.ariadne.raft.core.Message.RequestVoteResponse;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Terms, votes and timeouts: §5.1, §5.2 and §5.4.1. */
class ElectionTest {
    private final Cluster cluster = new Cluster(3);
    private final Cluster.Member one = cluster.member(1);

    // ---- §5.1: terms

    @ParameterizedTest
    @EnumSource(Role.class)
    void higher_term_makes_any_node_a_follower(Role role) {
        for (Message message : ofTerm(9)) {
            Cluster.Member member = clusterOf(role).member(1);
            bring(member, role);
            member.raw.step(message);
            assertThat(member.raw.role()).as("after %s", message).isEqualTo(Role.FOLLOWER);
            assertThat(member.raw.term()).isEqualTo(9);
            boolean fromLeader = message instanceof AppendEntries
                    || message instanceof Heartbeat
                    || message instanceof InstallSnapshot;
            assertThat(member.raw.leader()).isEqualTo(fromLeader ? TWO : null);
            assertThat(member.raw.status().progress()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void message_of_an_older_term_changes_nothing(Role role) {
        Cluster nodes = clusterOf(role);
        Cluster.Member member = nodes.member(1);
        member.load(4, 0, 1, 4);
        bring(member, role);
        nodes.drain(member);
        nodes.take();
        Status before = member.raw.status();
        for (Message message : ofTerm(before.hardState().term() - 1)) {
            // With PreVote, a stale leader gets a response. Without that response, it would never learn of the newer
            // term.
            boolean tells =
                    role == Role.PRE_CANDIDATE && (message instanceof AppendEntries || message instanceof Heartbeat);
            Message answer = new AppendEntriesResponse(ONE, TWO, 4, true, 0, EntryId.ZERO);
            assertThat(nodes.answers(message)).isEqualTo(tells ? List.of(answer) : List.of());
            assertThat(member.raw.status()).isEqualTo(before);
        }
    }

    /** Returns a cluster whose configuration allows the given role. */
    private static Cluster clusterOf(Role role) {
        boolean preVote = role == Role.PRE_CANDIDATE;
        return new Cluster(3, id -> Cluster.config(id, preVote, false, ReadOption.SAFE, RaftConfig.Limits.NONE));
    }

    // ---- §5.2: votes

    @Test
    void node_starts_as_a_follower_in_its_stored_term() {
        one.load(7, 0);
        assertThat(one.raw.role()).isEqualTo(Role.FOLLOWER);
        assertThat(one.raw.leader()).isNull();
        assertThat(one.raw.term()).isEqualTo(7);
    }

    @Test
    void follower_that_times_out_campaigns_in_the_next_term() {
        one.load(3, 0, 1, 3);
        tickUntilCampaign();
        assertThat(one.raw.role()).isEqualTo(Role.CANDIDATE);
        assertThat(one.hardState).isEqualTo(new HardState(4, ONE, 0));
        EntryId last = new EntryId(3, 2);
        assertThat(cluster.take())
                .containsExactly(
                        new RequestVote(ONE, TWO, 4, last, Campaign.ELECTION),
                        new RequestVote(ONE, THREE, 4, last, Campaign.ELECTION));
    }

    @Test
    void candidate_that_times_out_campaigns_again_in_the_next_term() {
        tickUntilCampaign();
        cluster.take();
        tickUntilCampaign();
        assertThat(one.raw.role()).isEqualTo(Role.CANDIDATE);
        assertThat(cluster.take()).contains(new RequestVote(ONE, TWO, 2, EntryId.ZERO, Campaign.ELECTION));
    }

    @ParameterizedTest(name = "{0} replicas, {1} grant and {2} reject")
    @CsvSource({
        "1, 0, 0, LEADER",
        "3, 2, 0, LEADER",
        "3, 1, 0, LEADER",
        "3, 1, 1, LEADER",
        "3, 0, 0, CANDIDATE",
        "3, 0, 1, CANDIDATE",
        "3, 0, 2, FOLLOWER",
        "5, 4, 0, LEADER",
        "5, 3, 0, LEADER",
        "5, 2, 0, LEADER",
        "5, 2, 2, LEADER",
        "5, 1, 0, CANDIDATE",
        "5, 1, 2, CANDIDATE",
        "5, 0, 4, FOLLOWER",
        "5, 1, 3, FOLLOWER",
        "5, 0, 2, CANDIDATE",
    })
    void one_round_of_votes_decides_the_election(int size, int granted, int refused, Role role) {
        Cluster nodes = new Cluster(size);
        Cluster.Member candidate = nodes.member(1);
        candidate.raw.campaign();
        nodes.drain(candidate);
        for (int i = 0; i < granted + refused; i++) {
            nodes.deliver(new RequestVoteResponse(NodeId.of(2 + i), ONE, 1, false, i < granted));
        }
        assertThat(candidate.raw.role()).isEqualTo(role);
        assertThat(candidate.raw.term()).isEqualTo(1);
    }

    @Test
    void candidate_becomes_a_follower_when_it_hears_from_the_leader_of_its_term() {
        for (Message message : ofTerm(1)) {
            boolean fromLeader = message instanceof AppendEntries
                    || message instanceof Heartbeat
                    || message instanceof InstallSnapshot;
            Cluster.Member candidate = new Cluster(3).member(1);
            bring(candidate, Role.CANDIDATE);
            candidate.raw.step(message);
            assertThat(candidate.raw.role() == Role.FOLLOWER)
                    .as("after %s", message)
                    .isEqualTo(fromLeader);
        }
    }

    @Test
    void a_leader_does_not_campaign() {
        cluster.elect(1);
        one.raw.campaign();
        cluster.tickAll(50);
        assertThat(one.raw.role()).isEqualTo(Role.LEADER);
        assertThat(one.raw.term()).isEqualTo(1);
    }

    @Test
    void new_leader_initializes_its_own_progress_and_probes_the_followers() {
        one.load(1, 0, 1, 1);
        bring(one, Role.LEADER);
        ProgressView own = new ProgressView(ProgressState.REPLICATE, 2, 3, false, 0, true, 0, false);
        ProgressView other = new ProgressView(ProgressState.PROBE, 0, 3, true, 0, false, 0, false);
        assertThat(one.raw.status().progress())
                .containsExactly(entry(ONE, own), entry(TWO, other), entry(THREE, other));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void each_replica_can_be_elected_in_turn(boolean preVote) {
        Cluster cluster = Script.clusterOf(3, preVote, false);
        for (long round = 1; round <= 6; round++) {
            long id = 1 + round % 3;
            cluster.elect(id);
            assertThat(cluster.leader()).isEqualTo(cluster.member(id));
            assertThat(cluster.members.values()).extracting(m -> m.raw.term()).containsOnly(round);
        }
    }

    @Test
    void candidate_back_from_isolation_deposes_the_leader_but_loses_with_a_shorter_log() {
        cluster.elect(1);
        cluster.isolate(3);
        cluster.elect(3);
        cluster.elect(3);
        cluster.propose(1, "x");
        cluster.heal();
        cluster.elect(3);
        assertThat(one.raw.term()).isEqualTo(4);
        assertThat(cluster.leader()).isNull();
    }

    // ---- §5.4.1: only an up-to-date log is elected

    @ParameterizedTest(name = "the voter ends in {0}/{1}, the candidate in {2}/{3}")
    @CsvSource({
        "1, 1, 1, 1, true",
        "1, 1, 1, 2, true",
        "1, 2, 1, 1, false",
        "1, 1, 2, 1, true",
        "1, 1, 2, 2, true",
        "1, 2, 2, 1, true",
        "2, 1, 1, 1, false",
        "2, 1, 1, 2, false",
        "2, 2, 1, 1, false",
        "2, 1, 1, 9, false",
    })
    void a_vote_needs_a_log_at_least_as_up_to_date(
            long term, int length, long itsTerm, long itsLength, boolean granted) {
        long[] terms = new long[length];
        Arrays.fill(terms, term);
        one.load(3, 0, terms);
        assertThat(cluster.answers(new RequestVote(TWO, ONE, 4, new EntryId(itsTerm, itsLength), Campaign.ELECTION)))
                .containsExactly(new RequestVoteResponse(ONE, TWO, 4, false, granted));
        assertThat(one.hardState.vote()).isEqualTo(granted ? TWO : null);
    }

    // ---- timeouts

    @Test
    void timeouts_take_every_value_from_e_to_2e_minus_1_and_no_other() {
        TreeSet<Integer> asFollower = new TreeSet<>();
        TreeSet<Integer> asCandidate = new TreeSet<>();
        for (long seed = 1; seed <= 200; seed++) {
            one.restart(seed);
            asFollower.add(tickUntilCampaign());
            asCandidate.add(tickUntilCampaign());
        }
        List<Integer> all = new ArrayList<>();
        for (int ticks = 10; ticks < 20; ticks++) {
            all.add(ticks);
        }
        assertThat(asFollower).containsExactlyElementsOf(all);
        assertThat(asCandidate).containsExactlyElementsOf(all);
    }

    @Test
    void granting_a_vote_resets_the_election_timer_and_rejecting_does_not() {
        one.load(5, 0, 5);
        one.restart(4);
        int timeout = tickUntilCampaign();
        assertThat(ticksLeftAfter(new RequestVote(TWO, ONE, 5, new EntryId(5, 1), Campaign.ELECTION)))
                .isEqualTo(timeout);
        assertThat(ticksLeftAfter(new RequestVote(TWO, ONE, 5, new EntryId(4, 1), Campaign.ELECTION)))
                .isEqualTo(timeout - 9);
    }

    @Test
    void follower_that_hears_from_the_leader_does_not_campaign() {
        for (int i = 0; i < 100; i++) {
            one.raw.tick();
            one.raw.step(i % 2 == 0 ? new Heartbeat(TWO, ONE, 1, 0, 0, 0) : append(TWO));
        }
        assertThat(one.raw.term()).isEqualTo(1);
    }

    @Test
    void a_leader_sends_a_heartbeat_to_each_follower_each_tick() {
        cluster.elect(1);
        one.raw.tick();
        cluster.drain(one);
        assertThat(cluster.take())
                .containsExactly(new Heartbeat(ONE, TWO, 1, 1, 0, 1), new Heartbeat(ONE, THREE, 1, 1, 0, 1));
    }

    private static Message append(NodeId from) {
        return new AppendEntries(from, ONE, 1, EntryId.ZERO, List.of(), 0);
    }

    /** Delivers the message after nine ticks, and returns the number of further ticks until the node campaigns. */
    private int ticksLeftAfter(Message message) {
        one.hardState = new HardState(5, null, 0);
        one.restart(4);
        tick(one, 9);
        cluster.deliver(message);
        return tickUntilCampaign();
    }

    private int tickUntilCampaign() {
        long term = one.raw.term();
        int ticks = 0;
        while (one.raw.term() == term) {
            one.raw.tick();
            ticks++;
        }
        cluster.drain(one);
        return ticks;
    }

    /** Puts the member into the role. Becoming a candidate or a leader increments its term. */
    private static void bring(Cluster.Member member, Role role) {
        if (role != Role.FOLLOWER) {
            member.raw.campaign();
        }
        if (role == Role.LEADER) {
            long term = member.raw.term();
            member.raw.step(new RequestVoteResponse(ONE, ONE, term, false, true));
            member.raw.step(new RequestVoteResponse(TWO, ONE, term, false, true));
        }
        assertThat(member.raw.role()).isEqualTo(role);
    }

    /**
     * Returns one message of each kind, sent from node 2 to node 1. It omits the kinds that the core does not accept or
     * that start a campaign.
     */
    private static List<Message> ofTerm(long term) {
        return List.of(
                new RequestVote(TWO, ONE, term, new EntryId(term, 99), Campaign.ELECTION),
                new RequestVoteResponse(TWO, ONE, term, false, true),
                new AppendEntries(TWO, ONE, term, EntryId.ZERO, List.of(), 0),
                new AppendEntriesResponse(TWO, ONE, term, true, 1, EntryId.ZERO),
                new AppendEntriesResponse(TWO, ONE, term, false, 1, EntryId.ZERO),
                new Heartbeat(TWO, ONE, term, 0, 0, 0),
                new HeartbeatResponse(TWO, ONE, term, 0, 0),
                new Message.TransferLeadership(TWO, ONE, term, TWO),
                new Message.ReadIndexResponse(TWO, ONE, term, 1, Bytes.EMPTY),
                new InstallSnapshot(TWO, ONE, term, new Snapshot(new EntryId(1, 99), Configuration.of(1, 2, 3))));
    }
}
