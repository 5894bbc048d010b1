/**
 * A complete Raft node that combines the core, a disk and a state machine, without threads or sockets.
 *
 * <p>{@link dev.ariadne.raft.node.RaftNode} runs on the host's event loop. The host passes it messages, proposals and
 * the time, and calls {@code flush} after each batch. A separate actor, the storage worker, owns the disk. The two
 * exchange only immutable jobs, results and a gauge that reveals a hung disk call, so a sync never delays a message.
 * The ordinary messages of a {@link dev.ariadne.raft.core.Ready} are sent immediately. Its promises (votes, vote
 * requests and acknowledgements) are passed to the worker together with the write, and are sent when the worker reports
 * that the write is durable. Writes that queue up while the disk is busy become one append with one sync. The state
 * machine runs on the loop, and applies only entries that are durable on this node.
 *
 * <p>Every start is a recovery. The node restores its snapshot, and then applies log entries as it learns that they are
 * committed. A disk that was never formatted is rejected.
 *
 * <p>Unlike in §7, snapshot files are transferred outside the core, one chunk at a time. Each response requests the
 * next chunk, and a chunk without a response is resent. The receiver writes a temporary file and verifies it. Only then
 * does the receiver notify the core, which acts as if the snapshot had arrived in one message. An interrupted or
 * corrupt transfer restarts from the first byte. A local snapshot is taken from an immutable view of the state and
 * written in slices, with log writes in between.
 *
 * <p>A link may need longer for one message than any timeout. The leader therefore repeats a large message only after
 * the follower has responded to a later heartbeat, and keeps the snapshot and the log that a follower is catching up
 * from. The host should call {@code receiving} while a long message arrives, because heartbeats wait behind it.
 *
 * <p>The members and their addresses are stored in the log, from the first entry on, and in snapshots. A node therefore
 * needs no configuration except its own identity. A membership change takes effect when it is applied.
 * {@code mayReceive} and {@code maySend} filter messages by incarnation, because a node that has a member's ID but a
 * different disk does not have that member's votes and entries.
 *
 * <p>With etcd-raft, the application implements all of this. It must report lost snapshots itself and store the
 * addresses of members elsewhere. The initial configuration is in the log only if the application put it there.
 *
 * <p><b>Membership.</b> {@code RaftNode.propose} takes a list of changes and the contacts of new members. A contact has an address and an
 * incarnation, which is a random number that identifies the member's disk. As in etcd, a change takes effect when it is applied, and not
 * when it is appended. The leader accepts a new change only after it has applied the previous one, and replaces an invalid change with an
 * empty entry.
 *
 * <p>Format a joining node with an empty address book, because the leader sends it the whole state. A node that lost its disk must rejoin
 * as a new member: remove its ID, add the ID again as a learner with the new incarnation, and promote it. The new node does not campaign
 * while the membership lists the old incarnation.
 *
 * <p>Enable PreVote if the membership will change. Without it, a removed node can raise the term faster than the remaining nodes can elect
 * a leader. Keep a removed node running until the next change has been applied, because a leader that removes itself may be the only node
 * that knows that the removal is committed.
 *
 * <p><b>Reads.</b> After {@code RaftNode.read}, the node calls {@code StateMachine.readable} once a quorum has confirmed the leader and all
 * entries committed by then are applied. The request can be lost, so wait with a timeout.
 *
 * <p>A lease lets the leader serve reads without contacting a quorum, and is safe only if clock drift is bounded. Let {@code E} be {@code
 * electionTicks} and {@code d} be {@code leaseDriftTicks}. If clocks can run slow by a fraction {@code s} and fast by a fraction {@code f},
 * choose {@code d} so that {@code (E - 1 - d) / (1 - s) <= (E - 1) / (1 + f)}. {@code LeaseTest} demonstrates stale reads without this
 * margin.
 */
@NullMarked
package dev.ariadne.raft.node;

import org.jspecify.annotations.NullMarked;
