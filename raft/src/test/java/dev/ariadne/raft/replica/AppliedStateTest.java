package dev.ariadne.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import dev.ariadne.raft.codec.RecordCodec;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.Entry;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.replica.Sessions.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AppliedStateTest {
    /** Keeps its commands, and returns each command as its result. */
    private static final class Journal implements ReplicatedState<Bytes> {
        List<Bytes> commands = new ArrayList<>();

        @Override
        public Bytes apply(Bytes command) {
            commands.add(command);
            return command;
        }

        @Override
        public Iterable<Bytes> snapshot() {
            return List.copyOf(commands);
        }

        @Override
        public void restore(Iterator<Bytes> pieces) {
            commands = Lists.newArrayList(pieces);
        }
    }

    private static final Bytes A = Bytes.utf8("a");

    private Journal journal = new Journal();
    private AppliedState<Bytes> state = new AppliedState<>(journal);
    private long index;

    @Test
    void format_0_passes_entries_and_pieces_through_even_if_they_resemble_format_1() {
        List<Bytes> commands = List.of(
                new Sessions().snapshot().iterator().next(),
                envelope(new RequestId("c", 1, 1), A, 9),
                envelope(new RequestId("c", 1, 1), A, 9));
        commands.forEach(this::apply);
        assertThat(state.snapshot()).isEqualTo(commands);
        restart();
        assertThat(journal.commands).isEqualTo(commands);
    }

    @Test
    void format_1_unwraps_a_command_that_resembles_an_envelope_only_once() {
        raiseFormat(Formats.SESSIONS);
        Bytes lookalike = envelope(new RequestId("c", 1, 1), A, 9);
        apply(A);
        apply(new Envelope(null, lookalike).encode());
        apply(envelope(new RequestId("c", 1, 1), lookalike, 9));
        restart();
        assertThat(journal.commands).containsExactly(A, lookalike, lookalike);
    }

    @Test
    void replacement_cannot_confirm_the_fast_clock_of_a_removed_member() {
        raiseFormat(Formats.PROTECTED_SESSIONS);
        reportTime(1, 1_000);
        reportTime(3, 9_000_000);
        ConfChange removal = new ConfChange.V2(
                ConfChange.Transition.AUTO,
                List.of(new ConfChange.Single(ConfChange.Kind.REMOVE, NodeId.of(3))),
                RecordCodec.encode(AddressBook.EMPTY).buffer());
        state.apply(new Entry(new EntryId(1, ++index), Bytes.EMPTY, removal));
        reportTime(4, 9_000_000);

        assertThat(state.sessions().creationMillis(0)).isEqualTo(1_000);
    }

    @Test
    void no_request_is_applied_twice_despite_evictions_restarts_and_wrong_clocks() {
        raiseFormat(Formats.SESSIONS);
        Random random = new Random(1);
        List<RequestId> issued = new ArrayList<>();
        Set<Verdict> seen = EnumSet.noneOf(Verdict.class);
        for (int now = 1; now <= 3000; now++) {
            issued.add(new RequestId("c" + random.nextInt(8), now, now + random.nextInt(20)));
            RequestId id = issued.get(Math.max(0, now - 1 - random.nextInt(12)));
            Bytes command = Bytes.utf8(id.toString());
            Verdict verdict = apply(envelope(id, command, 4));
            seen.add(verdict);
            if (verdict == Verdict.DUPLICATE) {
                assertThat(state.results().decode(state.sessions().result(id.client())))
                        .isEqualTo(command);
            }
            if (now % 100 == 0) {
                restart();
                assertThat(state.snapshot().iterator().next().length()).isLessThan(300);
            }
        }
        assertThat(journal.commands).hasSizeGreaterThan(500).doesNotHaveDuplicates();
        assertThat(seen).containsExactly(Verdict.NEW, Verdict.DUPLICATE, Verdict.SUPERSEDED, Verdict.FORGOTTEN);
    }

    @Test
    void oldest_results_are_dropped_above_the_size_limit_but_their_requests_are_remembered() {
        raiseFormat(Formats.SESSIONS);
        Bytes large = Bytes.wrap(new byte[Sessions.RESULT_BYTES_MAX - 1]);
        int kept = Sessions.ALL_RESULTS_BYTES_MAX / Sessions.RESULT_BYTES_MAX;
        for (int i = 0; i <= kept; i++) {
            apply(envelope(new RequestId("c" + i, 1, 1 + i), large, 99));
        }
        apply(envelope(new RequestId("huge", 1, 99), Bytes.wrap(new byte[Sessions.RESULT_BYTES_MAX]), 99));
        restart();
        assertThat(state.sessions().result("c0")).isNull();
        assertThat(state.sessions().result("c1")).isNotNull();
        assertThat(state.sessions().result("huge")).isNull();
        assertThat(apply(envelope(new RequestId("c0", 1, 1), large, 99))).isEqualTo(Verdict.DUPLICATE);
    }

    @Test
    void flood_from_a_fast_host_leaves_other_clients_their_sessions_and_space() {
        raiseFormat(Formats.PROTECTED_SESSIONS);
        long now = 1_000_000;
        long fast = now + 600_000;
        Bytes earlier = envelope(new RequestId("earlier", 1, now), A, 4);
        apply(earlier);
        reportTime(1, now);
        reportTime(2, fast + 2 * Sessions.RETENTION_MILLIS);
        assertThat(flood("fast", fast)).isEqualTo(3 + Sessions.OVERFLOW_MAX / 2);
        assertThat(apply(earlier)).isEqualTo(Verdict.DUPLICATE);
        assertThat(flood("correct", now - 1)).isEqualTo(Sessions.OVERFLOW_MAX / 2);
        assertThat(apply(envelope(new RequestId("earlier", 2, now), A, 4))).isEqualTo(Verdict.NEW);

        reportTime(1, now + Sessions.RETENTION_MILLIS);
        assertThat(apply(earlier)).isEqualTo(Verdict.FORGOTTEN);
        assertThat(apply(envelope(new RequestId("later", 1, now + 1), A, 4))).isEqualTo(Verdict.NEW);
    }

    /** Adds clients until the table is full, and returns their number. */
    private int flood(String prefix, long millis) {
        for (int clients = 0; clients <= Sessions.OVERFLOW_MAX; clients++) {
            if (apply(envelope(new RequestId(prefix + clients, 1, millis), A, 4)) == Verdict.FULL) {
                return clients;
            }
        }
        throw new AssertionError("the table has no limit");
    }

    @Test
    void restarts_change_nothing_before_or_after_the_switch_to_protected_sessions() {
        List<List<Bytes>> snapshots = new ArrayList<>();
        for (int restartEvery : List.of(7, 9999)) {
            journal = new Journal();
            state = new AppliedState<>(journal);
            Random random = new Random(1);
            List<RequestId> issued = new ArrayList<>();
            for (int step = 1; step <= 1000; step++) {
                raiseFormat(step < 100 ? Formats.SESSIONS : Formats.PROTECTED_SESSIONS);
                issued.add(new RequestId("c" + random.nextInt(30), step, 10_000L * (step + random.nextInt(20))));
                RequestId id = issued.get(Math.max(0, step - 1 - random.nextInt(30)));
                apply(envelope(id, Bytes.utf8(id.toString()), 4));
                if (step >= 100) {
                    reportTime(1 + random.nextInt(3), 10_000L * (step + random.nextInt(5)));
                }
                if (step % restartEvery == 0) {
                    restart();
                }
                snapshots.add(Lists.newArrayList(state.sessions().snapshot()));
            }
            assertThat(journal.commands).hasSizeGreaterThan(200).doesNotHaveDuplicates();
        }
        assertThat(snapshots.subList(0, 1000)).isEqualTo(snapshots.subList(1000, 2000));
    }

    @Test
    void large_results_do_not_displace_a_small_result() {
        raiseFormat(Formats.PROTECTED_SESSIONS);
        apply(envelope(new RequestId("small", 1, 1), A, 99));
        Bytes large = Bytes.wrap(new byte[Sessions.RESULT_BYTES_MAX - 1]);
        for (int i = 0; i < 20; i++) {
            apply(envelope(new RequestId("c" + i, 1, 99 - i), large, 99));
        }
        assertThat(state.sessions().result("small")).isNotNull();
        assertThat(state.sessions().result("c0")).isNull();
        assertThat(state.sessions().result("c19")).isNotNull();
    }

    @Test
    void id_that_is_reused_for_a_command_with_the_same_hash_code_is_a_conflict() {
        raiseFormat(Formats.PROTECTED_SESSIONS);
        RequestId id = new RequestId("c", 1, 1);
        apply(envelope(id, Bytes.utf8("Aa"), 9));
        restart();
        assertThat(apply(envelope(id, Bytes.utf8("BB"), 9))).isEqualTo(Verdict.CONFLICT);
        assertThat(apply(envelope(id, Bytes.utf8("Aa"), 9))).isEqualTo(Verdict.DUPLICATE);
    }

    @Test
    void default_codec_keeps_only_simple_results() {
        ResultCodec<Object> codec = new SimpleResults<>();
        for (Object result : Arrays.asList(null, true, false, 7, 7L, "\u00e9", A)) {
            assertThat(codec.decode(codec.encode(result))).isEqualTo(result);
        }
        assertThat(codec.encode(List.of())).isNull();
    }

    @Test
    void request_id_survives_its_text_form_and_rejects_malformed_text() {
        RequestId id = new RequestId("host:80", 2, 3);
        assertThat(RequestId.parse(id.toString())).isEqualTo(id);
        for (String text : List.of("", "c", "c:1", ":1:1", "c:x:1", "c:-1:1", "c:1:0", "c".repeat(129) + ":1:1")) {
            assertThatThrownBy(() -> RequestId.parse(text)).isExactlyInstanceOf(IllegalArgumentException.class);
        }
    }

    private static Bytes envelope(RequestId id, Bytes command, int sessionsMax) {
        return new Envelope(new Envelope.Header(id, command.hashCode(), sessionsMax), command).encode();
    }

    private Verdict apply(Bytes data) {
        return state.apply(Entry.normal(1, ++index, data)).verdict();
    }

    private void raiseFormat(int format) {
        Bytes context = RecordCodec.encode(new AddressBook(AddressBook.EMPTY.contacts(), format));
        ConfChange change = new ConfChange.V2(ConfChange.Transition.AUTO, List.of(), context.buffer());
        state.apply(new Entry(new EntryId(1, ++index), Bytes.EMPTY, change));
    }

    private void reportTime(int member, long millis) {
        apply(new ClusterClock.Report(member, millis, false, 4).encode());
    }

    private void restart() {
        Backups.Contents saved = state.backup(1, Configuration.of(1), AddressBook.EMPTY);
        journal = new Journal();
        state = new AppliedState<>(journal);
        state.restore(saved.snapshot(), saved.pieces().iterator());
    }
}
