package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.DigestQuery.Digests;
import java.util.List;
import java.util.Map;

/**
 * Records where a peer's state comes from, so that a copy of a wrong state does not count as a second vote.
 *
 * <p>A peer is independent evidence of a difference only if it has applied, by itself, every entry since the last index
 * at which the states were known to be equal. Any later snapshot may be a copy of another node's wrong state. That
 * includes a snapshot from the peer's own disk, because the disk does not record where a state came from.
 *
 * <p>This knowledge is kept in memory, but on both nodes, so it survives the restart of either. If it is lost, the
 * peer has no vote, and the difference stops no node.
 *
 * @param origin an index after which the peer has applied every entry itself
 * @param applied the highest index that the peer is known to have applied
 * @param agreed the highest index at which both nodes are known to have had the same digest
 */
record PeerLineage(long origin, long applied, long agreed) {
    static final PeerLineage UNKNOWN = new PeerLineage(0, 0, 0);

    /** Returns this lineage with the evidence of another exchange of digests. */
    PeerLineage after(Digests own, Digests other) {
        long equal = own.byIndex().entrySet().stream()
                .filter(other.byIndex().entrySet()::contains)
                .mapToLong(Map.Entry::getKey)
                .max()
                .orElse(0);
        // A leader sends only snapshots of entries that the peer lacks, so an earlier snapshot is the peer's own.
        boolean isContinued = other.origin() <= applied;
        return new PeerLineage(
                isContinued ? origin : other.origin(),
                Math.max(applied, other.applied()),
                Math.max(agreed, Math.max(other.agreed(), equal)));
    }

    /**
     * Returns whether this peer has computed its digest independently.
     *
     * @param group all peers with that digest. Each of them that is independent shows that the difference began after
     *     its {@link #agreed} index.
     */
    boolean isIndependentIn(List<PeerLineage> group) {
        return group.stream().anyMatch(peer -> peer.origin <= peer.agreed && origin <= peer.agreed);
    }
}
