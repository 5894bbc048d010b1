package dev.ariadne.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.raft.codec.MessageCodec;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.core.Proposal;
import dev.ariadne.raft.core.ProposeResult.Reason;
import dev.ariadne.raft.core.ProposeResult.Refused;
import dev.ariadne.raft.core.RaftConfig.Limits;
import dev.ariadne.raft.core.ReadOption;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.ConfChange.Transition;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.NodeCluster.Replica;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that no proposal makes a node send an oversized message, even if the configuration sets no limits. */
class SizeLimitsTest {
    private static final Refused TOO_LARGE = new Refused(Reason.TOO_LARGE, null);
    private static final RaftNodeConfig UNLIMITED = new RaftNodeConfig(
            NodeCluster.TICK,
            10,
            1,
            false,
            false,
            ReadOption.SAFE,
            0,
            true,
            Limits.NONE,
            10,
            Long.MAX_VALUE,
            2,
            Integer.MAX_VALUE,
            NodeCluster.CONFIG.wal());

    private final NodeCluster cluster = new NodeCluster(2, UNLIMITED);
    private final Replica leader = cluster.replica(1);
    private final Replica follower = cluster.replica(2);

    SizeLimitsTest() throws IOException {
        cluster.elect(1);
    }

    @Test
    void oversized_proposal_is_neither_appended_nor_forwarded() {
        Bytes data = Bytes.wrap(new byte[RaftNode.PROPOSAL_BYTES_MAX + 1]);
        assertThat(leader.node.propose(leader.now, data)).isEqualTo(TOO_LARGE);
        assertThat(follower.node.propose(follower.now, data)).isEqualTo(TOO_LARGE);
        leader.receive(new Message.Propose(follower.id, leader.id, List.of(Proposal.of(data))));
        assertThat(leader.jobs).isEmpty();
    }

    @Test
    void oversized_membership_change_is_rejected() {
        AddressBook contacts = AddressBook.of(NodeId.of(3), new Contact("x".repeat(8 << 20), 0));
        assertThat(leader.change(Transition.AUTO, "l3", contacts)).isEqualTo(TOO_LARGE);
    }

    @Test
    void largest_proposal_is_sent_in_a_frame_of_its_own() {
        for (int bytes : List.of(100, RaftNode.PROPOSAL_BYTES_MAX, 100)) {
            leader.node.propose(leader.now, Bytes.wrap(new byte[bytes]));
        }
        leader.node.flush();
        assertThat(cluster.take().stream().map(message -> MessageCodec.encode(1, message).length))
                .hasSize(3)
                .allMatch(length -> length <= MessageCodec.FRAME_BYTES_MAX);
    }
}
