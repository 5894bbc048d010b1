package org.apache.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.netty.NettyConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.retry.RetryPolicies;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** Checks that asynchronous requests complete with their own responses. */
class NettyAsyncClientTest {
    @SimTest(strict = true)
    void requests_survive_restarts_and_resets(Sim sim) {
        run(sim, Faults.of(FaultKind.KILL, FaultKind.STOP, FaultKind.RESET));
    }

    @SimTest(strict = true)
    void requests_survive_outages(Sim sim) {
        run(sim, Faults.of(FaultKind.PARTITION, FaultKind.PAUSE, FaultKind.LATE_DELIVERY, FaultKind.RESET));
    }

    private static void run(Sim sim, Faults faults) {
        sim.cluster("ratis", 3, Node.class, node -> List.of(node.name()))
                .readyOnPort(6000)
                .forEach(node -> node.machine().limitBusyLoops(100));
        sim.workload("app", () -> {
                    ThreadLocal<RaftClient> clients = ThreadLocal.withInitial(() -> RaftClient.newBuilder()
                            .setProperties(Node.properties())
                            .setRaftGroup(Node.group())
                            .setRetryPolicy(RetryPolicies.retryUpToMaximumCountWithFixedSleep(20, Node.millis(500)))
                            .build());
                    check(clients.get().io().send(Message.valueOf("first")), "first");
                    return id -> {
                        RaftClient client = clients.get();
                        try {
                            var write = client.async().send(Message.valueOf(id));
                            var read = client.async().sendReadOnly(Message.valueOf("read " + id));
                            check(write.get(), id);
                            check(read.get(), "read " + id);
                        } catch (Exception e) {
                            // An ordered client rejects further requests once it has exhausted its retries.
                            clients.remove();
                            client.close();
                            throw e;
                        }
                    };
                })
                .threads(2)
                .every(Duration.ofSeconds(2))
                .withoutDenseRuns();
        sim.run(faults.during(Duration.ofSeconds(12)));
    }

    private static void check(RaftClientReply reply, String expected) throws IOException {
        if (!reply.isSuccess()) {
            throw new IOException("The request failed", reply.getException());
        }
        assertThat(reply.getMessage().getContent().toStringUtf8()).isEqualTo(expected);
    }

    public static final class Node extends BaseStateMachine {
        public static void main(String[] args) throws Exception {
            RaftProperties properties = properties();
            NettyConfigKeys.Server.setPort(properties, 6000);
            RaftServerConfigKeys.setStorageDir(properties, List.of(new File("data")));
            RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(1000));
            RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(2000));
            RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf("16KB"));
            RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf("32KB"));
            RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf("16KB"));
            RaftServer.newBuilder()
                    .setServerId(RaftPeerId.valueOf(args[0]))
                    .setGroup(group())
                    .setProperties(properties)
                    .setStateMachine(new Node())
                    .setOption(RaftStorage.StartupOption.RECOVER)
                    .build()
                    .start();
            new CountDownLatch(1).await();
        }

        static TimeDuration millis(long count) {
            return TimeDuration.valueOf(count, TimeUnit.MILLISECONDS);
        }

        static RaftProperties properties() {
            RaftProperties properties = new RaftProperties();
            RaftConfigKeys.Rpc.setType(properties, SupportedRpcType.NETTY);
            return properties;
        }

        static RaftGroup group() {
            return RaftGroup.valueOf(
                    RaftGroupId.valueOf(new UUID(1, 1)),
                    List.of("ratis1", "ratis2", "ratis3").stream()
                            .map(name -> RaftPeer.newBuilder()
                                    .setId(name)
                                    .setAddress(name + ":6000")
                                    .build())
                            .toList());
        }

        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            var entry = transaction.getLogEntry();
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(
                    Message.valueOf(entry.getStateMachineLogEntry().getLogData()));
        }

        @Override
        public CompletableFuture<Message> query(Message request) {
            return CompletableFuture.completedFuture(request);
        }
    }
}
