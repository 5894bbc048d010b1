package dev.ariadne.kvstore.host;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ariadne.raft.core.HardState;
import dev.ariadne.raft.core.Message;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.FreePorts;
import dev.ariadne.raft.host.KnownPeers;
import dev.ariadne.raft.host.Receiver;
import dev.ariadne.raft.host.TcpTransport;
import dev.ariadne.raft.host.Wire;
import dev.ariadne.raft.log.EntryId;
import dev.ariadne.raft.log.Snapshot;
import dev.ariadne.raft.membership.AddressBook;
import dev.ariadne.raft.membership.Configuration;
import dev.ariadne.raft.membership.Contact;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.raft.node.RaftNodeConfig;
import dev.ariadne.raft.storage.Bootstrap;
import dev.ariadne.raft.storage.FileDisk;
import dev.ariadne.raft.storage.Identity;
import dev.ariadne.raft.wiring.HostConfig;
import dev.ariadne.sim.junit.OnMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two clusters were created with the same addresses, one after the other. */
@OnMachine
@Tag("live")
class EarlierClusterTest {
    @TempDir
    private Path temporary;

    @Test
    void node_of_the_earlier_cluster_refuses_to_start() throws IOException {
        List<Address> cluster = FreePorts.addresses(2);
        KvNodeConfig config = new KvNodeConfig(
                2,
                cluster.get(1),
                cluster,
                false,
                new Address("127.0.0.1", 0),
                temporary.resolve("earlier"),
                RaftNodeConfig.DEFAULT,
                KvNodeConfig.SERVER);
        HostConfig host = KvNode.hostConfig(config);
        AddressBook earlier = AddressBook.of(
                        NodeId.of(1), new Contact(cluster.get(0).toString(), 11))
                .with(NodeId.of(2), new Contact(cluster.get(1).toString(), 12));
        try (FileDisk disk = FileDisk.open(config.data())) {
            Bootstrap.format(disk, new Identity(host.firstClusterId(), NodeId.of(2), 12), earlier);
        }

        Path later = Files.createDirectory(temporary.resolve("later"));
        Snapshot known =
                new Snapshot(new EntryId(HardState.INITIAL.term() + 1, 2), Configuration.of(1, 2), host.firstMembers());
        try (TcpTransport present =
                new TcpTransport(cluster.get(0), Wire.PLAIN, Map.of(), refusal -> {}, (reason, bug) -> {})) {
            Identity one = new Identity(host.firstClusterId(), NodeId.of(1), 21);
            present.start(one, 0, KnownPeers.open(later), new Receiver() {
                @Override
                public void receive(Identity from, Message message) {}

                @Override
                public Snapshot membership() {
                    return known;
                }
            });
            assertThatThrownBy(() -> KvNode.start(config, new Events()))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("belongs to an earlier cluster with the same addresses")
                    .hasMessageContaining("node 1 at " + cluster.get(0));
        }
    }
}
