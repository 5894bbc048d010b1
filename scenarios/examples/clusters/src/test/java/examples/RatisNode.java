package examples;

import java.io.File;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage.StartupOption;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;

/** An Apache Ratis server that replicates a list of words. Its arguments are its host name and the addresses of all members. */
public final class RatisNode extends BaseStateMachine {
    private final List<String> words = new CopyOnWriteArrayList<>();

    public static void main(String[] arguments) throws Exception {
        RaftProperties properties = new RaftProperties();
        GrpcConfigKeys.Server.setPort(properties, 6000);
        RaftServerConfigKeys.setStorageDir(properties, List.of(new File("/data")));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(arguments[0]))
                .setGroup(group(arguments[1]))
                .setProperties(properties)
                .setStateMachine(new RatisNode())
                .setOption(StartupOption.RECOVER)
                .build()
                .start();
        Thread.currentThread().join();
    }

    /** Returns the group for comma-separated addresses. The host names are the members' ids. */
    static RaftGroup group(String addresses) {
        List<RaftPeer> peers = Stream.of(addresses.split(","))
                .map(address -> RaftPeer.newBuilder()
                        .setId(address.split(":")[0])
                        .setAddress(address)
                        .build())
                .toList();
        return RaftGroup.valueOf(RaftGroupId.valueOf(new UUID(0, 1)), peers);
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        var entry = transaction.getLogEntry();
        words.add(entry.getStateMachineLogEntry().getLogData().toStringUtf8());
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        return CompletableFuture.completedFuture(Message.EMPTY);
    }

    @Override
    public CompletableFuture<Message> query(Message request) {
        return CompletableFuture.completedFuture(Message.valueOf(String.join(" ", words)));
    }
}
