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
        raiseFormat();
        Bytes lookalike = envelope(new RequestId("c", 1, 1), A, 9);
        apply(A);
        apply(new Envelope(null, lookalike).encode());
        apply(envelope(new RequestId("c", 1, 1), lookalike, 9));
        restart();
        assertThat(journal.commands).containsExactly(A, lookalike, lookalike);
    }

    @Test
    void no_request_is_applied_twice_despite_evictions_restarts_and_wrong_clocks() {
        raiseFormat();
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
        raiseFormat();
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

    private void raiseFormat() {
        Bytes context = RecordCodec.encode(new AddressBook(AddressBook.EMPTY.contacts(), FormatUpgrade.SESSIONS));
        ConfChange change = new ConfChange.V2(ConfChange.Transition.AUTO, List.of(), context.buffer());
        state.apply(new Entry(new EntryId(1, ++index), Bytes.EMPTY, change));
    }

    private void restart() {
        Backups.Contents saved = state.backup(1, Configuration.of(1), AddressBook.EMPTY);
        journal = new Journal();
        state = new AppliedState<>(journal);
        state.restore(saved.snapshot(), saved.pieces().iterator());
    }
}
