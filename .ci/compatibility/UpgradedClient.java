import dev.ariadne.kvstore.client.ClientConfig;
import dev.ariadne.kvstore.client.Outcome;
import dev.ariadne.kvstore.command.KvOperation.CompareAndSet;
import dev.ariadne.kvstore.command.KvOperation.Put;
import dev.ariadne.kvstore.command.Result;
import dev.ariadne.kvstore.host.AsyncKvClient;
import dev.ariadne.kvstore.host.BatchingCalls;
import dev.ariadne.kvstore.host.BlockingKvClient;
import dev.ariadne.kvstore.host.HttpCalls;
import dev.ariadne.raft.host.Address;
import dev.ariadne.raft.log.Bytes;
import dev.ariadne.raft.membership.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Writes a key with the blocking client, and swaps it with the asynchronous client. Arguments: KEY NODE... */
public final class UpgradedClient {
    private UpgradedClient() {}

    public static void main(String[] args) {
        Map<NodeId, Address> servers = new TreeMap<>();
        for (int i = 1; i < args.length; i++) {
            servers.put(NodeId.of(Integer.parseInt(args[i])), Address.parse("127.0.0.1:1912" + args[i]));
        }
        ClientConfig config = BlockingKvClient.patient(List.copyOf(servers.keySet()));
        HttpCalls calls = HttpCalls.to(servers);
        Bytes key = Bytes.utf8(args[0]);
        Bytes value = Bytes.utf8(UUID.randomUUID().toString());
        require(Result.Written.class, new BlockingKvClient(config, calls).execute(new Put(key, value)));
        try (AsyncKvClient client = new AsyncKvClient(config, new BatchingCalls(calls))) {
            CompareAndSet swap = new CompareAndSet(key, value, Bytes.utf8("v"));
            require(Result.Swapped.class, client.execute(swap).join());
        }
    }

    private static void require(Class<? extends Result> expected, Outcome outcome) {
        if (!(outcome instanceof Outcome.Done done && expected.isInstance(done.result()))) {
            throw new AssertionError("expected " + expected.getSimpleName() + ", but got " + outcome);
        }
    }
}
