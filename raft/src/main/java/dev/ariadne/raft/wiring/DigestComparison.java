package dev.ariadne.raft.wiring;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.DigestQuery.Digests;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.membership.VoteResult;
import dev.ariadne.raft.storage.Identity;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares this node's digests with those of the other members, and decides whether this node has the wrong data.
 *
 * <p>Only digests at equal indexes are compared, so a lag causes no alarm. A peer counts only if the membership has its
 * incarnation, because a node of another cluster can have the same cluster ID and address. Its digest is a vote only if
 * {@link PeerLineage} shows that it is independent. A majority without enough of those votes does not stop this node,
 * but keeps it from reporting ready. Thread-safe.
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
        Optional<Digests> with(Address peer, Digests own) throws IOException;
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

    /** The member to query first. Its agreement passes the {@link #check} at once, so that an unreachable member causes no delay. */
    private @Nullable NodeId responsive;

    /** The latest majority of the voters that agreed on another digest, whether or not they computed it independently. */
    private List<Identity> opponents = List.of();

    private volatile boolean isOutvoted;

    DigestComparison(Exchange exchange, Consumer<String> warnings) {
        this.exchange = exchange;
        this.warnings = warnings;
    }

    /** Returns the members whose data differed from this node's at the latest comparison. */
    List<NodeId> differing() {
        return differing;
    }

    DigestCheck check() {
        return isOutvoted ? DigestCheck.OUTVOTED : check;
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
        Map<NodeId, Boolean> silent = new TreeMap<>();
        for (Map.Entry<NodeId, Address> member : unconfirmed(own)) {
            try {
                exchange.with(member.getValue(), own.digests())
                        .ifPresent(other -> (compare(own, other) ? different : others).add(other));
            } catch (IOException noResponse) {
                silent.put(member.getKey(), false); // the next call queries the member again
            }
        }
        String reason = findMajority(own, different);
        finishCheck(own, others, own.membership().configuration().quorum().vote(silent) != VoteResult.LOST);
        return reason;
    }

    /**
     * Decides the check after all members have been queried.
     *
     * @param others the responses that showed no difference
     * @param hasQuorum false if the members that have responded are not a quorum
     */
    private synchronized void finishCheck(Sample own, List<Digests> others, boolean hasQuorum) {
        // A member that is ahead has not confirmed the data only because it had no index in common with this node.
        boolean mustRetry =
                others.stream().anyMatch(other -> own.isMember(other.from()) && other.applied() >= caughtUpIndex);
        if (results.values().stream().anyMatch(this::confirms)) {
            check = DigestCheck.PASSED;
        }
        if (check == DigestCheck.PASSED || mustRetry || own.digests().applied() < caughtUpIndex) {
            return;
        }
        if (!differing.isEmpty()) {
            check = DigestCheck.FAILED;
        } else if (hasQuorum) {
            check = DigestCheck.PASSED;
        }
    }

    private static boolean differs(@Nullable Result result) {
        return result != null && result.differs();
    }

    private boolean confirms(Result result) {
        return !result.differs() && result.applied() >= caughtUpIndex;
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
        if (differs && !differs(previous)) {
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

    /** Forgets the former members, and updates the results that other threads read. */
    private void publish(Sample own) {
        results.keySet().removeIf(peer -> !own.isMember(peer));
        lineages.keySet().retainAll(results.keySet());
        opponents =
                opponents.stream().filter(peer -> differs(results.get(peer))).toList();
        isOutvoted = isMajority(own, opponents);
        if (results.entrySet().stream()
                .anyMatch(result -> result.getKey().nodeId().equals(responsive) && confirms(result.getValue()))) {
            check = DigestCheck.PASSED;
        }
        differing = results.entrySet().stream()
                .filter(result -> result.getValue().differs())
                .map(result -> result.getKey().nodeId())
                .sorted()
                .toList();
    }

    /**
     * Describes a majority of the voters that has independently computed another digest, or returns null. This
     * method also records the {@link #opponents}.
     */
    private synchronized @Nullable String findMajority(Sample own, List<Digests> others) {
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
                if (isMajority(own, peers)) {
                    opponents = peers;
                    publish(own);
                }
                List<Identity> independent = independentAmong(peers);
                if (isMajority(own, independent)) {
                    return "the data of node " + own.digests().from().nodeId()
                            + " differs from the majority: the nodes "
                            + votesOf(independent).keySet()
                            + " agree on another digest at entry " + at.getKey();
                }
            }
        }
        return null;
    }

    private List<Identity> independentAmong(List<Identity> peers) {
        List<PeerLineage> group = peers.stream().map(this::lineageOf).toList();
        return peers.stream()
                .filter(peer -> lineages.containsKey(peer) && lineageOf(peer).isIndependentIn(group))
                .toList();
    }

    /** Returns whether the peers include a majority of the voters. A single node never suffices. */
    private static boolean isMajority(Sample own, List<Identity> peers) {
        Map<NodeId, Boolean> votes = votesOf(peers);
        return votes.size() > 1 && own.membership().configuration().quorum().vote(votes) == VoteResult.WON;
    }

    private static Map<NodeId, Boolean> votesOf(List<Identity> peers) {
        Map<NodeId, Boolean> votes = new TreeMap<>();
        peers.forEach(peer -> votes.put(peer.nodeId(), true));
        return votes;
    }
}
