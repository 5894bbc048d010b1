package dev.ariadne.kvstore.server;

import static dev.ariadne.kvstore.server.Replies.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvReply.Reason;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.server.Cluster.Member;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.log.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** On every replica, a read either sees all writes that completed before it started, or is refused. */
class KvServerReadsTest {
    private static final Bytes KEY = Bytes.utf8("k");
    private static final KvOperation.Get GET = new KvOperation.Get(KEY);

    private Cluster cluster = Cluster.of(3);

    @Test
    void leader_serves_a_read_only_after_a_quorum_confirms_its_leadership() {
        Member leader = cluster.settledLeader();
        put(leader, "v");
        cluster.lost = message -> message.to().equals(leader.id);
        List<KvReply> read = cluster.ask(leader, GET);
        cluster.run(5);
        assertThat(read).isEmpty();
        Member one = cluster.otherThan(leader);
        cluster.lost =
                message -> message.to().equals(leader.id) && !message.from().equals(one.id);
        cluster.run(1);
        assertThat(Replies.value(Replies.result(read))).isEqualTo(value("v"));
    }

    @Test
    void heartbeat_response_from_before_the_read_does_not_confirm_it() {
        Member leader = cluster.settledLeader();
        List<Message> delayed = new ArrayList<>();
        cluster.lost = message -> message.to().equals(leader.id) && delayed.add(message);
        cluster.run(1);
        assertThat(delayed).hasSize(2).hasOnlyElementsOfType(Message.HeartbeatResponse.class);
        leader.isolated = true;
        List<KvReply> read = cluster.ask(leader, GET);
        leader.inbox.addAll(delayed);
        cluster.settle();
        assertThat(read).isEmpty();
    }

    @Test
    void follower_serves_a_read_only_after_it_gets_the_read_index() {
        Member leader = cluster.settledLeader();
        put(leader, "v");
        cluster.run(3);
        Member follower = cluster.otherThan(leader);
        cluster.lost = message -> message instanceof Message.ReadIndexResponse;
        List<KvReply> unanswered = cluster.ask(follower, GET);
        cluster.run(5);
        assertThat(unanswered).isEmpty();
        cluster.lost = message -> false;
        assertThat(Replies.value(cluster.done(follower, GET))).isEqualTo(value("v"));
    }

    @Test
    void follower_serves_a_read_only_after_it_has_applied_the_read_index() {
        Member leader = cluster.settledLeader();
        put(leader, "old");
        cluster.run(3);
        Member follower = cluster.otherThan(leader);
        cluster.lost = message ->
                message instanceof Message.AppendEntries && message.to().equals(follower.id);
        put(leader, "new");
        List<KvReply> read = cluster.ask(follower, GET);
        cluster.run(5);
        assertThat(cluster.sent).hasAtLeastOneElementOfType(Message.ReadIndexResponse.class);
        assertThat(read).isEmpty();
        cluster.lost = message -> false;
        cluster.run(3);
        assertThat(Replies.value(Replies.result(read))).isEqualTo(value("new"));
    }

    @Test
    void new_leader_serves_no_read_before_it_knows_the_commit_index() {
        Member old = cluster.settledLeader();
        put(old, "old");
        cluster.run(3);
        // The last update reaches the followers, but only the old leader learns that it is committed.
        cluster.lost = message -> message instanceof Message.Heartbeat
                || (message instanceof Message.AppendEntries m && m.entries().isEmpty());
        put(old, "new");
        cluster.lost = message -> message instanceof Message.AppendEntriesResponse;
        Member leader = cluster.leaderAfter(old);
        List<KvReply> read = cluster.ask(leader, GET);
        cluster.run(3);
        assertThat(leader.server.inspect().state().map().get(KEY).value()).isEqualTo(Bytes.utf8("old"));
        assertThat(read).isEmpty();
        cluster.lost = message -> false;
        cluster.run(3);
        assertThat(Replies.value(Replies.result(read))).isEqualTo(value("new"));
    }

    @Test
    void restarted_single_server_serves_no_read_before_it_knows_the_commit_index() throws IOException {
        cluster = Cluster.of(1);
        Member server = cluster.settledLeader();
        put(server, "old");
        server.stuck = true;
        List<KvReply> update = cluster.ask(server, new Command.InSession(session, ++sequence, putOf("new")));
        cluster.settle();
        server.work.remove().run(); // the entry becomes durable, but the commit index does not
        server.server.flush();
        assertThat(Replies.result(update)).isInstanceOf(Result.Written.class);
        cluster.start(server);
        for (int i = 0; !server.node.isLeader(); i++) {
            assertThat(i).isLessThan(100);
            server.stuck = true;
            cluster.run(1);
            if (!server.work.isEmpty()) {
                server.work.remove().run(); // persists its own vote
                server.server.flush();
            }
        }
        List<KvReply> read = cluster.ask(server, GET);
        cluster.settle();
        assertThat(read).isEmpty();
        server.stuck = false;
        cluster.settle();
        assertThat(Replies.value(Replies.result(read))).isEqualTo(value("new"));
    }

    @ParameterizedTest
    @EnumSource
    void isolated_leader_never_serves_a_stale_read(ReadOption option) {
        KvOperation.Read asked = option == ReadOption.LEASE_IF_ASKED ? new KvOperation.Leased(GET) : GET;
        cluster = Cluster.of(3, option);
        Member old = cluster.settledLeader();
        put(old, "old");
        cluster.run(3);
        old.isolated = true;
        List<List<KvReply>> reads = new ArrayList<>();
        while (cluster.leaderOrNull() == null) {
            reads.add(cluster.ask(old, asked));
            cluster.run(1);
        }
        reads.removeIf(replies -> !replies.isEmpty()); // these completed before the update started
        put(cluster.leader(), "new");
        for (int i = 0; i < 2 * Cluster.READ_NANOS_MAX; i++) {
            if (i == Cluster.READ_NANOS_MAX) {
                old.isolated = false;
            }
            reads.add(cluster.ask(old, asked));
            cluster.run(1);
        }
        cluster.run(Cluster.READ_NANOS_MAX);
        assertThat(reads).allSatisfy(replies -> {
            assertThat(replies).hasSize(1);
            if (replies.get(0) instanceof KvReply.Done done) {
                assertThat(Replies.value(done.result())).isEqualTo(value("new"));
            } else {
                assertThat(replies).hasOnlyElementsOfType(KvReply.Refused.class);
            }
        });
        assertThat(Replies.value(Replies.result(reads.get(reads.size() - 1)))).isEqualTo(value("new"));
    }

    @Test
    void deposed_leader_refuses_pending_reads_when_it_learns_of_the_new_leader() {
        Member old = cluster.settledLeader();
        Member leader = cluster.leaderAfter(old);
        List<KvReply> read = cluster.ask(old, GET);
        cluster.run(3);
        assertThat(read).isEmpty();
        old.isolated = false;
        cluster.run(1);
        assertRefused(read, Reason.NOT_LEADER, leader.id);
    }

    @Test
    void read_in_the_same_batch_as_a_leader_change_waits_for_the_new_leader() {
        Member old = cluster.settledLeader();
        cluster.leaderAfter(old);
        List<Message> news = new ArrayList<>();
        cluster.lost =
                message -> message instanceof Message.Heartbeat && message.to().equals(old.id) && news.add(message);
        old.isolated = false;
        cluster.run(1);
        cluster.lost = message -> false;
        old.server.receive(cluster.now(), news.get(0));
        assertThat(Replies.value(cluster.done(old, GET))).isEqualTo(value(null));
    }

    @Test
    void follower_refuses_pending_reads_when_it_loses_its_leader() {
        Member leader = cluster.settledLeader();
        Member follower = cluster.otherThan(leader);
        leader.isolated = true;
        List<KvReply> read = cluster.ask(follower, GET);
        int ticks = 0;
        while (leader.id.equals(follower.node.leader())) {
            assertThat(read).isEmpty();
            assertThat(++ticks).isLessThan(Cluster.READ_NANOS_MAX);
            cluster.run(1);
        }
        assertThat(read).hasSize(1).hasOnlyElementsOfType(KvReply.Refused.class);
    }

    @Test
    void read_expires_without_a_leader_hint_if_its_read_index_request_is_lost() {
        Member leader = cluster.settledLeader();
        cluster.run(3);
        cluster.lost = message -> message instanceof Message.ReadIndex;
        List<KvReply> read = cluster.ask(cluster.otherThan(leader), GET);
        cluster.run(Cluster.READ_NANOS_MAX - 1);
        assertThat(read).isEmpty();
        cluster.run(1);
        assertRefused(read, Reason.NOT_LEADER, null);
    }

    @Test
    void server_is_busy_when_too_many_reads_are_pending() {
        Member leader = cluster.settledLeader();
        cluster.lost = message -> message.to().equals(leader.id);
        List<KvReply> oldest = cluster.ask(leader, GET);
        for (int i = 1; i < Cluster.SERVER.waitingMax(); i++) {
            cluster.ask(leader, GET);
        }
        assertRefused(cluster.ask(leader, GET), Reason.BUSY, leader.id);
        assertThat(cluster.ask(leader, new Command.OpenSession()))
                .as("updates have a limit of their own")
                .isEmpty();
        cluster.lost = message -> false;
        cluster.run(3);
        assertThat(Replies.value(Replies.result(oldest))).isEqualTo(value(null));
        assertThat(Replies.value(cluster.done(leader, GET))).isEqualTo(value(null));
    }

    @Test
    void stopping_refuses_pending_reads() {
        Member leader = cluster.settledLeader();
        leader.isolated = true;
        List<KvReply> read = cluster.ask(leader, GET);
        leader.server.stop("shutdown");
        assertRefused(read, Reason.STOPPED, null);
    }

    @Test
    void disk_failure_refuses_pending_reads() {
        Member leader = cluster.settledLeader();
        leader.isolated = true;
        List<KvReply> read = cluster.ask(leader, GET);
        leader.disk.losingPowerAt(1);
        cluster.ask(leader, new Command.OpenSession());
        cluster.settle();
        assertRefused(read, Reason.STOPPED, null);
    }

    @Test
    void leader_with_a_lease_serves_a_read_without_messages() {
        cluster = Cluster.of(3, ReadOption.LEASE);
        Member leader = cluster.settledLeader();
        put(leader, "v");
        cluster.run(3);
        cluster.sent.clear();
        List<KvReply> read = cluster.ask(leader, GET);
        leader.server.flush();
        assertThat(Replies.value(Replies.result(read))).isEqualTo(value("v"));
        assertThat(cluster.sent).isEmpty();
    }

    @Test
    void optional_lease_is_used_only_for_reads_that_request_it() {
        cluster = Cluster.of(3, ReadOption.LEASE_IF_ASKED);
        Member leader = cluster.settledLeader();
        put(leader, "v");
        cluster.run(3);
        cluster.sent.clear();
        List<KvReply> leased = cluster.ask(leader, new KvOperation.Leased(GET));
        leader.server.flush();
        assertThat(Replies.value(Replies.result(leased))).isEqualTo(value("v"));
        assertThat(cluster.sent).isEmpty();
        List<KvReply> confirmed = cluster.ask(leader, GET);
        leader.server.flush();
        assertThat(confirmed).isEmpty();
        cluster.settle();
        assertThat(Replies.value(Replies.result(confirmed))).isEqualTo(value("v"));
    }

    @Test
    void follower_serves_a_lease_read_through_the_leader() {
        cluster = Cluster.of(3, ReadOption.LEASE_IF_ASKED);
        Member leader = cluster.settledLeader();
        put(leader, "v");
        cluster.run(3);
        List<KvReply> read = cluster.ask(cluster.otherThan(leader), new KvOperation.Leased(GET));
        cluster.settle();
        assertThat(Replies.value(Replies.result(read))).isEqualTo(value("v"));
    }

    private long session;
    private long sequence;

    private void put(Member leader, String value) {
        if (session == 0) {
            session = cluster.session(leader);
        }
        Result result = cluster.done(leader, new Command.InSession(session, ++sequence, putOf(value)));
        assertThat(result).isInstanceOf(Result.Written.class);
    }

    private static KvOperation.Put putOf(String value) {
        return new KvOperation.Put(KEY, Bytes.utf8(value));
    }

    private static Bytes value(String value) {
        return value == null ? null : Bytes.utf8(value);
    }
}
