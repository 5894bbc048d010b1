package org.asynchttpclient;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import support.EchoServer;

class FutureTest {
    @SimTest
    void futures_complete_and_notify_listeners_once(Sim sim) {
        sim.server("server", EchoServer.class);
        boolean cancel = sim.pick("cancel", 0, 1) == 1, keepAlive = sim.pick("keep-alive", 0, 1) == 1;
        sim.workload("app", () -> {
                    AsyncHttpClient http = Dsl.asyncHttpClient(Dsl.config()
                            .setRequestTimeout(ofSeconds(3))
                            .setConnectTimeout(ofSeconds(2))
                            .setIoThreadsCount(2)
                            .setFollowRedirect(true)
                            .setKeepAlive(keepAlive)
                            .setMaxConnections(12));
                    return id -> {
                        ListenableFuture<Response> future = http.prepareGet(
                                        "http://server:8080/" + (id.hashCode() % 4 == 0 ? "moved/" : "") + id)
                                .execute();
                        BlockingQueue<Boolean> calls = new LinkedBlockingQueue<>();
                        future.addListener(() -> calls.add(future.isDone()), Runnable::run);
                        Thread.sleep(new Random().nextInt(3));
                        boolean cancelled = cancel && id.hashCode() % 3 == 0 && future.cancel(true);
                        assertThat(calls.poll(10, SECONDS))
                                .as("the listener runs when the future is done")
                                .isTrue();
                        assertThat(List.of(
                                        future.isCancelled(),
                                        future.toCompletableFuture().isCancelled()))
                                .as("cancellation state")
                                .containsOnly(cancelled);
                        if (!cancelled) {
                            assertThat(future.get().getResponseBody()).isEqualTo(id);
                        }
                        assertThat(calls).as("repeated listener calls").isEmpty();
                    };
                })
                .within(ofSeconds(6))
                .probeCapacity();
        sim.run(Faults.usual());
    }
}
