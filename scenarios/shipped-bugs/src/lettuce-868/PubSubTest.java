package io.lettuce.core;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.redis.Redis;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.handler.timeout.ReadTimeoutHandler;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

class PubSubTest implements NettyCustomizer {
    @SimTest
    void authenticated_subscribers_receive_messages(Sim sim) {
        Redis.on(sim, "redis").setting("requirepass", "secret");
        sim.workload("app", () -> {
                    RedisClient client = RedisClient.create(
                            DefaultClientResources.builder()
                                    .nettyCustomizer(this)
                                    .build(),
                            "redis://secret@redis?timeout=3s");
                    StatefulRedisPubSubConnection<String, String> subscriber = client.connectPubSub(),
                            publisher = client.connectPubSub();
                    Map<String, CompletableFuture<String>> deliveries = new ConcurrentHashMap<>();
                    subscriber
                            .reactive()
                            .observeChannels()
                            .subscribe(message ->
                                    deliveries.get(message.getMessage()).complete(message.getChannel()));
                    subscriber.sync().subscribe("news");
                    return id -> {
                        deliveries.put(id, new CompletableFuture<>());
                        subscriber.sync().subscribe(id);
                        publisher.sync().publish(id.endsWith("3") ? id : "news", id);
                        assertThat(deliveries.get(id).get(3, SECONDS)).isEqualTo(id.endsWith("3") ? id : "news");
                        subscriber.sync().unsubscribe(id);
                    };
                })
                .threads(2)
                .every(ofSeconds(2))
                .within(ofSeconds(12));
        sim.run(Faults.usual());
    }

    public void afterBootstrapInitialized(Bootstrap bootstrap) {}

    public void afterChannelInitialized(Channel channel) {
        channel.pipeline().addFirst(new ReadTimeoutHandler(15));
    }
}
