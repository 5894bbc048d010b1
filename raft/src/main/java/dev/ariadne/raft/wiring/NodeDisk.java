package dev.ariadne.raft.wiring;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.CommittedMark;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.NoteFile;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.CorruptException;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.FileErrors;
import dev.ariadne.raft.storage.Identity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's data directory. This class formats a new directory, and rejects one that is outdated or belongs to another
 * node or cluster.
 */
final class NodeDisk implements Closeable {
    /** Recovers the replica from a disk. */
    interface Recovery {
        RaftNode from(FileDisk disk) throws IOException;
    }

    /** How long to wait for a peer's response. The wait is short, because the peer may be starting at the same time. */
    private static final int ANSWER_MILLIS_MAX = 250;

    /**
     * A file counts as lost only if this many further checks miss it too, which takes 2 s. More checks would tolerate a
     * slower replacement of a link, but the node acknowledges writes to a deleted file in the meantime.
     */
    private static final int RECHECKS = 10;

    private static final Duration RECHECK_PAUSE = Duration.ofMillis(200);

    private final HostConfig config;
    private final FileDisk disk;

    /** A hash of the list of members with which the node last started, unless the cluster ID is that hash. */
    private final NoteFile acceptedList;

    private NodeDisk(HostConfig config, FileDisk disk) {
        this.config = config;
        this.disk = disk;
        acceptedList = new NoteFile(config.data().resolve(".cluster"));
    }

    static NodeDisk open(HostConfig config) throws IOException {
        return new NodeDisk(config, FileDisk.open(config.data()));
    }

    /**
     * @throws IllegalArgumentException if the directory has no log yet, and the node is neither an initial member nor
     *     configured to join
     */
    static void requirePlace(HostConfig config) throws IOException {
        String objection = config.objectionToNew();
        if (objection != null && isEmpty(config.data())) {
            throw new IllegalArgumentException(objection);
        }
    }

    private static boolean isEmpty(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return true;
        }
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .allMatch(name -> name.startsWith(".") || name.endsWith(".tmp"));
        }
    }

    /**
     * Formats the disk if it is empty. A disk with only the temporary files of an interrupted format counts as empty.
     */
    void formatIfNew(KnownPeers known, TcpTransport transport) throws IOException {
        if (!disk.list().stream().allMatch(name -> name.endsWith(".tmp"))) {
            StopMarker.requireNone(config.data());
            return;
        }
        if (!known.isEmpty()) {
            throw new IOException(disk + " belongs to a node that has lost its log: only its list of peers remains. "
                    + "If the original files still exist, move them back. Otherwise, replace the node. "
                    + config.remedies().outdatedDisk());
        }
        Identity self = new ClusterJoin(config).identity(transport);
        StopMarker.deleteAll(config.data());
        Bootstrap.format(disk, self, config.joins() ? AddressBook.EMPTY : config.firstMembers());
    }

    /** @throws IOException with a one-line message if the disk does not contain a usable replica of this node */
    RaftNode recover(Recovery recovery) throws IOException {
        try {
            RaftNode node = recovery.from(disk);
            NodeId found = node.identity().nodeId();
            if (!found.equals(config.nodeId())) {
                throw new IOException(disk + " belongs to node " + found + ", not " + config.id());
            }
            return node;
        } catch (CorruptException e) {
            throw new IOException(disk + " is damaged: " + e.getMessage(), e);
        } catch (IllegalStateException e) {
            // For example, the snapshot was written with a different session limit.
            throw new IOException(disk + " cannot be used: " + e.getMessage(), e);
        }
    }

    /**
     * Checks that the node was not started with the directory of an unrelated cluster. All members may have moved or
     * been replaced since its first start, so any one connection between the log and the configuration suffices.
     */
    void requireOurs(Identity self, AddressBook found) throws IOException {
        List<Address> known = Discovery.addresses(found);
        boolean isOurs = known.isEmpty()
                || known.contains(config.listen())
                || known.stream().anyMatch(config.cluster()::contains)
                || self.clusterId() == config.firstClusterId()
                || acceptedList.read().contains(List.of(config.firstClusterId()))
                || (config.joins() && !hasForeignContacts(self));
        if (!isOurs) {
            requireMovedHere(self, known);
        }
    }

    /** Records the list of members, so that it still identifies a restored cluster after all of those members have moved. */
    void recordList(Identity self, Consumer<String> warnings) {
        if (!config.joins() && self.clusterId() != config.firstClusterId()) {
            try {
                acceptedList.writeDurably(List.of(List.of(config.firstClusterId())));
            } catch (IOException e) {
                warnings.accept("cannot record the list of members: " + FileErrors.line(e));
            }
        }
    }

    /** Asks the members for this node's address, because the log lacks a move that was committed while the node was down. */
    private void requireMovedHere(Identity self, List<Address> known) throws IOException {
        List<Address> candidates =
                Stream.concat(known.stream(), config.others().stream()).toList();
        Roster newest = Discovery.at(candidates, config.wire())
                .of(self.clusterId())
                .newest()
                .orElse(null);
        String mismatch = disk + " belongs to node " + config.id() + " of a cluster with different addresses than "
                + config.cluster() + ": " + known + ". ";
        if (newest == null) {
            throw new IOException(mismatch + config.remedies().foreignDisk());
        }
        Contact own = newest.membership().addresses().get(self.nodeId());
        if (own == null || (own.incarnation() != 0 && own.incarnation() != self.incarnation())) {
            throw new IOException(
                    mismatch + "That cluster is running, but this directory is no longer a member's. To rejoin,"
                            + " add a node with an unused ID, and start it with an empty directory and "
                            + config.remedies().joinOption());
        } else if (!config.isAt(own.address())) {
            throw new IOException(mismatch + "That cluster is running, and expects the node at " + own.address()
                    + ". If this is the right directory, " + config.remedies().changedAddress());
        }
    }

    /** Returns the reason why the node must stop if its files have vanished, and otherwise null. The call may block. */
    @Nullable
    String findLoss(boolean isSoleMember) {
        String loss = disk.findLoss();
        for (int i = 0; i < RECHECKS && loss != null; i++) {
            Uninterruptibles.sleepUninterruptibly(RECHECK_PAUSE);
            loss = disk.findLoss();
        }
        if (loss == null) {
            return null;
        }
        return loss + " while the node was running. "
                + (config.joins()
                        ? ""
                        : "Do not restart the node without its files, because it could create an empty cluster. ")
                + "If the original still exists, move it back and restart the node. "
                + (isSoleMember
                        ? "Otherwise, restore a backup, because the cluster has no other member"
                        : "Otherwise, replace the node. " + config.remedies().lostDisk());
    }

    /** Whether a node of another cluster responds at one of the configured addresses. */
    private boolean hasForeignContacts(Identity self) {
        return Discovery.at(config.others(), config.wire()).answers().values().stream()
                .anyMatch(roster -> roster.from().clusterId() != self.clusterId());
    }

    /** @throws IOException if the log ends before an entry that this node had recorded as committed */
    void requireWhole(RaftNode node) throws IOException {
        long committed = CommittedMark.read(config.data(), node.identity());
        long last = node.status().last().index();
        if (last < committed) {
            throw new IOException(disk + " lacks the last records of its log: it ends at entry " + last + ", but entry "
                    + committed + " was already committed. " + config.remedies().outdatedDisk());
        }
    }

    /**
     * Asks the peers whether this disk belongs to the current cluster and is up to date. A responding peer must either
     * have the incarnation that this log records for it, or it must accept this node's incarnation. The disk must also
     * hold everything that this node has acknowledged to that peer.
     *
     * <p>The cluster ID is not enough, because clusters that were created with the same addresses have the same ID. A
     * node from an earlier cluster would bring votes and entries that the current cluster never saw.
     *
     * @throws IOException if all responding peers belong to another cluster, or if a peer has recorded an
     *     acknowledgement that this disk lacks
     */
    void requireLiving(RaftNode node, AddressBook found) throws IOException {
        Identity self = node.identity();
        boolean isLiving = false;
        List<String> others = new ArrayList<>();
        for (Map.Entry<NodeId, Contact> member : found.contacts().entrySet()) {
            String address = member.getValue().address();
            boolean isOther = Address.isOne(address) && !member.getKey().equals(self.nodeId());
            Roster.Memory memory = isOther ? ask(Address.parse(address), self) : null;
            if (memory == null || memory.roster().from().clusterId() != self.clusterId()) {
                continue;
            }
            Roster answer = memory.roster();
            Contact known = answer.membership().addresses().get(self.nodeId());
            // An unknown incarnation means that the member joined after the end of this log.
            boolean isKnown = member.getValue().incarnation() != 0;
            boolean isSame = answer.from().incarnation() == member.getValue().incarnation();
            if (isSame || known == null || known.incarnation() == self.incarnation()) {
                requireKept(node, member.getKey(), memory.promised());
                isLiving |= isKnown;
            } else if (isKnown) {
                others.add("node " + answer.from().nodeId() + " at " + address);
            }
        }
        if (!isLiving && !others.isEmpty()) {
            throw new IOException(disk
                    + " belongs to an earlier cluster with the same addresses: its log records a different disk for "
                    + String.join(" and ", others) + ". Move the directory away, and start node "
                    + config.id()
                    + " with an empty directory, or with its directory from the current cluster");
        }
    }

    private void requireKept(RaftNode node, NodeId other, @Nullable Promised promised) throws IOException {
        if (promised != null && !node.keeps(promised)) {
            throw new IOException("the disk of node " + config.id() + " went back in time: " + disk
                    + " ends at entry "
                    + node.status().last().index() + " of term " + node.term() + ", but node " + other
                    + " recorded that it had acknowledged entry " + promised.index() + " in term " + promised.term()
                    + ". Either an old copy was restored or the last records were lost. "
                    + config.remedies().outdatedDisk());
        }
    }

    private Roster.@Nullable Memory ask(Address address, Identity self) {
        try {
            return Roster.ask(address, config.wire(), ANSWER_MILLIS_MAX, self);
        } catch (IOException silent) {
            return null;
        }
    }

    /**
     * Returns one warning for each mismatch between the configured addresses and those in the log. The list with which
     * the cluster was created is no mistake, even if those members have left.
     */
    List<String> unexpected(Identity self, AddressBook found) {
        List<String> lines = new ArrayList<>();
        List<Address> known = Discovery.addresses(found);
        Contact own = found.get(config.nodeId());
        if (own != null && !config.isAt(own.address())) {
            lines.add("the other nodes expect node " + config.id() + " at " + own.address() + ", but it listens at "
                    + config.listen() + "; " + config.remedies().changedAddress());
        }
        config.others().stream()
                .filter(address -> !known.contains(address) && self.clusterId() != config.firstClusterId())
                .forEach(address -> lines.add(config.remedies().membersOption() + " contains " + address
                        + ", which is not a member's address according to " + config.data() + "; the members are at "
                        + known));
        return lines;
    }

    @Override
    public void close() throws IOException {
        disk.closeWithFiles();
    }
}
