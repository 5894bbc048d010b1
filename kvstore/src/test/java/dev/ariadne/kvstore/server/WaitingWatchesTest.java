package dev.ariadne.kvstore.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.command.KvOperation.Watch;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.KvReply.Reason;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.command.Result.Change;
import dev.ariadne.kvstore.command.Result.Changes;
import dev.ariadne.raft.log.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WaitingWatchesTest {
    private final ReplyQueue answers = new ReplyQueue();
    private final WaitingWatches watches = new WaitingWatches(answers);
    private final List<KvReply> replies = new ArrayList<>();
    private final List<Watch> looks = new ArrayList<>();

    @Test
    void watch_is_checked_only_after_its_arrival_and_after_a_matching_change() {
        Bytes prefix = Bytes.utf8("a");
        watches.add(new RequestId(1, 1), new Watch(prefix, 3, 10, 100), 100, replies::add);
        look(5, new Changes(List.of(), 5));
        look(5, new Changes(List.of(), 5));
        look(6, new Changes(List.of(new Change(Bytes.utf8("b"), null, 6)), 6));
        assertThat(replies).isEmpty();
        Changes news = new Changes(List.of(new Change(Bytes.utf8("ab"), null, 7)), 7);
        look(7, news);
        assertThat(looks)
                .filteredOn(watch -> watch.prefix().equals(prefix))
                .extracting(Watch::after)
                .containsExactly(3L, 6L);
        assertThat(Replies.result(replies)).isEqualTo(news);
        assertThat(watches.size()).isZero();
    }

    @Test
    void change_on_a_later_page_ends_the_watch() {
        watches.add(new RequestId(1, 1), new Watch(Bytes.utf8("a"), 3, 10, 100), 100, replies::add);
        look(5, new Changes(List.of(), 5));
        Changes first = new Changes(List.of(new Change(Bytes.utf8("b"), null, 6)), 6);
        Changes second = new Changes(List.of(new Change(Bytes.utf8("a"), null, 7)), 7);
        watches.look(7, watch -> watch.prefix().isEmpty() && watch.after() == 5 ? first : second);
        answers.deliver();
        assertThat(Replies.result(replies)).isEqualTo(second);
    }

    @Test
    void watch_ends_if_its_changes_are_discarded_while_it_waits() {
        watches.add(new RequestId(1, 1), new Watch(Bytes.EMPTY, 3, 10, 100), 100, replies::add);
        look(5, new Changes(List.of(), 5));
        look(50, new Result.Forgotten(40));
        assertThat(Replies.result(replies)).isEqualTo(new Result.Forgotten(40));
    }

    @Test
    void expired_watch_gets_an_empty_result() {
        watches.add(new RequestId(1, 1), new Watch(Bytes.EMPTY, 3, 10, 100), 100, replies::add);
        look(5, new Changes(List.of(), 5));
        watches.expire(99);
        answers.deliver();
        assertThat(replies).isEmpty();
        watches.expire(100);
        answers.deliver();
        assertThat(Replies.result(replies)).isEqualTo(new Changes(List.of(), 5));
        assertThat(watches.size()).isZero();
    }

    @Test
    void disconnect_ends_only_the_waiting_watches_with_its_id() {
        RequestId shared = new RequestId(1, 1);
        watches.add(shared, new Watch(Bytes.EMPTY, 1, 10, 100), 50, replies::add);
        watches.add(shared, new Watch(Bytes.EMPTY, 2, 10, 100), 100, replies::add);
        watches.add(new RequestId(1, 2), new Watch(Bytes.EMPTY, 3, 10, 100), 100, replies::add);
        watches.add(new RequestId(2, 1), new Watch(Bytes.EMPTY, 4, 10, 100), 100, replies::add);
        watches.add(shared, new Watch(Bytes.EMPTY, 5, 10, 100), 90, replies::add);
        watches.expire(50);
        watches.leave(shared);
        watches.leave(shared);
        answers.deliver();
        assertThat(replies)
                .containsExactly(
                        new KvReply.Done(shared, new Changes(List.of(), 1)),
                        new KvReply.Done(shared, new Changes(List.of(), 2)),
                        new KvReply.Done(shared, new Changes(List.of(), 5)));
        assertThat(watches.size()).isEqualTo(2);
    }

    /** This takes less than a second, whereas a scan of all watches for each disconnect takes minutes. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void disconnect_does_not_examine_the_other_watches() {
        int count = 200_000;
        Watch watch = new Watch(Bytes.EMPTY, 3, 10, 100);
        for (int client = 0; client < count; client++) {
            watches.add(new RequestId(client, 1), watch, 100, reply -> {});
        }
        for (int client = 0; client < count; client++) {
            watches.leave(new RequestId(client, 1));
        }
        assertThat(watches.size()).isZero();
    }

    @Test
    void stopping_refuses_all_watches() {
        watches.add(new RequestId(1, 1), new Watch(Bytes.EMPTY, 3, 10, 100), 100, replies::add);
        watches.refuseAll();
        answers.deliver();
        Replies.assertRefused(replies, Reason.STOPPED, null);
        assertThat(watches.size()).isZero();
    }

    private void look(long applied, Result result) {
        watches.look(applied, watch -> {
            looks.add(watch);
            return result;
        });
        answers.deliver();
    }
}
