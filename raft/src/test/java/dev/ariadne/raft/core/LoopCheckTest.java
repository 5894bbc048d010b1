package dev.ariadne.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.MemoryLog;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Makes each mistake that {@link LoopCheck} names. */
class LoopCheckTest {
    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Snapshot START = new Snapshot(new EntryId(1, 1), Configuration.of(1));

    private final MemoryLog log = new MemoryLog(START, START.last(), List.of());
    private final RawNode core = node(1);

    @Test
    void advance_without_append_does_not_commit() {
        lead();
        core.propose(Bytes.utf8("a"));
        Ready ready = core.ready();
        assertThatIllegalStateException()
                .isThrownBy(() -> core.advance(ready))
                .withMessageContaining("append Ready.entries()");
        assertThatIllegalStateException()
                .isThrownBy(() -> core.persisted(ready.ticket()))
                .withMessageContaining("append Ready.entries()");
        assertThat(core.commit()).isLessThan(core.lastIndex());
    }

    @Test
    void advance_without_the_snapshot() {
        core.step(new Message.InstallSnapshot(TWO, ONE, 2, new Snapshot(new EntryId(2, 9), Configuration.of(1, 2))));
        assertThatIllegalStateException()
                .isThrownBy(() -> core.advance(core.ready()))
                .withMessageContaining("install Ready.snapshot()");
    }

    @Test
    void second_advance_of_a_batch() {
        core.campaign();
        Ready ready = process();
        assertThatIllegalStateException().isThrownBy(() -> core.advance(ready)).withMessageContaining("called twice");
    }

    @Test
    void batch_whose_entries_are_never_applied() {
        lead();
        core.propose(Bytes.utf8("a"));
        process();
        assertThat(core.ready().committed()).isNotEmpty();
        core.propose(Bytes.utf8("b"));
        process();
        assertThatIllegalStateException()
                .isThrownBy(this::process)
                .withMessageContaining("apply Ready.committed() of every batch");
    }

    @Test
    void membership_change_that_the_core_never_gets() {
        lead();
        core.propose(
                new ConfChange.V2(ConfChange.Transition.AUTO, ConfChange.Single.parseAll("l2"), Bytes.EMPTY.buffer()));
        process();
        assertThatIllegalStateException().isThrownBy(this::process).withMessageContaining("applyConfChange");
    }

    @Test
    void compaction_of_unapplied_entries() {
        lead();
        core.propose(Bytes.utf8("a"));
        process();
        log.snapshotTaken(new Snapshot(new EntryId(core.term(), core.lastIndex()), core.configuration()));
        log.compact(core.lastIndex());
        assertThatIllegalStateException().isThrownBy(core::ready).withMessageContaining("compact only up to applied()");
    }

    @Test
    void restart_without_the_entries() {
        assertThatIllegalArgumentException().isThrownBy(() -> node(5)).withMessageContaining("the log ends at 1");
    }

    private RawNode node(long commit) {
        return new RawNode(RaftConfig.defaults(ONE), log, new HardState(1, null, commit), new Random(1), event -> {});
    }

    private void lead() {
        core.campaign();
        while (core.hasReady()) {
            process();
        }
    }

    private Ready process() {
        Ready ready = core.ready();
        log.append(ready.entries());
        core.advance(ready);
        return ready;
    }
}
