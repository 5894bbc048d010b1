package defaults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.host.Access;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.kvstore.host.KvNodeConfig;
import dev.ariadne.kvstore.host.Security;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.host.TestAuthority;
import dev.ariadne.raft.membership.NodeId;
import dev.ariadne.sim.junit.OnMachine;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The release's clients cannot reach a host whose name has an underscore, but they accept its address. Later clients check and resolve such a name. */
@OnMachine
class HostNamesTest extends NodeFixture {
    @Test
    void client_knows_all_members_but_contacts_only_its_local_node() throws Exception {
        startCluster(1);
        assertLocalNodeServes(Access.OPEN);
    }

    @Test
    void secured_client_knows_all_members_but_contacts_only_its_local_node() throws Exception {
        TestAuthority authority = new TestAuthority(directory, "cluster");
        TestAuthority.Signed own = authority.sign("node-1");
        security = Security.of(new Security.Files(
                null, null, null, own.certificate(), own.key(), authority.certificate(), null, null, null, false));
        start(1, 1, KvNodeConfig.SERVER);
        assertLocalNodeServes(Access.of(authority.certificate(), null));
    }

    private void assertLocalNodeServes(Access access) {
        servers.put(NodeId.of(2), Address.parse("store_kv_2:9121"));
        var local = BlockingKvClient.patient(List.of(NodeId.of(1)));
        assertThat(new BlockingKvClient(local, HttpCalls.to(servers, access)).execute(PUT))
                .isInstanceOf(Outcome.Done.class);
    }
}
