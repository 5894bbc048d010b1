package org.eclipse.milo.opcua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.uint;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.workload.Concurrently;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.HashedWheelTimer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.milo.opcua.sdk.client.OpcUaClient;
import org.eclipse.milo.opcua.sdk.core.typetree.DataTypeTree;
import org.eclipse.milo.opcua.sdk.server.EndpointConfig;
import org.eclipse.milo.opcua.sdk.server.OpcUaServer;
import org.eclipse.milo.opcua.sdk.server.OpcUaServerConfig;
import org.eclipse.milo.opcua.stack.core.NodeIds;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.security.DefaultCertificateManager;
import org.eclipse.milo.opcua.stack.core.security.MemoryCertificateQuarantine;
import org.eclipse.milo.opcua.stack.core.types.enumerated.TimestampsToReturn;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransport;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransportConfig;

/** Checks that a client returns only complete data type trees, and recovers from outages. */
class DataTypeTreeTest {
    @SimTest(strict = true)
    void trees_are_complete(Sim sim) {
        startServer(sim);
        sim.workload("app", () -> {
                    OpcUaClient client = connect(10_000);
                    Map<String, String> expected = describe(client.getDataTypeTree());
                    AtomicInteger calls = new AtomicInteger();
                    return id -> {
                        boolean refresh = calls.getAndIncrement() % 3 == 0;
                        Concurrently.run(
                                () -> {
                                    var actual =
                                            describe(refresh ? client.readDataTypeTree() : client.getDataTypeTree());
                                    assertThat(actual.size())
                                            .as("number of data types")
                                            .isEqualTo(expected.size());
                                    assertThat(actual).isEqualTo(expected);
                                },
                                () -> {
                                    var values = client.readValues(
                                            0, TimestampsToReturn.Neither, List.of(NodeIds.Server_ServerArray));
                                    assertThat(values.get(0).getValue().getValue())
                                            .isEqualTo(new String[] {"urn:test"});
                                });
                    };
                })
                .threads(1)
                .every(Duration.ofSeconds(3))
                .withoutDenseRuns();
        sim.run(Faults.usual().without(FaultKind.CRASH, FaultKind.STOP).during(Duration.ofSeconds(10)));
    }

    private static Map<String, String> describe(DataTypeTree tree) {
        Map<String, String> types = new TreeMap<>();
        tree.getRoot()
                .traverse(type -> types.put(
                        type.getNodeId().toParseableString(),
                        type.getBinaryEncodingId() + " " + type.isAbstract() + " "
                                + (type.getDataTypeDefinition() != null)));
        return types;
    }

    private void startServer(Sim sim) {
        sim.server("opc", () -> {
                    var executor = Executors.newCachedThreadPool();
                    var endpoint = EndpointConfig.newBuilder()
                            .setBindAddress("0.0.0.0")
                            .setHostname("opc")
                            .setBindPort(4840)
                            .addTokenPolicy(OpcUaServerConfig.USER_TOKEN_POLICY_ANONYMOUS)
                            .build();
                    var config = OpcUaServerConfig.builder()
                            .setApplicationUri("urn:test")
                            .setEndpoints(Set.of(endpoint))
                            .setCertificateManager(new DefaultCertificateManager(new MemoryCertificateQuarantine()))
                            .setExecutor(executor)
                            .setScheduledExecutor(Executors.newScheduledThreadPool(1))
                            .build();
                    var transport = OpcTcpServerTransportConfig.newBuilder()
                            .setExecutor(executor)
                            .setEventLoop(new NioEventLoopGroup(1))
                            .build();
                    var server = new OpcUaServer(config, profile -> new OpcTcpServerTransport(transport));
                    server.startup().get();
                    new CountDownLatch(1).await();
                })
                .readyOnPort(4840);
    }

    private static OpcUaClient connect(int sessionTimeout) throws UaException {
        var executor = Executors.newCachedThreadPool();
        var scheduler = Executors.newScheduledThreadPool(1);
        var loop = new NioEventLoopGroup(1);
        var timer = new HashedWheelTimer();
        return OpcUaClient.create(
                        "opc.tcp://opc:4840",
                        endpoints -> endpoints.stream().findFirst(),
                        transport -> transport
                                .setExecutor(executor)
                                .setScheduledExecutor(scheduler)
                                .setEventLoop(loop)
                                .setWheelTimer(timer),
                        config -> config.setRequestTimeout(uint(3000)).setSessionTimeout(uint(sessionTimeout)))
                .connect();
    }
}
