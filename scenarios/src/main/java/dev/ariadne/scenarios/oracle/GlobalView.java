package dev.ariadne.scenarios.oracle;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The view of a run that all oracles share. Also collects their violations. */
final class GlobalView {
    /** Matches empty configuration fields, which only clutter a message. A null vote is significant and is kept. */
    private static final Pattern EMPTY = Pattern.compile(", \\w+=(?:\\[]|false)(?=[,\\]])");

    private final Counts counts;
    private final EnumMap<Situation, Long> met;
    private final List<NodeView> nodes = new ArrayList<>();
    private final CommittedLog committedLog;
    private @Nullable ObservedCluster cluster;
    private @Nullable DurableImages durable;
    private @Nullable Violation violation;

    GlobalView(Counts counts) {
        this(counts, new EnumMap<>(Situation.class), EntryId.ZERO);
    }

    private GlobalView(Counts counts, EnumMap<Situation, Long> met, EntryId beginning) {
        this.counts = counts;
        this.met = met;
        committedLog = new CommittedLog(beginning);
    }

    /** Returns the view for a replacement cluster whose log begins after the given entry. */
    GlobalView heir(EntryId beginning) {
        return new GlobalView(counts, met, beginning);
    }

    void watch(ObservedCluster watched) {
        cluster = watched;
        durable = new DurableImages(watched);
        watched.nodes().forEach(node -> nodes.add(new NodeView()));
    }

    Counts counts() {
        return counts;
    }

    /** Counts one occurrence of a situation. */
    void met(Situation situation) {
        met.merge(situation, 1L, Long::sum);
    }

    /** Counts one occurrence of a situation if {@code holds} is true. */
    void met(Situation situation, boolean holds) {
        if (holds) {
            met(situation);
        }
    }

    /** Returns how often the situation occurred. */
    long times(Situation situation) {
        return met.getOrDefault(situation, 0L);
    }

    ObservedCluster cluster() {
        return Objects.requireNonNull(cluster, "no cluster to watch");
    }

    DurableImages durable() {
        return Objects.requireNonNull(durable, "no cluster to watch");
    }

    NodeView node(int node) {
        return nodes.get(node - 1);
    }

    NodeView node(NodeId id) {
        return node((int) id.value());
    }

    long leaders() {
        return nodes.stream().filter(NodeView::leads).count();
    }

    CommittedLog committedLog() {
        return committedLog;
    }

    /**
     * Returns the state that the node would recover after a worst-case power failure now. If the disk is unrecoverable,
     * reports a violation and returns null.
     */
    @Nullable
    Image image(int node) {
        return image(node, cluster().incarnation(node));
    }

    /** Called before an older copy replaces the node's disk. */
    void oldDisk(int node) {
        try {
            durable().oldDisk(node);
        } catch (IOException e) {
            cannotRecover(node, e);
        }
    }

    /** Like {@link #image(int)}, for a given incarnation. Also returns null if that disk was never inspected. */
    @Nullable
    Image image(int node, long incarnation) {
        try {
            return durable().of(node, incarnation);
        } catch (IOException e) {
            cannotRecover(node, e);
            return null;
        }
    }

    /** Like {@link #image(int)}, but runs a full recovery, and checks that a second power failure changes nothing. */
    @Nullable
    Image recover(int node) {
        try {
            Image once = durable().recover(node);
            Image twice = durable().recoverTwice(node);
            require(
                    once.equals(twice),
                    "Recovery",
                    node,
                    "recovers %s up to %s, but after a second power failure recovers %s up to %s",
                    once.hardState(),
                    once.last(),
                    twice.hardState(),
                    twice.last());
            return once;
        } catch (IOException e) {
            cannotRecover(node, e);
            return null;
        }
    }

    private void cannotRecover(int node, IOException e) {
        report("Recovery", node, "after a power failure now, recovery would fail: " + e.getMessage());
    }

    /**
     * Returns the durable state of a member. If the member has had several incarnations, uses the one that the leader's
     * address book lists.
     */
    @Nullable
    Image image(NodeId member, int leader) {
        RaftNode raft = cluster().raft(leader);
        Contact meant = raft == null ? null : raft.addresses().get(member);
        int node = (int) member.value();
        // The incarnation is 0 until the member has registered.
        return image(
                node, meant == null || meant.incarnation() == 0 ? cluster().incarnation(node) : meant.incarnation());
    }

    /** Returns the first violation, or null if there is none. */
    @Nullable
    Violation violation() {
        return violation;
    }

    boolean isViolated() {
        return violation != null;
    }

    /** Records the violation if it is the first. Does not throw, because most oracles run inside the node's code. */
    void report(String oracle, int node, String what) {
        if (violation == null) {
            String said = EMPTY.matcher(what).replaceAll("");
            violation = new Violation(oracle, cluster().world().now(), node, said);
        }
    }

    @FormatMethod
    void require(boolean holds, String oracle, int node, @FormatString String what, Object... args) {
        if (!holds) {
            report(oracle, node, String.format(Locale.ROOT, what, args));
        }
    }
}
