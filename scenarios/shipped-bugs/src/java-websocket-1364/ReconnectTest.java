package org.java_websocket;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeoutException;
import org.java_websocket.client.WebSocketClient;
import org.java_websocket.drafts.Draft_6455;
import org.java_websocket.handshake.ServerHandshake;
import support.WebSocketEcho;

class ReconnectTest {
    @SimTest
    void messages_are_echoed_after_reconnects(Sim sim) {
        sim.server("server", WebSocketEcho.class).readyOnPort(8080);
        sim.workload("app", () -> {
                    BlockingQueue<String> opens = new ArrayBlockingQueue<>(1), echoes = new ArrayBlockingQueue<>(1);
                    WebSocketClient socket =
                            new WebSocketClient(URI.create("ws://server:8080"), new Draft_6455(), Map.of(), 2000) {
                                public void onOpen(ServerHandshake handshake) {
                                    opens.offer("open");
                                }

                                public void onMessage(String message) {
                                    echoes.offer(message);
                                }

                                public void onClose(int code, String reason, boolean remote) {
                                    opens.clear();
                                }

                                public void onError(Exception error) {
                                    assertThat(error).isNotInstanceOf(NullPointerException.class);
                                }
                            };
                    socket.connectBlocking(5, SECONDS);
                    return id -> {
                        if (!socket.isOpen() || id.endsWith("7")) {
                            socket.reconnect();
                            opens.poll(5, SECONDS);
                        }
                        socket.send(id);
                        Optional.ofNullable(echoes.poll(3, SECONDS)).orElseThrow(TimeoutException::new);
                    };
                })
                .threads(1);
        sim.run(Faults.usual());
    }
}
