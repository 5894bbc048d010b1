package dev.ariadne.scenarios.oracle;

import static com.google.common.base.Verify.verify;

import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.storage.Image;
import dev.ariadne.raft.storage.Inspector;
import dev.ariadne.raft.storage.Recovered;
import dev.ariadne.raft.storage.WalOptions;
import dev.ariadne.scenarios.cluster.BridgedDisk;
import dev.ariadne.scenarios.cluster.BridgedView;
import dev.ariadne.scenarios.cluster.Knob;
import dev.ariadne.scenarios.cluster.ObservedCluster;
import dev.ariadne.sim.disk.SimDisk;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Computes the state (the image) that each node would recover after a worst-case power failure at this instant. It runs
 * the production recovery code on the disk and does not trust the node's own view.
 *
 * <p>An {@link Inspector} decodes only the data added since the previous call. At every crash, and periodically in
 * between, a copy of the disk loses power and is recovered in full. Both results must agree.
 *
 * <p>The image of a replaced disk is the last image computed for it. The entries that were acknowledged from that disk
 * still count towards a quorum, because no node votes in the old voter's place until that voter is removed.
 */
final class DurableImages {
    /** The number of images that are computed incrementally between two full recoveries. */
    private static final int DERIVED_PER_RECOVERED = 64;

    /** The cached image of one disk. */
    private static final class Known {
        final Inspector inspector = new Inspector();
        long version = -1;

        @Nullable
        Image image;
    }

    private final ObservedCluster cluster;

    /** Keyed by node, then by disk incarnation. */
    private final Map<Integer, Map<Long, Known>> known = new TreeMap<>();

    /**
     * The durable state that each node had before its disk was replaced by an older copy. That state is kept until the
     * node uses the copy.
     */
    private final Map<Integer, @Nullable Image> before = new TreeMap<>();

    /** The earlier durable states of nodes that rejected an older disk copy, by node and incarnation. */
    private final Map<Integer, Map<Long, Image>> refused = new TreeMap<>();

    private int derived;

    DurableImages(ObservedCluster cluster) {
        this.cluster = cluster;
    }

    /**
     * Returns the image of a node's current or former disk.
     *
     * @return null if that disk was never inspected
     * @throws IOException if recovery would reject the disk
     */
    @Nullable
    Image of(int node, long incarnation) throws IOException {
        if (incarnation != cluster.incarnation(node)) {
            Image last = refused.getOrDefault(node, new TreeMap<>()).get(incarnation);
            Known gone = disks(node).get(incarnation);
            return last != null || gone == null ? last : gone.image;
        }
        return before.containsKey(node) ? before.get(node) : present(node);
    }

    private @Nullable Image present(int node) throws IOException {
        Known present = disks(node).computeIfAbsent(cluster.incarnation(node), i -> new Known());
        SimDisk disk = cluster.disk(node);
        long version = disk.durableVersion(cluster.world().now());
        if (present.version != version) {
            present.image = present.inspector.inspect(
                    new BridgedView(disk.durableView(cluster.world().now())));
            present.version = version;
            if (++derived % DERIVED_PER_RECOVERED == 0) {
                recover(node);
            }
        }
        return present.image;
    }

    /** Called before an older copy replaces the node's disk, which invalidates the incremental image. */
    void oldDisk(int node) throws IOException {
        before.put(node, of(node, cluster.incarnation(node)));
        disks(node).remove(cluster.incarnation(node));
    }

    /** Called when the node joins the cluster with the older copy. From now on, the copy's contents count. */
    void oldDiskInUse(int node) {
        before.remove(node);
    }

    /**
     * Called when the older copy is discarded. If the node never used the copy, the state from before the copy still
     * counts as its durable state.
     */
    void oldDiskRefused(int node) {
        Image last = before.remove(node);
        if (last != null) {
            refused.computeIfAbsent(node, n -> new TreeMap<>()).put(cluster.incarnation(node), last);
        }
    }

    private Map<Long, Known> disks(int node) {
        return known.computeIfAbsent(node, n -> new TreeMap<>());
    }

    /**
     * Runs a full recovery on the node's current disk, and verifies that the incremental image matches.
     *
     * @throws IOException if recovery rejects the disk
     */
    Image recover(int node) throws IOException {
        Image recovered = Recovered.inspect(cluster.durableDisk(node));
        Image image = present(node);
        verify(
                recovered.equals(image),
                "node %s would recover %s, but the incremental image is %s",
                node,
                recovered,
                image);
        return recovered;
    }

    /**
     * Recovers a copy of the current disk, cuts its power again, and inspects the result. The next recovery can rely
     * only on the data that the first recovery made durable.
     *
     * @throws IOException if either recovery rejects the disk
     */
    Image recoverTwice(int node) throws IOException {
        long now = cluster.world().now();
        SimDisk disk = cluster.disk(node).durableAt(now);
        Recovered.recover(new BridgedDisk(disk), new WalOptions(cluster.knobs().get(Knob.SEGMENT_BYTES)))
                .wal()
                .close();
        return Recovered.inspect(new BridgedDisk(disk.durableAt(now)));
    }

    /** Returns whether the image contains the entry, either in its log or in a snapshot that covers it. */
    static boolean holds(Image image, EntryId id) {
        if (id.index() <= image.snapshot().index()
                || id.index() <= image.before().index()) {
            return true;
        }
        long position = id.index() - image.before().index() - 1;
        return position < image.entries().size()
                && image.entries().get((int) position).id().equals(id);
    }
}
