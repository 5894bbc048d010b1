package dev.ariadne.kvstore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.kvstore.client.Action.Finish;
import dev.ariadne.kvstore.client.Action.Send;
import dev.ariadne.kvstore.command.Administration;
import dev.ariadne.kvstore.command.Command;
import dev.ariadne.kvstore.command.KvOperation;
import dev.ariadne.kvstore.command.KvReply;
import dev.ariadne.kvstore.command.RequestId;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Single;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Scripted exchanges that check the client's requests and its reaction to each reply. */
class KvClientTest {
    private static final List<NodeId> NODES = List.of(NodeId.of(1), NodeId.of(2), NodeId.of(3));
    private static final KvOperation PUT = new KvOperation.Put(Bytes.utf8("k"), Bytes.utf8("v"));
    private static final KvOperation GET = new KvOperation.Get(Bytes.utf8("k"));
    private static final Administration CHANGE =
            new Administration.ChangeMembers(Transition.AUTO, Single.parseAll("r3"), AddressBook.EMPTY);
    private static final Result WRITTEN = new Result.Written(7);

    /** The timeouts are 1000 ns per operation and 100 ns per attempt. A backoff lasts 5 to 40 ns. */
    private final ClientConfig config = new ClientConfig(NODES, 1000, 100, 10, 40, false);

    private final ClientConfig readsAnywhere = new ClientConfig(NODES, 1000, 100, 10, 40, true);

    private KvClient client = new KvClient(config, 7, new SplittableRandom(1));
    private long now = 5000;

    @Test
    void an_update_opens_a_session_first_and_then_uses_it() {
        Send open = sent(client.start(now, PUT));
        assertThat(open.request().body()).isEqualTo(new Command.OpenSession());
        Send put = sent(done(open, new Result.SessionOpened(42)));
        assertThat(put.request().body()).isEqualTo(inSession(42, 1));
        assertThat(put.to()).isEqualTo(open.to());
        assertThat(outcome(done(put, WRITTEN))).isEqualTo(new Outcome.Done(WRITTEN));
        assertThat(client.isIdle()).isTrue();
        assertThat(client.nextWake()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void the_next_update_has_the_next_sequence_number() {
        openSession(42);
        assertThat(sent(client.start(now, PUT)).request().body()).isEqualTo(inSession(42, 2));
    }

    @Test
    void pending_update_is_repeated_at_a_new_leader_at_once() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        assertThat(client.onNewLeader(now, first.to())).isEmpty();
        Send second = sent(client.onNewLeader(now, other(first.to())));
        assertThat(second.to()).isEqualTo(other(first.to()));
        assertThat(second.request().body()).isEqualTo(first.request().body());
        assertThat(outcome(done(second, WRITTEN))).isEqualTo(new Outcome.Done(WRITTEN));

        Send change = sent(client.start(now, CHANGE));
        assertThat(client.onNewLeader(now, other(change.to()))).isEmpty();
    }

    @Test
    void client_stays_with_a_busy_leader_that_was_announced() {
        NodeId elected = NODES.get(0);
        assertThat(client.onNewLeader(now, elected)).isEmpty();
        Send attempt = sent(client.start(now, GET));
        for (int i = 0; i < 12; i++) {
            assertThat(attempt.to()).isEqualTo(elected);
            KvReply busy = new KvReply.Refused(attempt.request().id(), KvReply.Reason.BUSY, elected);
            assertThat(client.onReply(now, elected, busy)).isEmpty();
            attempt = sentAfterPause();
        }
    }

    @Test
    void a_read_needs_no_session() {
        Send get = sent(client.start(now, GET));
        assertThat(get.request().body()).isEqualTo(GET);
        Result value = new Result.Value(null, 0);
        assertThat(outcome(done(get, value))).isEqualTo(new Outcome.Done(value));
    }

    @Test
    void unanswered_update_is_retried_on_another_node_with_the_same_sequence_number() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        Send second = sentAfterPause();
        assertThat(second.request().body()).isEqualTo(first.request().body());
        assertThat(second.request().id()).isNotEqualTo(first.request().id());
        assertThat(second.to()).isNotEqualTo(first.to());
    }

    @Test
    void update_is_retried_on_another_node_without_a_timeout_when_its_connection_is_lost() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        assertThat(client.onDisconnected(now, other(first.to()))).isEmpty();
        assertThat(client.nextWake()).isEqualTo(now + 100);
        assertThat(client.onDisconnected(now, first.to())).isEmpty();
        assertThat(client.nextWake()).isBetween(now + 1, now + 10);
        Send second = sentAfterPause();
        assertThat(second.request().body()).isEqualTo(first.request().body());
        assertThat(second.to()).isNotEqualTo(first.to());
        assertThat(outcome(done(first, WRITTEN)))
                .as("the first attempt had arrived")
                .isEqualTo(new Outcome.Done(WRITTEN));
        assertThat(client.onDisconnected(now, second.to())).isEmpty();
    }

    @Test
    void update_ends_unknown_if_every_attempt_loses_its_connection() {
        openSession(42);
        Optional<Action> action = client.start(now, PUT);
        while (action.isEmpty() || action.get() instanceof Send) {
            if (action.isPresent()) {
                assertThat(client.onDisconnected(now, sent(action).to())).isEmpty();
            }
            now = client.nextWake();
            action = client.wake(now);
        }
        assertThat(outcome(action)).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void retries_rotate_through_all_nodes() {
        TreeSet<NodeId> asked = new TreeSet<>();
        asked.add(sent(client.start(now, GET)).to());
        asked.add(sentAfterPause().to());
        asked.add(sentAfterPause().to());
        assertThat(asked).containsExactlyElementsOf(NODES);
    }

    @Test
    void leader_hint_is_followed_immediately() {
        Send first = sent(client.start(now, GET));
        NodeId leader = other(first.to());
        assertThat(sent(refused(first, leader)).to()).isEqualTo(leader);
    }

    @Test
    void second_consecutive_hint_is_followed_only_after_a_backoff() {
        Send first = sent(client.start(now, GET));
        Send second = sent(refused(first, other(first.to())));
        assertThat(refused(second, first.to())).isEmpty();
        assertThat(client.nextWake()).isGreaterThan(now);
        assertThat(sentAfterPause().to()).isEqualTo(first.to());
    }

    @Test
    void hint_to_a_non_member_is_ignored() {
        Send first = sent(client.start(now, GET));
        assertThat(refused(first, NodeId.of(9))).isEmpty();
        assertThat(NODES).contains(sentAfterPause().to());
    }

    @Test
    void busy_leader_is_retried_after_a_backoff() {
        Send first = sent(client.start(now, GET));
        assertThat(refused(first, KvReply.Reason.BUSY, first.to())).isEmpty();
        assertThat(sentAfterPause().to()).isEqualTo(first.to());
    }

    @Test
    void client_switches_nodes_if_the_leader_stays_busy() {
        Send first = sent(client.start(now, GET));
        Send last = first;
        for (int i = 0; i < 9 && last.to().equals(first.to()); i++) {
            assertThat(refused(last, KvReply.Reason.BUSY, first.to())).isEmpty();
            last = sentAfterPause();
        }
        assertThat(last.to()).isNotEqualTo(first.to());
    }

    @Test
    void client_escapes_a_cycle_of_a_hint_and_a_round_robin_retry() {
        Send last = sent(client.start(now, GET));
        NodeId one = last.to();
        NodeId before = NODES.get((NODES.indexOf(one) + 2) % 3);
        for (int i = 0; i < 20 && (last.to().equals(one) || last.to().equals(before)); i++) {
            // The first node redirects to its predecessor, which gives no hint, so round-robin returns to the first.
            Optional<Action> next = refused(last, last.to().equals(one) ? before : null);
            last = next.isPresent() ? sent(next) : sentAfterPause();
        }
        assertThat(last.to()).isNotIn(one, before);
    }

    @Test
    void client_escapes_two_nodes_that_redirect_to_each_other() {
        Send last = sent(client.start(now, GET));
        NodeId one = last.to();
        NodeId two = other(one);
        for (int i = 0; i < 20 && (last.to().equals(one) || last.to().equals(two)); i++) {
            Optional<Action> next = refused(last, last.to().equals(one) ? two : one);
            last = next.isPresent() ? sent(next) : sentAfterPause();
        }
        assertThat(last.to()).isNotIn(one, two);
    }

    @Test
    void backoff_grows_to_its_limit_and_is_jittered() {
        client.start(now, GET);
        TreeSet<Long> pauses = new TreeSet<>();
        for (int i = 0; i < 6; i++) {
            now = client.nextWake();
            assertThat(client.wake(now)).isEmpty();
            long pause = client.nextWake() - now;
            long bound = Math.min(10L << i, 40);
            assertThat(pause).isBetween(bound / 2, bound);
            pauses.add(pause);
            now = client.nextWake();
            sent(client.wake(now));
        }
        assertThat(pauses).hasSizeGreaterThan(3);
    }

    @Test
    void reply_to_an_earlier_attempt_completes_the_operation() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        sentAfterPause();
        assertThat(outcome(done(first, WRITTEN))).isEqualTo(new Outcome.Done(WRITTEN));
    }

    @Test
    void reply_to_an_earlier_operation_is_ignored() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        assertThat(outcomeAtDeadline()).isEqualTo(new Outcome.Unknown());
        client.start(now, PUT);
        assertThat(done(first, WRITTEN)).isEmpty();
        assertThat(client.isIdle()).isFalse();
    }

    @Test
    void reply_to_another_incarnation_of_the_client_is_ignored() {
        Send get = sent(client.start(now, GET));
        RequestId foreign = new RequestId(8, get.request().id().attempt());
        assertThat(client.onReply(now, get.to(), new KvReply.Done(foreign, new Result.Value(null, 0))))
                .isEmpty();
    }

    @Test
    void an_update_that_was_sent_and_not_refused_ends_unknown() {
        openSession(42);
        client.start(now, PUT);
        assertThat(outcomeAtDeadline()).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void outcome_is_unknown_if_one_attempt_among_refused_ones_got_no_reply() {
        openSession(42);
        refused(sent(client.start(now, PUT)), null);
        sentAfterPause();
        refused(sentAfterPause(), null);
        assertThat(outcomeAtDeadline()).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void unknown_reply_makes_the_outcome_unknown_despite_later_refusals() {
        openSession(42);
        Send put = sent(client.start(now, PUT));
        assertThat(client.onReply(
                        now, put.to(), new KvReply.Unknown(put.request().id())))
                .isEmpty();
        now = client.nextWake();
        refused(sent(client.wake(now)), null);
        now += 1000;
        assertThat(outcome(client.wake(now))).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void retry_after_an_unknown_reply_can_succeed() {
        openSession(42);
        Send put = sent(client.start(now, PUT));
        client.onReply(now, put.to(), new KvReply.Unknown(put.request().id()));
        now = client.nextWake();
        Send again = sent(client.wake(now));
        assertThat(again.request().body()).isEqualTo(put.request().body());
        assertThat(outcome(done(again, WRITTEN))).isEqualTo(new Outcome.Done(WRITTEN));
    }

    @Test
    void update_ends_refused_if_every_attempt_was_refused() {
        openSession(42);
        refused(sent(client.start(now, PUT)), null);
        now += 1000;
        assertThat(outcome(client.wake(now))).isEqualTo(new Outcome.Refused(KvReply.Reason.NOT_LEADER));
    }

    @Test
    void full_store_ends_the_operation_at_once_and_keeps_an_earlier_attempt_indeterminate() {
        openSession(42);
        assertThat(storeFull(sent(client.start(now, PUT)))).isEqualTo(new Outcome.Refused(KvReply.Reason.STORE_FULL));
        sent(client.start(now, PUT));
        assertThat(storeFull(sentAfterPause())).isEqualTo(new Outcome.Unknown());
    }

    private Outcome storeFull(Send send) {
        return outcome(refused(send, KvReply.Reason.STORE_FULL, send.to()));
    }

    @Test
    void late_refusal_still_marks_its_attempt_as_refused() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        Send second = sentAfterPause();
        assertThat(refused(first, null)).isEmpty();
        refused(second, null);
        now += 1000;
        assertThat(outcome(client.wake(now))).isEqualTo(new Outcome.Refused(KvReply.Reason.NOT_LEADER));
    }

    @Test
    void duplicate_refusal_marks_only_one_attempt_as_refused() {
        openSession(42);
        Send first = sent(client.start(now, PUT));
        sentAfterPause();
        refused(first, null);
        refused(first, null);
        assertThat(outcomeAtDeadline()).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void a_refusal_after_the_deadline_ends_the_operation() {
        openSession(42);
        Send put = sent(client.start(now, PUT));
        now += 1000;
        assertThat(outcome(refused(put, other(put.to())))).isEqualTo(new Outcome.Refused(KvReply.Reason.NOT_LEADER));
    }

    @Test
    void result_after_the_deadline_is_still_accepted() {
        openSession(42);
        Send put = sent(client.start(now, PUT));
        now += 2000;
        assertThat(outcome(done(put, WRITTEN))).isEqualTo(new Outcome.Done(WRITTEN));
    }

    @Test
    void update_ends_refused_if_no_session_could_be_opened() {
        client.start(now, PUT);
        assertThat(outcomeAtDeadline()).isEqualTo(new Outcome.Refused(null));
    }

    @Test
    void a_session_that_opens_after_the_deadline_serves_the_next_update() {
        Send open = sent(client.start(now, PUT));
        now += 1000;
        assertThat(outcome(done(open, new Result.SessionOpened(42)))).isEqualTo(new Outcome.Refused(null));
        assertThat(sent(client.start(now, PUT)).request().body()).isEqualTo(inSession(42, 1));
    }

    @Test
    void extra_session_opened_by_a_retry_is_not_used() {
        Send first = sent(client.start(now, PUT));
        Send second = sentAfterPause();
        Send put = sent(done(second, new Result.SessionOpened(43)));
        assertThat(done(first, new Result.SessionOpened(42))).isEmpty();
        assertThat(put.request().body()).isEqualTo(inSession(43, 1));
        done(put, WRITTEN);
        assertThat(sent(client.start(now, PUT)).request().body()).isEqualTo(inSession(43, 2));
    }

    @Test
    void expired_session_makes_the_outcome_unknown_and_the_next_update_opens_a_new_one() {
        openSession(42);
        Send put = sent(client.start(now, PUT));
        assertThat(outcome(done(put, new Result.SessionExpired()))).isEqualTo(new Outcome.Unknown());
        Send open = sent(client.start(now, PUT));
        assertThat(open.request().body()).isEqualTo(new Command.OpenSession());
        assertThat(sent(done(open, new Result.SessionOpened(77))).request().body())
                .isEqualTo(inSession(77, 1));
    }

    @Test
    void renewing_client_repeats_an_update_that_had_no_effect() {
        client.renewExpiredSessions();
        openSession(42);
        Send put = sent(client.start(now, PUT));
        Send open = sent(done(put, new Result.SessionExpired()));
        assertThat(sent(done(open, new Result.SessionOpened(77))).request().body())
                .isEqualTo(inSession(77, 1));
    }

    @Test
    void renewing_client_does_not_repeat_an_update_after_an_attempt_without_a_reply() {
        client.renewExpiredSessions();
        openSession(42);
        client.onDisconnected(now, sent(client.start(now, PUT)).to());
        now = client.nextWake();
        Send retry = sent(client.wake(now));
        assertThat(outcome(done(retry, new Result.SessionExpired()))).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void a_superseded_operation_ends_unknown() {
        openSession(42);
        Send put = sent(client.start(now, PUT));
        assertThat(outcome(done(put, new Result.Superseded()))).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void wake_after_the_deadline_ends_the_operation_instead_of_retrying() {
        openSession(42);
        client.start(now, PUT);
        now += 10_000;
        assertThat(outcome(client.wake(now))).isEqualTo(new Outcome.Unknown());
        assertThat(client.wake(now)).isEmpty();
    }

    @Test
    void early_wake_does_nothing() {
        client.start(now, GET);
        assertThat(client.wake(client.nextWake() - 1)).isEmpty();
    }

    @Test
    void reads_go_to_the_leader_by_default() {
        Send open = sent(client.start(now, PUT));
        NodeId leader = other(open.to());
        Send put = sent(done(sent(refused(open, leader)), new Result.SessionOpened(42)));
        done(put, WRITTEN);
        for (int i = 0; i < 20; i++) {
            Send get = sent(client.start(now, GET));
            assertThat(get.to()).isEqualTo(leader);
            done(get, new Result.Value(null, 0));
        }
    }

    @Test
    void reads_anywhere_spreads_reads_but_still_sends_updates_to_the_leader() {
        client = new KvClient(readsAnywhere, 7, new SplittableRandom(1));
        Send open = sent(client.start(now, PUT));
        NodeId leader = other(open.to());
        Send redirected = sent(refused(open, leader));
        done(sent(done(redirected, new Result.SessionOpened(42))), WRITTEN);
        TreeSet<NodeId> asked = new TreeSet<>();
        for (int i = 0; i < 20; i++) {
            Send get = sent(client.start(now, GET));
            asked.add(get.to());
            done(get, new Result.Value(null, 0));
            Send put = sent(client.start(now, PUT));
            assertThat(put.to()).isEqualTo(leader);
            done(put, WRITTEN);
        }
        assertThat(asked).containsExactlyElementsOf(NODES);
    }

    @Test
    void refused_read_anywhere_follows_the_hint_and_then_tries_other_nodes() {
        client = new KvClient(readsAnywhere, 7, new SplittableRandom(1));
        Send first = sent(client.start(now, GET));
        NodeId leader = other(first.to());
        Send second = sent(refused(first, leader));
        assertThat(second.to()).isEqualTo(leader);
        assertThat(refused(second, null)).isEmpty();
        now = client.nextWake();
        assertThat(sent(client.wake(now)).to()).isNotEqualTo(leader);
    }

    @Test
    void administrative_request_needs_no_session() {
        for (Administration administration : List.of(CHANGE, new Administration.TransferLeadership(NodeId.of(2)))) {
            Send asked = sent(client.start(now, administration));
            assertThat(asked.request().body()).isEqualTo(administration);
            Result answer = new Result.MembersChanged();
            assertThat(outcome(done(asked, answer))).isEqualTo(new Outcome.Done(answer));
        }
    }

    @Test
    void commands_with_caller_managed_sessions_are_sent_unchanged() {
        Send open = sent(client.start(now, new Command.OpenSession()));
        assertThat(open.request().body()).isEqualTo(new Command.OpenSession());
        Result opened = new Result.SessionOpened(42);
        assertThat(outcome(done(open, opened))).isEqualTo(new Outcome.Done(opened));
        Command mine = inSession(9, 3);
        for (Result answer : List.of(WRITTEN, new Result.SessionExpired(), new Result.Superseded())) {
            Send sent = sent(client.start(now, mine));
            assertThat(sent.request().body()).isEqualTo(mine);
            assertThat(outcome(done(sent, answer))).isEqualTo(new Outcome.Done(answer));
        }
        sent(client.start(now, mine));
        now += 1000;
        assertThat(outcome(client.wake(now))).isEqualTo(new Outcome.Unknown());
        assertThat(sent(client.start(now, PUT)).request().body())
                .as("the client does not adopt the caller's session")
                .isEqualTo(new Command.OpenSession());
    }

    @Test
    void watch_extends_the_timeout_by_its_wait_and_goes_to_any_node() {
        TreeSet<NodeId> asked = new TreeSet<>();
        for (int i = 0; i < 20; i++) {
            Send watch = sent(client.start(now, new KvOperation.Watch(Bytes.EMPTY, 3, 10, 5000)));
            assertThat(client.nextWake()).isEqualTo(now + 5100);
            asked.add(watch.to());
            done(watch, new Result.Changes(List.of(), 3));
        }
        assertThat(asked).containsExactlyElementsOf(NODES);
    }

    @Test
    void client_contacts_the_new_members_after_follow() {
        client.follow(List.of(NodeId.of(4)));
        Send get = sent(client.start(now, GET));
        assertThat(get.to()).isEqualTo(NodeId.of(4));
        done(get, new Result.Value(null, 0));
        client.follow(List.of(NodeId.of(4), NodeId.of(5)));
        Send again = sent(client.start(now, GET));
        assertThat(again.to()).isEqualTo(NodeId.of(4));
        assertThat(sent(refused(again, NodeId.of(5))).to())
                .as("a hint to a new member is followed")
                .isEqualTo(NodeId.of(5));
    }

    @Test
    void refused_membership_change_is_retried_with_growing_backoff() {
        Send first = sent(client.start(now, CHANGE));
        for (int i = 0; i < 4; i++) {
            assertThat(changeRefused(first)).isEmpty();
            long bound = Math.min(10L << i, 40);
            assertThat(client.nextWake() - now).isBetween(bound / 2, bound);
            now = client.nextWake();
            Send again = sent(client.wake(now));
            assertThat(again.to()).as("only the leader refuses a change").isEqualTo(first.to());
            assertThat(again.request().body()).isEqualTo(CHANGE);
            first = again;
        }
        Result changed = new Result.MembersChanged();
        assertThat(outcome(done(first, changed))).isEqualTo(new Outcome.Done(changed));
    }

    @Test
    void membership_change_ends_refused_if_refused_until_the_deadline() {
        long end = now + 1000;
        Send asked = sent(client.start(now, CHANGE));
        Optional<Action> action = changeRefused(asked);
        while (action.isEmpty()) {
            now = client.nextWake();
            action = client.wake(now);
            if (action.isPresent() && action.get() instanceof Send send) {
                action = changeRefused(send);
            }
        }
        assertThat(now).isEqualTo(end);
        assertThat(outcome(action)).isEqualTo(new Outcome.Refused(KvReply.Reason.CHANGE_REFUSED));
    }

    @Test
    void membership_change_ends_unknown_if_one_attempt_got_no_reply() {
        Send first = sent(client.start(now, CHANGE));
        changeRefused(first);
        sentAfterPause();
        changeRefused(sentAfterPause());
        assertThat(outcomeAtDeadline()).isEqualTo(new Outcome.Unknown());
    }

    @Test
    void starting_a_second_operation_concurrently_is_rejected() {
        client.start(now, GET);
        assertThatThrownBy(() -> client.start(now, GET)).hasMessage("another operation is in progress");
    }

    private void openSession(long session) {
        Send put = sent(done(sent(client.start(now, PUT)), new Result.SessionOpened(session)));
        assertThat(outcome(done(put, WRITTEN))).isEqualTo(new Outcome.Done(WRITTEN));
    }

    private Optional<Action> done(Send request, Result result) {
        return client.onReply(
                now, request.to(), new KvReply.Done(request.request().id(), result));
    }

    private Optional<Action> refused(Send request, @Nullable NodeId leader) {
        return refused(request, KvReply.Reason.NOT_LEADER, leader);
    }

    private Optional<Action> refused(Send request, KvReply.Reason reason, @Nullable NodeId leader) {
        return client.onReply(
                now, request.to(), new KvReply.Refused(request.request().id(), reason, leader));
    }

    private Optional<Action> changeRefused(Send request) {
        return refused(request, KvReply.Reason.CHANGE_REFUSED, request.to());
    }

    /** Advances time past the timeout of the attempt in flight, if any, and past the following backoff. */
    private Send sentAfterPause() {
        for (int i = 0; i < 2; i++) {
            now = client.nextWake();
            Optional<Action> action = client.wake(now);
            if (action.isPresent()) {
                return sent(action);
            }
        }
        throw new AssertionError("nothing was sent");
    }

    /** Lets every attempt time out until the operation ends. */
    private Outcome outcomeAtDeadline() {
        long end = now + 1000;
        while (true) {
            now = client.nextWake();
            assertThat(now).isLessThanOrEqualTo(end);
            Optional<Action> action = client.wake(now);
            if (action.isPresent() && action.get() instanceof Finish finish) {
                return finish.outcome();
            }
        }
    }

    private static Send sent(Optional<Action> action) {
        assertThat(action).containsInstanceOf(Send.class);
        return (Send) action.get();
    }

    private static Outcome outcome(Optional<Action> action) {
        assertThat(action).containsInstanceOf(Finish.class);
        return ((Finish) action.get()).outcome();
    }

    private static NodeId other(NodeId node) {
        return NODES.get(NODES.get(0).equals(node) ? 1 : 0);
    }

    private static Command inSession(long session, long sequence) {
        return new Command.InSession(session, sequence, (KvOperation.Update) PUT);
    }
}
