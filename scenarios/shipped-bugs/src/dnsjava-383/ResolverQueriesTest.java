package org.xbill.DNS;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.Faults;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** Checks that every DNS query ends once, with its own response or an error. */
class ResolverQueriesTest {
    @SimTest(strict = true)
    void udp_queries_end(Sim sim) {
        run(sim, false);
    }

    @SimTest(strict = true)
    void tcp_queries_end(Sim sim) {
        run(sim, true);
    }

    private void run(Sim sim, boolean tcp) {
        sim.server("dns", () -> serve(tcp)).readyOnPort(5300);
        AtomicInteger duplicates = new AtomicInteger();
        sim.workload("app", () -> {
                    SimpleResolver resolver = new SimpleResolver("dns");
                    resolver.setPort(5300);
                    resolver.setTCP(tcp);
                    resolver.setTimeout(Duration.ofSeconds(2));
                    AtomicInteger count = new AtomicInteger();
                    return id -> {
                        int n = count.incrementAndGet();
                        Message query =
                                Message.newQuery(Record.newRecord(Name.fromString(id + ".test."), Type.A, DClass.IN));
                        query.getHeader().setID(n & 0xffff);
                        Message response = switch (n % 3) {
                            case 0 -> resolver.send(query);
                            case 1 ->
                                resolver.sendAsync(query).toCompletableFuture().get();
                            default -> {
                                CompletableFuture<Message> result = new CompletableFuture<>();
                                resolver.sendAsync(query, new ResolverListener() {
                                    @Override
                                    public void receiveMessage(Object key, Message message) {
                                        duplicates.addAndGet(result.complete(message) ? 0 : 1);
                                    }

                                    @Override
                                    public void handleException(Object key, Exception e) {
                                        duplicates.addAndGet(result.completeExceptionally(e) ? 0 : 1);
                                    }
                                });
                                yield result.get();
                            }
                        };
                        assertThat(response.getQuestion()).isEqualTo(query.getQuestion());
                    };
                })
                .within(Duration.ofSeconds(6));
        Faults faults = Faults.usual().during(Duration.ofSeconds(12));
        sim.run(tcp ? faults.without(FaultKind.BLACK_HOLE) : faults);
        assertThat(duplicates).as("repeated callbacks").hasValue(0);
    }

    private static void serve(boolean tcp) throws IOException {
        if (!tcp) {
            DatagramSocket socket = new DatagramSocket(5300);
            while (true) {
                DatagramPacket packet = new DatagramPacket(new byte[512], 512);
                socket.receive(packet);
                packet.getData()[2] |= 0x80;
                socket.send(packet);
            }
        }
        ServerSocket listener = new ServerSocket(5300);
        while (true) {
            Socket socket = listener.accept();
            new Thread(() -> {
                        try (socket) {
                            socket.setSoTimeout(30_000);
                            socket.setTcpNoDelay(true);
                            DataInputStream in = new DataInputStream(socket.getInputStream());
                            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                            while (true) {
                                byte[] message = new byte[in.readUnsignedShort()];
                                in.readFully(message);
                                message[2] |= 0x80;
                                out.writeShort(message.length);
                                out.write(message);
                            }
                        } catch (IOException e) {
                            // The client opens a new connection.
                        }
                    })
                    .start();
        }
    }
}
