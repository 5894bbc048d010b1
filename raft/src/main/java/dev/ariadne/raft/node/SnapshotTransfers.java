package dev.ariadne.raft.node;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the leader's outgoing snapshot transfers. Each has one chunk in flight, which is resent until it is
 * acknowledged.
 */
final class SnapshotTransfers {
    /** The number of times that a chunk is resent without a response before the transfer is abandoned. */
    private static final int REPEATS_MAX = 5;

    /**
     * The transfer to one follower.
     *
     * @param term the leader's term when the transfer started
     * @param offset the offset of the chunk in flight
     * @param silentTicks the ticks since that chunk was read
     * @param repeats the number of times that chunk was resent
     */
    record Transfer(long term, Snapshot snapshot, long offset, int silentTicks, int repeats) {}

    private final int patienceTicks;
    private final Map<NodeId, Transfer> transfers = new TreeMap<>();

    /** The highest offset at which a transfer to each follower was abandoned or restarted, since its last complete transfer. */
    private final Map<NodeId, Long> failedOffsets = new TreeMap<>();

    SnapshotTransfers(int patienceTicks) {
        this.patienceTicks = patienceTicks;
    }

    void start(long term, NodeId to, Snapshot snapshot) {
        transfers.put(to, new Transfer(term, snapshot, 0, 0, 0));
    }

    /** Returns the transfer of this snapshot to the follower, or null. */
    @Nullable
    Transfer find(NodeId to, EntryId last) {
        Transfer transfer = transfers.get(to);
        return transfer != null && transfer.snapshot().last().equals(last) ? transfer : null;
    }

    void moveTo(NodeId to, long offset) {
        Transfer current = transfers.get(to);
        if (current != null && offset < current.offset()) {
            failedOffsets.merge(to, current.offset(), Math::max);
        }
        transfers.computeIfPresent(
                to, (id, transfer) -> new Transfer(transfer.term(), transfer.snapshot(), offset, 0, 0));
    }

    /** Resends the chunk in flight on the next tick, because it may have been lost. */
    void hurry(NodeId to) {
        transfers.computeIfPresent(
                to, (id, t) -> new Transfer(t.term(), t.snapshot(), t.offset(), patienceTicks - 1, t.repeats()));
    }

    void stop(NodeId to) {
        transfers.remove(to);
        failedOffsets.remove(to);
    }

    void abandon(NodeId to) {
        failedOffsets.merge(to, get(to).offset(), Math::max);
        transfers.remove(to);
    }

    /** Whether any transfer is further than the failed attempts before it. A follower without disk space fails at the same offset repeatedly. */
    boolean isProgressing() {
        return transfers.entrySet().stream()
                .anyMatch(each -> each.getValue().offset() > failedOffsets.getOrDefault(each.getKey(), -1L));
    }

    /**
     * Drops the transfers from other terms. This node may no longer be the leader, so it must not send their chunks.
     *
     * @param term the term in which this node leads, or zero
     * @return the number of dropped transfers
     */
    int keepOnly(long term) {
        if (term == 0) {
            failedOffsets.clear();
        }
        int before = transfers.size();
        transfers.values().removeIf(transfer -> transfer.term() != term);
        return before - transfers.size();
    }

    /** Returns the last entries of the snapshots that are being sent. */
    Set<EntryId> snapshots() {
        Set<EntryId> snapshots = new TreeSet<>();
        transfers.values().forEach(transfer -> snapshots.add(transfer.snapshot().last()));
        return snapshots;
    }

    /** Restarts the timeouts of the followers that are still receiving their chunks. */
    void waitFor(Predicate<NodeId> isReceiving) {
        transfers.replaceAll(
                (to, t) -> isReceiving.test(to) ? new Transfer(t.term(), t.snapshot(), t.offset(), 0, 0) : t);
    }

    /** Advances by one tick, and returns the followers whose chunk must be resent. */
    List<NodeId> tick() {
        List<NodeId> due = new ArrayList<>();
        transfers.replaceAll((to, t) -> {
            if (t.silentTicks() + 1 < patienceTicks) {
                return new Transfer(t.term(), t.snapshot(), t.offset(), t.silentTicks() + 1, t.repeats());
            }
            due.add(to);
            return new Transfer(t.term(), t.snapshot(), t.offset(), 0, t.repeats() + 1);
        });
        return due;
    }

    Transfer get(NodeId to) {
        Transfer transfer = transfers.get(to);
        if (transfer == null) {
            throw new AssertionError("no transfer to " + to);
        }
        return transfer;
    }

    /** Whether the transfer has exceeded the retry limit. */
    static boolean isHopeless(Transfer transfer) {
        return transfer.repeats() > REPEATS_MAX;
    }
}
