package dev.ariadne.kvstore.host;

import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.CommittedMark;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.Roster;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.Promised;
import dev.ariadne.raft.node.RaftNode;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.CorruptException;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The directory of a node: formatted if it is new, and refused if it is another's. */
final class NodeDisk implements Closeable {
    /** Recovers the replica that is on a disk. */
    interface Recovery {
        RaftNode from(FileDisk disk) throws IOException;
    }

    /** To wait for one that may be about to start as well. */
    private static final int ANSWER_MILLIS_MAX = 250;

    private final KvNodeConfig config;
    private final FileDisk disk;

    private NodeDisk(KvNodeConfig config, FileDisk disk) {
        this.config = config;
        this.disk = disk;
    }

    static NodeDisk open(KvNodeConfig config) throws IOException {
        return new NodeDisk(config, FileDisk.open(config.data()));
    }

    /** @throws IllegalArgumentException if there is no log yet that says where the others are, and the configuration does not say it */
    static void requirePlace(KvNodeConfig config) throws IOException {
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

    /** Makes an empty disk that of a new node. What is left of formatting that was cut short is empty, too. */
    void formatIfNew(KnownPeers known) throws IOException {
        if (!disk.list().stream().allMatch(name -> name.endsWith(".tmp"))) {
            return;
        }
        if (!known.isEmpty()) {
            throw new IOException(
                    disk + " belongs to a node that has lost its log: only its list of peers remains");
        }
        Identity self = new ClusterJoin(config).identity();
        Bootstrap.format(disk, self, config.joins() ? AddressBook.EMPTY : config.firstMembers());
    }

    /** @throws IOException with one line that says why there is no replica of this node here */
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
            throw new IOException(disk + " cannot be used: " + e.getMessage(), e); // by a machine of other limits
        }
    }

    /** Addresses may change, and members come and go; but not all of them unnoticed. */
    void requireOurs(AddressBook found) throws IOException {
        List<Address> known = Discovery.addresses(found);
        if (!known.isEmpty() && known.stream().noneMatch(config.cluster()::contains)) {
            throw new IOException(disk + " belongs to node " + config.id() + " of a cluster with different addresses than "
                    + config.cluster() + ": " + known
                    + ". If this is the wrong directory, select another with --data. If all addresses have changed," + " create a single-node cluster from the directory with the highest last entry (see ./ariadne wal verify "
                    + config.data() + ") and let the other nodes join it: ./ariadne restore " + config.data()
                    + " --id 1 --cluster ADDRESS --data NEW_DIRECTORY");
        }
    }

    /** @throws IOException if the log lacks its last records, which it had before; says what to do */
    void requireWhole(RaftNode node) throws IOException {
        long committed = CommittedMark.read(config.data(), node.identity());
        long last = node.status().last().index();
        if (last < committed) {
            throw new IOException(disk + " lacks the last records of its log: it ends at entry " + last
                    + ", but entry " + committed + " was already committed. " + replace());
        }
    }

    /** What to do with a disk that must not take part any more. */
    private String replace() {
        return "Move the directory away, remove node " + config.id() + " from the cluster (DELETE /v1/members/" + config.id()
                + "), add it again, and start it with an empty directory and --join";
    }

    /**
     * The others have to be those that this log knows, or to know this node, and to have been promised no more than it holds. Clusters that were begun with the same addresses have the same
     * name; a node that comes back from an earlier one would confuse the present one with promises that nobody there was given.
     *
     * @throws IOException if all who answer are of another cluster, or one remembers more than the disk holds; says what to do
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
            boolean isKnown = member.getValue().incarnation() != 0; // else it joined after what this disk knows
            boolean isSame = answer.from().incarnation() == member.getValue().incarnation();
            if (isSame || known == null || known.incarnation() == self.incarnation()) {
                requireKept(node, member.getKey(), memory.promised());
                isLiving |= isKnown;
            } else if (isKnown) {
                others.add("node " + answer.from().nodeId() + " at " + address);
            }
        }
        if (!isLiving && !others.isEmpty()) {
            throw new IOException(disk + " belongs to an earlier cluster with the same addresses: its log records a different disk for " + String.join(" and ", others) + ". Move the directory away, and start node "
                    + config.id()
                    + " with an empty directory, or with its directory from the current cluster");
        }
    }

    private void requireKept(RaftNode node, NodeId other, @Nullable Promised promised) throws IOException {
        if (promised != null && !node.keeps(promised)) {
            throw new IOException("the disk of node " + config.id() + " went back in time: " + disk + " ends at entry "
                    + node.status().last().index() + " of term " + node.term() + ", but node " + other
                    + " recorded that it had acknowledged entry " + promised.index() + " in term " + promised.term()
                    + ". Either an old copy was restored or the last records were lost. " + replace());
        }
    }

    private Roster.@Nullable Memory ask(Address address, Identity self) {
        try {
            return Roster.ask(address, config.security().wire(), ANSWER_MILLIS_MAX, self);
        } catch (IOException silent) {
            return null;
        }
    }

    /** What an operator may have meant otherwise, a line each. */
    List<String> unexpected(AddressBook found) {
        List<String> lines = new ArrayList<>();
        List<Address> known = Discovery.addresses(found);
        Contact own = found.get(config.nodeId());
        if (own != null && !config.isAt(own.address())) {
            lines.add("the other nodes expect node " + config.id() + " at " + own.address() + ", but it listens at "
                    + config.listen() + "; register the new address (POST /" + config.id() + ")");
        }
        config.others().stream()
                .filter(address -> !known.contains(address))
                .forEach(address -> lines.add("--cluster contains " + address + ", which is not a member's address according to " + config.data() + "; the members are at " + known));
        return lines;
    }

    @Override
    public void close() throws IOException {
        disk.close();
    }
}
