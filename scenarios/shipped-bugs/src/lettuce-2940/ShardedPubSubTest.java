package io.lettuce.core;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.Channel;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

class ShardedPubSubTest extends RedisPubSubAdapter<String, String> implements NettyCustomizer {
    private final Map<String, CompletableFuture<String>> deliveries = new ConcurrentHashMap<>();

    @SimTest
    void subscribers_receive_messages(Sim sim) {
        Redis.on(sim, "redis");
        sim.workload("app", () -> {
                    RedisClient client = RedisClient.create(
                            ClientResources.builder().nettyCustomizer(this).build(), "redis://redis?timeout=3s");
                    StatefulRedisPubSubConnection<String, String> subscriber = client.connectPubSub(),
                            publisher = client.connectPubSub();
                    subscriber.addListener(this);
                    subscriber.sync().ssubscribe("news");
                    return id -> {
                        CompletableFuture<String> delivery =
                                deliveries.computeIfAbsent(id, absent -> new CompletableFuture<>());
                        subscriber
                                .async()
                                .ssubscribe(id)
                                .thenCompose(done -> publisher.async().spublish(id.endsWith("3") ? id : "news", id))
                                .thenCompose(receivers -> delivery)
                                .thenCompose(channel -> subscriber.async().sunsubscribe(id))
                                .toCompletableFuture()
                                .get(5, SECONDS);
                    };
                })
                .threads(2)
                .every(ofSeconds(2));
        sim.run(Faults.usual());
    }

    public void smessage(String channel, String message) {
        deliveries.get(message).complete(channel);
    }

    public void afterChannelInitialized(Channel channel) {
        channel.pipeline().addFirst(new ReadTimeoutHandler(15));
    }
}
