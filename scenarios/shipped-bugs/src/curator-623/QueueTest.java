package org.apache.curator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.queue.QueueBuilder;
import org.apache.curator.framework.recipes.queue.QueueConsumer;
import org.apache.curator.framework.recipes.queue.QueueSerializer;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.curator.retry.RetryNTimes;
import support.ZooKeeperNode;

class QueueTest implements QueueConsumer<String>, QueueSerializer<String> {
    private final Map<String, CompletableFuture<String>> deliveries = new ConcurrentHashMap<>();

    @SimTest
    void stored_messages_are_consumed(Sim sim) {
        sim.server("zk", ZooKeeperNode.class).readyOnPort(2181);
        boolean background = sim.pick("background", 0, 1) == 1, bounded = sim.pick("bounded", 0, 1) == 1;
        sim.workload("app", () -> {
                    CuratorFramework client =
                            CuratorFrameworkFactory.newClient("zk:2181", 6000, 2000, new RetryNTimes(3, 500));
                    client.start();
                    var builder = QueueBuilder.builder(client, this, this, "/queue")
                            .lockPath("/locks")
                            .putInBackground(background);
                    var queue = (bounded ? builder.maxItems(4) : builder).buildQueue();
                    queue.start();
                    return id -> {
                        deliveries.putIfAbsent(id, new CompletableFuture<>());
                        queue.put(id, 5, SECONDS);
                        deliveries.get(id).get(10, SECONDS);
                    };
                })
                .threads(2)
                .every(ofSeconds(3));
        sim.run(Faults.usual());
    }

    public void consumeMessage(String message) {
        deliveries.get(message).complete(message);
    }

    public void stateChanged(CuratorFramework client, ConnectionState state) {}

    public byte[] serialize(String message) {
        return message.getBytes(UTF_8);
    }

    public String deserialize(byte[] bytes) {
        return new String(bytes, UTF_8);
    }
}
