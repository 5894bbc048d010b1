package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.DigestQuery.Digests;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.JointConfig;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.membership.VoteResult;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares this node's digests with those of the other members, and decides whether this node has the wrong data.
 *
 * <p>Only digests at equal indexes are compared, so a lag causes no alarm. A peer counts only if the membership has its
 * incarnation, because a node of another cluster can have the same cluster ID and address. Its digest is a vote only if
 * {@link PeerLineage} shows that it is independent. Thread-safe.
 */
final class DigestComparison {
    /** This node's digests and membership at one moment. */
    record Sample(Digests digests, Snapshot membership) {
        boolean isMember(Identity peer) {
            Contact contact = membership.addresses().get(peer.nodeId());
            return peer.clusterId() == digests.from().clusterId()
                    && contact != null
                    && contact.incarnation() == peer.incarnation();
        }
    }

    /** Performs a {@link dev.ariadne.raft.host.DigestQuery}. */
    interface Exchange {
        Digests with(Address peer, Digests own) throws IOException;
    }

    /**
     * The result of the latest comparison with a member, at the highest common index.
     *
     * @param applied the highest index that both nodes had applied at that time
     */
    private record Result(long index, boolean differs, long applied) {}

    private final Exchange exchange;
    private final Consumer<String> warnings;
    private final Map<Identity, Result> results = new LinkedHashMap<>();
    private final Map<Identity, PeerLineage> lineages = new LinkedHashMap<>();
    private volatile List<NodeId> differing = List.of();
    private volatile DigestCheck check = DigestCheck.PENDING;

    /** The applied index when this node caught up. An agreement counts only if both nodes had reached it. */
    private long caughtUpIndex = Long.MAX_VALUE;

    /** The member to query first, so that an unreachable member does not delay the {@link #check}. */
    private @Nullable NodeId responsive;

    DigestComparison(Exchange exchange, Consumer<String> warnings) {
        this.exchange = exchange;
        this.warnings = warnings;
    }

    /** Returns the members whose data differed from this node's at the latest comparison. */
    List<NodeId> differing() {
        return differing;
    }

    DigestCheck check() {
        return check;
    }

    /** Begins the {@link #check}. Before the node has caught up, its state may be too small to show a difference. */
    synchronized void caughtUp(long index, @Nullable NodeId responsive) {
        caughtUpIndex = index;
        this.responsive = responsive;
    }

    /** Handles the query of a peer. This node then reports a difference even if the peer stops immediately. */
    synchronized Digests respond(Sample own, Digests other) {
        compare(own, other);
        Digests digests = own.digests();
        return new Digests(
                digests.from(),
                digests.byIndex(),
                digests.origin(),
                lineageOf(other.from()).agreed());
    }

    /**
     * Queries the members that have not confirmed the latest digest. The call blocks.
     *
     * @return the reason why this node must stop, or null
     */
    @Nullable
    String compareWithAll(Sample own) {
        List<Digests> different = new ArrayList<>();
        List<Digests> others = new ArrayList<>();
        Map<NodeId, Boolean> unreachable = new TreeMap<>();
        for (Map.Entry<NodeId, Address> member : unconfirmed(own)) {
            try {
                Digests other = exchange.with(member.getValue(), own.digests());
                (compare(own, other) ? different : others).add(other);
            } catch (IOException e) {
                // The member is unreachable, has no digests or runs an older version. The next call queries it again.
                if (isUnreachable(e.getCause())) {
                    unreachable.put(member.getKey(), false);
                }
            }
        }
        finishCheck(own, others, own.membership().configuration().quorum().vote(unreachable) != VoteResult.LOST);
        return findMajority(own, different);
    }

    /** Distinguishes an unreachable member from a member that closes the connection because it has no digests. */
    private static boolean isUnreachable(@Nullable Throwable cause) {
        return cause instanceof SocketTimeoutException
                || cause instanceof ConnectException
                || cause instanceof NoRouteToHostException
                || cause instanceof UnknownHostException;
    }

    /**
     * Decides the check if no member has confirmed this node's data.
     *
     * @param others the responses that showed no difference
     * @param hasQuorum false if the unreachable members leave no quorum, so that their silence shows nothing
     */
    private synchronized void finishCheck(Sample own, List<Digests> others, boolean hasQuorum) {
        // A member that is ahead has not confirmed the data only because it had no index in common with this node.
        boolean mustRetry =
                others.stream().anyMatch(other -> own.isMember(other.from()) && other.applied() >= caughtUpIndex);
        if (check == DigestCheck.PASSED || mustRetry || own.digests().applied() < caughtUpIndex) {
            return;
        }
        if (!differing.isEmpty()) {
            check = DigestCheck.FAILED;
        } else if (hasQuorum) {
            check = DigestCheck.PASSED;
        }
    }

    private synchronized List<Map.Entry<NodeId, Address>> unconfirmed(Sample own) {
        publish(own);
        Identity self = own.digests().from();
        long applied = own.membership().index();
        Result confirmed = new Result(applied, false, applied);
        List<Map.Entry<NodeId, Address>> addresses = new ArrayList<>();
        own.membership().addresses().contacts().forEach((id, contact) -> {
            boolean isPeer =
                    !id.equals(self.nodeId()) && contact.incarnation() != 0 && Address.isOne(contact.address());
            if (isPeer && !confirmed.equals(results.get(new Identity(self.clusterId(), id, contact.incarnation())))) {
                addresses.add(
                        id.equals(responsive) ? 0 : addresses.size(), Map.entry(id, Address.parse(contact.address())));
            }
        });
        return addresses;
    }

    /** Returns whether the peer is a member with other data, and reports a new difference. */
    synchronized boolean compare(Sample own, Digests other) {
        NavigableMap<Long, Long> common = new TreeMap<>(own.digests().byIndex());
        common.keySet().retainAll(other.byIndex().keySet());
        if (common.isEmpty() || !own.isMember(other.from())) {
            return false;
        }
        lineages.put(other.from(), lineageOf(other.from()).after(own.digests(), other));
        long index = common.lastKey();
        boolean differs = !Objects.equals(common.get(index), other.byIndex().get(index));
        Result previous = results.get(other.from());
        boolean differed = previous != null && previous.differs();
        if (differs && !differed) {
            warnings.accept("the data of node " + other.from().nodeId() + " differs from this node's at entry " + index
                    + "; compare their settings and versions, and replace the node that has the wrong data");
        }
        // Equal digests at an earlier index do not refute a difference.
        if (previous == null || differs || index >= previous.index()) {
            results.put(
                    other.from(),
                    new Result(index, differs, Math.min(own.digests().applied(), other.applied())));
            publish(own);
        }
        return differs;
    }

    private PeerLineage lineageOf(Identity peer) {
        return lineages.getOrDefault(peer, PeerLineage.UNKNOWN);
    }

    /** Forgets the former members, updates the list of differing members, and passes the check if a member agrees. */
    private void publish(Sample own) {
        results.keySet().removeIf(peer -> !own.isMember(peer));
        lineages.keySet().retainAll(results.keySet());
        if (results.values().stream().anyMatch(result -> !result.differs() && result.applied() >= caughtUpIndex)) {
            check = DigestCheck.PASSED;
        }
        differing = results.entrySet().stream()
                .filter(result -> result.getValue().differs())
                .map(result -> result.getKey().nodeId())
                .sorted()
                .toList();
    }

    /**
     * Describes a majority of the voters that has independently computed another digest, or returns null. A single node
     * never suffices.
     */
    private synchronized @Nullable String findMajority(Sample own, List<Digests> others) {
        JointConfig quorum = own.membership().configuration().quorum();
        for (Map.Entry<Long, Long> at : own.digests().byIndex().entrySet()) {
            Map<Long, List<Identity>> peersByDigest = new TreeMap<>();
            for (Digests other : others) {
                Long digest = other.byIndex().get(at.getKey());
                if (digest != null && !digest.equals(at.getValue())) {
                    peersByDigest
                            .computeIfAbsent(digest, none -> new ArrayList<>())
                            .add(other.from());
                }
            }
            for (List<Identity> peers : peersByDigest.values()) {
                Map<NodeId, Boolean> votes = independentVotes(peers);
                if (votes.size() > 1 && quorum.vote(votes) == VoteResult.WON) {
                    return "the data of node " + own.digests().from().nodeId()
                            + " differs from the majority: the nodes " + votes.keySet()
                            + " agree on another digest at entry " + at.getKey();
                }
            }
        }
        return null;
    }

    private Map<NodeId, Boolean> independentVotes(List<Identity> peers) {
        List<PeerLineage> group = peers.stream().map(this::lineageOf).toList();
        Map<NodeId, Boolean> votes = new TreeMap<>();
        for (Identity peer : peers) {
            if (lineages.containsKey(peer) && lineageOf(peer).isIndependentIn(group)) {
                votes.put(peer.nodeId(), true);
            }
        }
        return votes;
    }
}
