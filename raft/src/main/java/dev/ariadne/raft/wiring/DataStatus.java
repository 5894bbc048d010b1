package dev.ariadne.raft.wiring;

import dev.ariadne.raft.membership.NodeId;
import java.util.List;

/**
 * Describes a node's data for the status and the metrics.
 *
 * @param format the format of the log and the snapshots
 * @param formatHeld whether this node keeps the format from rising
 * @param differing the members whose data differs from this node's
 * @param digestCheck whether the comparison of digests permits this node to report ready
 */
public record DataStatus(int format, boolean formatHeld, List<NodeId> differing, DigestCheck digestCheck) {}
