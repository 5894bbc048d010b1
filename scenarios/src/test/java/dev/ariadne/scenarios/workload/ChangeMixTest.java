package dev.ariadne.scenarios.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.Changer;
import dev.ariadne.raft.membership.ConfChange;
import dev.ariadne.raft.membership.ConfChange.V2;
import dev.ariadne.raft.membership.ConfChangeException;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.scenarios.workload.PlannedChange.Verb;
import dev.ariadne.sim.nemesis.Plan.TimedOperation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeMixTest {
    private static final long SECOND = 1_000_000_000L;

    /** The generated changes can be applied in order, and refer only to existing nodes. */
    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "2, 2", "3, 3", "7, 4"})
    void generated_changes_are_valid_in_sequence(int size, int spares) throws ConfChangeException {
        for (long seed = 1; seed <= 100; seed++) {
            Configuration configuration =
                    Configuration.of(LongStream.rangeClosed(1, size).toArray());
            for (PlannedChange planned : drawn(seed, size, spares)) {
                if (planned instanceof PlannedChange.Change change) {
                    configuration = after(configuration, change);
                    assertThat(configuration.members())
                            .allSatisfy(node -> assertThat(node.value()).isBetween(1L, (long) size + spares));
                } else if (planned instanceof PlannedChange.Action action) {
                    assertThat(action.verb()).isIn(Verb.TRANSFER, Verb.REPLACE, Verb.FORGET, Verb.RUSH);
                    assertThat(configuration.voters())
                            .contains(NodeId.of(action.number()))
                            .hasSizeGreaterThanOrEqualTo(action.verb() == Verb.REPLACE ? 3 : 1);
                } else {
                    throw new AssertionError(planned);
                }
            }
            assertThat(configuration.isJoint()).isFalse();
        }
    }

    private static Configuration after(Configuration before, PlannedChange.Change planned) throws ConfChangeException {
        ConfChange change = new V2(planned.transition(), planned.changes(), Bytes.EMPTY.buffer());
        Configuration after = Changer.apply(before, change).configuration();
        return after.autoLeave() ? Changer.apply(after, V2.LEAVE_JOINT).configuration() : after;
    }

    @Test
    void all_kinds_of_actions_are_generated_in_time_order() {
        List<TimedOperation> operations = ChangeMix.draw(1, 3, 3, 100 * SECOND, SECOND / 2);
        assertThat(operations).isSortedAccordingTo((a, b) -> Long.compare(a.at(), b.at()));
        assertThat(operations).extracting(TimedOperation::at).allMatch(at -> at >= 0 && at < 100 * SECOND);
        for (String words : List.of(
                "transfer ",
                "forget ",
                "replace ",
                "rush ",
                "change auto ",
                "change joint_implicit ",
                "change joint_explicit ")) {
            assertThat(operations).as(words).anyMatch(o -> o.operation().startsWith("operator " + words));
        }
    }

    private static List<PlannedChange> drawn(long seed, int size, int spares) {
        return ChangeMix.draw(seed, size, spares, 20 * SECOND, SECOND / 2).stream()
                .map(timed -> PlannedChange.parse(timed.operation()))
                .toList();
    }
}
