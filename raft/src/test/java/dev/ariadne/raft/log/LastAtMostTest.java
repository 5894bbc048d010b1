package dev.ariadne.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests the rejection hint (§5.3) against its specification, for all short logs. The specification has two parts: no
 * possible leader log matches the local log above the hint, and at least one matches it at the hint.
 */
class LastAtMostTest {
    private static final int LENGTH_MAX = 4;
    private static final int TERM_MAX = 3;

    @Test
    void nothing_above_the_hint_can_match_and_the_hint_itself_may() {
        for (long[] ours : Logs.all(LENGTH_MAX, TERM_MAX)) {
            RaftLog log = Logs.over(Logs.durable(ours), 0);
            for (int index = 1; index <= ours.length; index++) {
                for (long term = 1; term <= TERM_MAX; term++) {
                    assertThat(log.lastAtMost(index, term))
                            .as("%s at %s for term %s", log.entries(1, Long.MAX_VALUE), index, term)
                            .isEqualTo(highestAgreement(ours, index, term));
                }
            }
        }
    }

    @Test
    void compacted_log_returns_the_position_before_its_first_entry() {
        MemoryLog disk = Logs.durable(1, 2, 2, 4, 4);
        disk.snapshotTaken(Logs.snapshot(2, 3));
        disk.compact(3);
        RaftLog log = Logs.over(disk, 3);
        assertThat(log.lastAtMost(5, 3)).isEqualTo(new EntryId(2, 3));
        assertThat(log.lastAtMost(5, 1)).isEqualTo(new EntryId(0, 3));
        assertThat(log.lastAtMost(2, 1)).isEqualTo(new EntryId(0, 2));
    }

    /**
     * Returns the highest entry up to {@code index} that the local log shares with any log that has {@code term} at
     * {@code index}. There is one exception. If the local entry at {@code index} has an older term, it cannot match,
     * but it is still returned as the hint, because the leader continues below {@code index} anyway.
     */
    private static EntryId highestAgreement(long[] ours, int index, long term) {
        int highest = ours[index - 1] < term ? index : 0;
        for (long[] theirs : Logs.all(LENGTH_MAX, TERM_MAX)) {
            if (theirs.length >= index && theirs[index - 1] == term) {
                for (int i = index; i > highest; i--) {
                    if (theirs[i - 1] == ours[i - 1]) {
                        highest = i;
                    }
                }
            }
        }
        return highest == 0 ? EntryId.ZERO : new EntryId(ours[highest - 1], highest);
    }
}
