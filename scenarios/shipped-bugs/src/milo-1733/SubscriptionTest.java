package org.eclipse.milo.opcua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.eclipse.milo.opcua.stack.core.types.builtin.unsigned.Unsigned.uint;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.HashedWheelTimer;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.eclipse.milo.opcua.sdk.client.OpcUaClient;
import org.eclipse.milo.opcua.sdk.client.subscriptions.OpcUaMonitoredItem;
import org.eclipse.milo.opcua.sdk.client.subscriptions.OpcUaSubscription;
import org.eclipse.milo.opcua.sdk.server.EndpointConfig;
import org.eclipse.milo.opcua.sdk.server.OpcUaServer;
import org.eclipse.milo.opcua.sdk.server.OpcUaServerConfig;
import org.eclipse.milo.opcua.stack.core.NodeIds;
import org.eclipse.milo.opcua.stack.core.UaException;
import org.eclipse.milo.opcua.stack.core.security.DefaultCertificateManager;
import org.eclipse.milo.opcua.stack.core.security.MemoryCertificateQuarantine;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransport;
import org.eclipse.milo.opcua.stack.transport.server.tcp.OpcTcpServerTransportConfig;

/** Checks that subscriptions deliver data, and that the server removes them when they end. */
class SubscriptionTest {
    private volatile OpcUaServer server;

    @SimTest(strict = true)
    void ended_subscriptions_are_removed(Sim sim) {
        int sessionTimeout = sim.pick("short-session", 0, 1) == 1 ? 8000 : 120_000;
        startServer(sim);
        sim.workload("app", () -> {
                    OpcUaClient client = connect(sessionTimeout);
                    return id -> {
                        OpcUaSubscription subscription = new OpcUaSubscription(client, 200);
                        subscription.setLifetimeAndKeepAliveCalculated(false);
                        subscription.setMaxKeepAliveCount(uint(3));
                        subscription.setLifetimeCount(uint(15));
                        subscription.create();
                        try {
                            CountDownLatch values = new CountDownLatch(2);
                            var item = OpcUaMonitoredItem.newDataItem(NodeIds.Server_ServerStatus_CurrentTime);
                            item.setSamplingInterval(200);
                            item.setDataValueListener((source, value) -> values.countDown());
                            subscription.addMonitoredItem(item);
                            subscription.synchronizeMonitoredItems();
                            if (!values.await(10, TimeUnit.SECONDS)) {
                                throw new IOException("The subscription delivered no changes");
                            }
                            subscription.delete();
                        } finally {
                            subscription.reset();
                        }
                    };
                })
                .threads(2)
                .every(Duration.ofSeconds(3));
        sim.run(Faults.usual().without(FaultKind.CRASH, FaultKind.STOP).lasting(Duration.ofSeconds(30)));

        // Without Publish requests, every remaining subscription must expire.
        sim.runFor(Duration.ofSeconds(150));
        assertThat(server.getSubscriptions().keySet())
                .as("remaining subscriptions")
                .isEmpty();
        assertThat(server.getMonitoredItemCount().get())
                .as("remaining monitored items")
                .isZero();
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
                    server = new OpcUaServer(config, profile -> new OpcTcpServerTransport(transport));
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
