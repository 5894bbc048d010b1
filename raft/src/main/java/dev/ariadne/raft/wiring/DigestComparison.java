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
 * incarnation, because a node of another cluster can have the same cluster ID and address. Thread-safe.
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

    /** The result of the latest comparison with a member, at the highest common index. */
    private record Result(long index, boolean differs) {}

    private final Exchange exchange;
    private final Consumer<String> warnings;
    private final Map<Identity, Result> results = new LinkedHashMap<>();
    private volatile List<NodeId> differing = List.of();

    DigestComparison(Exchange exchange, Consumer<String> warnings) {
        this.exchange = exchange;
        this.warnings = warnings;
    }

    /** Returns the members whose data differed from this node's at the latest comparison. */
    List<NodeId> differing() {
        return differing;
    }

    /**
     * Queries the members that have not confirmed the latest digest. The call blocks.
     *
     * @return the reason why this node must stop, or null
     */
    @Nullable
    String compareWithAll(Sample own) {
        List<Digests> others = new ArrayList<>();
        for (Address member : unconfirmed(own)) {
            try {
                Digests other = exchange.with(member, own.digests());
                if (compare(own, other)) {
                    others.add(other);
                }
            } catch (IOException noResponse) {
                // The member is unreachable or runs an older version. The next call queries it again.
            }
        }
        return findMajority(own, others);
    }

    private synchronized List<Address> unconfirmed(Sample own) {
        publish(own);
        Identity self = own.digests().from();
        Result confirmed = new Result(own.membership().index(), false);
        List<Address> addresses = new ArrayList<>();
        own.membership().addresses().contacts().forEach((id, contact) -> {
            boolean isPeer =
                    !id.equals(self.nodeId()) && contact.incarnation() != 0 && Address.isOne(contact.address());
            if (isPeer && !confirmed.equals(results.get(new Identity(self.clusterId(), id, contact.incarnation())))) {
                addresses.add(Address.parse(contact.address()));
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
            results.put(other.from(), new Result(index, differs));
            publish(own);
        }
        return differs;
    }

    /** Forgets the former members, and updates the list of differing members. */
    private void publish(Sample own) {
        results.keySet().removeIf(peer -> !own.isMember(peer));
        differing = results.entrySet().stream()
                .filter(result -> result.getValue().differs())
                .map(result -> result.getKey().nodeId())
                .sorted()
                .toList();
    }

    /** Describes a majority of the voters that agrees on another digest, or returns null. A single node never suffices. */
    private static @Nullable String findMajority(Sample own, List<Digests> others) {
        JointConfig quorum = own.membership().configuration().quorum();
        for (Map.Entry<Long, Long> at : own.digests().byIndex().entrySet()) {
            Map<Long, Map<NodeId, Boolean>> votesByDigest = new TreeMap<>();
            for (Digests other : others) {
                Long digest = other.byIndex().get(at.getKey());
                if (digest != null && !digest.equals(at.getValue())) {
                    votesByDigest
                            .computeIfAbsent(digest, none -> new TreeMap<>())
                            .put(other.from().nodeId(), true);
                }
            }
            for (Map<NodeId, Boolean> votes : votesByDigest.values()) {
                if (votes.size() > 1 && quorum.vote(votes) == VoteResult.WON) {
                    return "the data of node " + own.digests().from().nodeId()
                            + " differs from the majority: the nodes " + votes.keySet()
                            + " agree on another digest at entry " + at.getKey();
                }
            }
        }
        return null;
    }
}
