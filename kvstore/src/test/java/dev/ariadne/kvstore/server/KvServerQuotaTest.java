package dev.ariadne.kvstore.server;

import static dev.ariadne.kvstore.server.Replies.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.Command.InSession;
import dev.ariadne.kvstore.command.KvOperation.CompareAndSet;
import dev.ariadne.kvstore.command.KvOperation.Delete;
import dev.ariadne.kvstore.command.KvOperation.Get;
import dev.ariadne.kvstore.command.KvOperation.IfRevision;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.KvOperation.Update;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvReply.Reason;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.machine.Footprint;
import dev.ariadne.kvstore.server.Cluster.Member;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class KvServerQuotaTest {
    private static final Bytes A = Bytes.utf8("a");
    private static final Bytes B = Bytes.utf8("b");
    private static final Bytes VALUE = Bytes.wrap(new byte[100]);
    private static final long ONE_PAIR = Footprint.ofPair(A, VALUE);

    private Cluster cluster;
    private Member leader;
    private long session;
    private long sequence;

    @Test
    void full_store_rejects_only_writes_that_add_data() throws IOException {
        start(3, ONE_PAIR);
        done(new Put(A, VALUE));
        for (Update update : List.of(
                new Put(B, Bytes.EMPTY),
                new Put(A, Bytes.wrap(new byte[101])),
                new CompareAndSet(B, null, VALUE),
                new IfRevision(0, new Put(B, VALUE)))) {
            assertRejected(update, Reason.STORE_FULL);
        }
        assertThat(leader.server.rejectedWrites()).isEqualTo(4);
        assertThat(Replies.value(cluster.done(leader, new Get(A)))).isEqualTo(VALUE);
        session = cluster.session(leader);
        assertThat(done(new Put(A, VALUE))).isInstanceOf(Result.Written.class);
        assertThat(done(new Delete(A))).isEqualTo(new Result.Deleted(true));
        assertThat(done(new Put(B, VALUE))).isInstanceOf(Result.Written.class);
    }

    @Test
    void pending_writes_count_against_the_quota() throws IOException {
        start(3, ONE_PAIR);
        cluster.ask(leader, next(new Put(A, VALUE)));
        assertRejected(new Put(B, VALUE), Reason.BUSY);
        assertRejected(new Put(B, VALUE), Reason.STORE_FULL);
    }

    @Test
    void pending_overwrites_do_not_delay_a_write_that_fits() throws IOException {
        start(3, 2 * ONE_PAIR);
        done(new Put(A, VALUE));
        cluster.ask(leader, next(new Put(A, VALUE)));
        assertThat(done(new Put(B, VALUE))).isInstanceOf(Result.Written.class);
    }

    @Test
    void total_size_of_pending_overwrites_is_limited() throws IOException {
        start(1, 3 << 20);
        Put large = new Put(A, Bytes.wrap(new byte[1 << 20]));
        done(large);
        cluster.ask(leader, next(large));
        cluster.ask(leader, next(large));
        assertRejected(large, Reason.BUSY);
        assertThat(done(large)).isInstanceOf(Result.Written.class);
    }

    @Test
    void new_leader_accepts_no_write_before_it_has_applied_the_earlier_entries() throws IOException {
        start(3, ONE_PAIR);
        cluster.lost = message -> message instanceof Message.AppendEntriesResponse;
        cluster.ask(leader, next(new Put(A, VALUE)));
        cluster.settle();
        leader = cluster.leaderAfter(leader);
        assertRejected(new Put(B, VALUE), Reason.BUSY);
    }

    @Test
    void retry_gets_its_earlier_result_from_a_full_store() throws IOException {
        start(3, ONE_PAIR);
        InSession put = next(new Put(A, VALUE));
        Result first = cluster.done(leader, put);
        session = cluster.session(leader);
        done(new Delete(A));
        done(new Put(B, VALUE));
        assertThat(cluster.done(leader, put)).isEqualTo(first);
        assertThat(leader.server.storedBytes()).isEqualTo(ONE_PAIR);
    }

    @Test
    void retry_of_a_pending_write_gets_no_final_rejection() throws IOException {
        start(3, ONE_PAIR);
        cluster.lost = message -> message instanceof Message.AppendEntries;
        InSession put = next(new Put(A, VALUE));
        cluster.ask(leader, put);
        leader.server.quotas().report(follower().id, 1);
        List<KvReply> retry = cluster.ask(leader, put);
        cluster.settle();
        assertRefused(retry, Reason.BUSY, leader.id);
    }

    @Test
    void deposed_leader_does_not_reject_a_write_that_its_successor_has_applied() throws IOException {
        start(3, ONE_PAIR);
        done(new Put(A, VALUE));
        Member deposed = leader;
        leader = cluster.leaderAfter(deposed);
        done(new Delete(A));
        InSession put = next(new Put(B, VALUE));
        cluster.done(leader, put);
        List<KvReply> retry = cluster.ask(deposed, put);
        cluster.run(Cluster.READ_NANOS_MAX);
        assertRefused(retry, Reason.NOT_LEADER, null);
    }

    @Test
    void smallest_quota_applies_until_its_member_is_removed() throws IOException {
        start(3, ONE_PAIR);
        assertThat(cluster.done(leader, new Administration.ExchangeQuotas(follower().id, 1)))
                .isEqualTo(new Result.Quota(ONE_PAIR));
        assertThat(leader.server.quotas().unknown()).hasSize(1).doesNotContain(follower().id);
        assertRejected(new Put(A, VALUE), Reason.STORE_FULL);
        var removal = List.of(new ConfChange.Single(ConfChange.Kind.REMOVE, follower().id));
        cluster.done(leader, new Administration.ChangeMembers(ConfChange.Transition.AUTO, removal, AddressBook.EMPTY));
        assertThat(done(new Put(A, VALUE))).isInstanceOf(Result.Written.class);
    }

    @Test
    void replica_restores_and_applies_data_that_exceeds_its_quota() throws IOException {
        start(3, ServerConfig.NO_QUOTA);
        for (int i = 0; i < 26; i++) {
            done(new Put(Bytes.utf8(Character.toString('a' + i)), VALUE));
        }
        Member small = follower();
        small.quotaBytes = 1;
        cluster.start(small);
        cluster.run(3);
        assertThat(small.node.snapshotIndex()).isPositive();
        assertThat(small.server.storedBytes()).isEqualTo(26 * ONE_PAIR);
        assertThat(small.server.inspect().state().digest())
                .isEqualTo(leader.server.inspect().state().digest());
        cluster.done(leader, new Administration.TransferLeadership(small.id));
        leader = small;
        assertThat(done(new Delete(A))).isEqualTo(new Result.Deleted(true));
        assertRejected(new Put(A, VALUE), Reason.STORE_FULL);
    }

    @Test
    void results_of_failed_comparisons_are_limited_without_filling_the_store() throws IOException {
        start(1, 3 << 20);
        Bytes large = Bytes.wrap(new byte[1 << 20]);
        Update failing = new CompareAndSet(A, null, VALUE);
        done(new Put(A, large));
        done(failing);
        long first = session;
        session = cluster.session(leader);
        done(failing);
        session = cluster.session(leader);
        assertRejected(failing, Reason.VALUE_DIFFERS);
        assertThat(done(new CompareAndSet(A, large, large))).isInstanceOf(Result.Swapped.class);
        cluster.done(leader, new InSession(first, ++sequence, new Put(B, VALUE)));
        assertThat(done(failing)).isInstanceOf(Result.NotSwapped.class);
    }

    private void start(int size, long quotaBytes) throws IOException {
        cluster = Cluster.of(size);
        for (int id = 1; id <= size; id++) {
            cluster.member(id).quotaBytes = quotaBytes;
            cluster.start(cluster.member(id));
        }
        leader = cluster.leader();
        session = cluster.session(leader);
    }

    private Member follower() {
        return cluster.member(leader.id.value() % 3 + 1);
    }

    private InSession next(Update update) {
        return new InSession(session, ++sequence, update);
    }

    private Result done(Update update) {
        return cluster.done(leader, next(update));
    }

    private void assertRejected(Update update, Reason reason) {
        List<KvReply> replies = cluster.ask(leader, next(update));
        cluster.settle();
        assertRefused(replies, reason, leader.id);
    }
}
