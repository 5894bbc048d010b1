package dev.ariadne.scenarios.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvRequest;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.raft.core.Campaign;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.RaftEvent;
import dev.ariadne.raft.core.Role;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.Knobs;
import dev.ariadne.scenarios.cluster.KvCluster;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.process.SupervisorListener;
import dev.ariadne.sim.world.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows the oracles invented events of a healthy cluster's leader. */
class OraclesTest {

    private static final long SECOND = 1_000_000_000;
    private static final Bytes CONTEXT = Bytes.utf8("read");
    private static final KvRequest GET = new KvRequest(new RequestId(1, 1), new KvOperation.Get(Bytes.utf8("k")));
    private static final KvReply BUSY = new KvReply.Refused(GET.id(), KvReply.Reason.BUSY, null);

    private final World world = new World(1);
    private final Knobs knobs = Knobs.USUAL.with(Knob.SNAPSHOT_ENTRIES, 1_000);
    private final Oracles oracles = new Oracles(knobs, node -> false, new Counts());
    private int leader;
    private NodeId self;
    private NodeId peer;
    private long term;
    private long lastIndex;

    @BeforeEach
    void electLeader() {
        SimNetwork network = new SimNetwork(world);
        Supervisor supervisor = new Supervisor(world, network, new SupervisorListener() {});
        KvCluster cluster = new KvCluster(world, network, supervisor, knobs, oracles);
        oracles.watch(cluster);
        cluster.startAll();
        world.runUntil(2 * SECOND);
        leader = oracles.leader().orElseThrow();
        self = NodeId.of(leader);
        peer = NodeId.of(leader % 3 + 1);
        term = cluster.raft(leader).term();
        lastIndex = cluster.raft(leader).lastIndex();
    }

    @Test
    void response_to_a_later_heartbeat_confirms_a_read() {
        readArrives();
        heartbeatLeaves(1);
        responseLeaves(1);
        responseArrives(1);
        readIsServed();
        assertThat(oracles.violation()).isNull();
    }

    @Test
    void response_to_an_older_heartbeat_does_not_confirm_a_read() {
        heartbeatLeaves(1);
        readArrives();
        heartbeatLeaves(2);
        responseLeaves(1);
        responseArrives(1);
        readIsServed();
        assertThat(oracles.violation().oracle()).isEqualTo("ReadQuorum");
    }

    @Test
    void older_response_does_not_confirm_a_read_if_the_leader_repeats_the_heartbeat() {
        heartbeatLeaves(1);
        responseLeaves(1);
        readArrives();
        heartbeatLeaves(1);
        responseArrives(1);
        readIsServed();
        assertThat(oracles.violation().oracle()).isEqualTo("ReadQuorum");
    }

    @Test
    void duplicate_of_a_confirmed_read_needs_no_second_confirmation() {
        readArrives();
        readArrives();
        heartbeatLeaves(2);
        responseLeaves(2);
        responseArrives(2);
        readIsServed();
        readArrives();
        readIsServed();
        assertThat(oracles.violation()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void acknowledgement_confirms_a_read_only_if_its_entry_is_newer(int newEntries, boolean confirms) {
        readArrives();
        oracles.receiving(
                leader,
                new Message.AppendEntriesResponse(peer, self, term, true, lastIndex + newEntries, EntryId.ZERO));
        readIsServed();
        assertThat(oracles.violation() == null).isEqualTo(confirms);
    }

    private void readArrives() {
        oracles.receiving(leader, new Message.ReadIndex(peer, self, CONTEXT));
    }

    private void heartbeatLeaves(long ticket) {
        oracles.sending(leader, new Message.Heartbeat(self, peer, term, 0, ticket, 0));
    }

    private void responseLeaves(long ticket) {
        oracles.sending((int) peer.value(), new Message.HeartbeatResponse(peer, self, term, ticket, 0));
    }

    private void responseArrives(long ticket) {
        oracles.receiving(leader, new Message.HeartbeatResponse(peer, self, term, ticket, 0));
    }

    private void readIsServed() {
        oracles.sending(leader, new Message.ReadIndexResponse(self, peer, term, 0, CONTEXT));
    }

    @Test
    void pre_vote_that_was_granted_before_the_election_may_leave_afterwards() {
        int voter = (int) peer.value();
        Message.RequestVote request =
                new Message.RequestVote(self, peer, term + 1, EntryId.ZERO, Campaign.PRE_ELECTION);
        oracles.event(voter, new RaftEvent.VoteJudged(request, true, EntryId.ZERO, self, term));
        for (int node = 1; node <= 3; node++) {
            oracles.receiving(voter, new Message.RequestVoteResponse(NodeId.of(node), peer, term + 1, false, true));
        }
        oracles.event(voter, new RaftEvent.RoleChanged(Role.LEADER, term + 1, peer));

        oracles.sending(voter, new Message.RequestVoteResponse(peer, self, term + 1, true, true));
        assertThat(oracles.violation()).isNull();
    }

    @Test
    void granted_pre_vote_needs_a_decision() {
        oracles.sending(leader, new Message.RequestVoteResponse(self, peer, term + 1, true, true));
        assertThat(oracles.violation().oracle()).isEqualTo("PreVote");
    }

    @Test
    void leader_must_not_decide_to_grant_a_pre_vote() {
        Message.RequestVote request =
                new Message.RequestVote(peer, self, term + 1, EntryId.ZERO, Campaign.PRE_ELECTION);
        oracles.event(leader, new RaftEvent.VoteJudged(request, true, EntryId.ZERO, self, term));
        assertThat(oracles.violation().oracle()).isEqualTo("PreVote");
    }

    @Test
    void request_without_a_response_fails_the_quiet_phase() {
        oracles.requested(leader, GET);
        rest(SECOND);
        assertThat(oracles.violation().detail()).contains("never responds to");
    }

    @Test
    void read_may_wait_until_its_timeout() {
        oracles.requested(leader, GET);
        rest(knobs.nanos(Knob.ATTEMPT_MILLIS));
        assertThat(oracles.violation()).isNull();
    }

    @Test
    void crash_excuses_the_missing_response() {
        oracles.requested((int) peer.value(), GET);
        assertThat(oracles.owesResponse()).isTrue();
        oracles.crashed((int) peer.value(), Crash.PROCESS_KILL);
        assertThat(oracles.owesResponse()).isFalse();
    }

    @Test
    void second_response_is_a_violation() {
        oracles.requested(leader, GET);
        oracles.replying(leader, GET, BUSY, 0);
        assertThat(oracles.violation()).isNull();
        oracles.replying(leader, GET, BUSY, 0);
        assertThat(oracles.violation().detail()).contains("responds twice");
    }

    private void rest(long nanos) {
        oracles.restBegins();
        world.runUntil(world.now() + nanos);
        oracles.restEnds();
    }
}
