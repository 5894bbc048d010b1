package planted;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.machine.Machine;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/** Failing runs in which requests go wrong in different ways. {@link CausesTest} checks their explanations. */
@SuppressWarnings({"AddressSelection", "FutureReturnValueIgnored"
}) // a machine has one address; periodic tasks never end
class NetworkBugs {
    private final AtomicInteger orders = new AtomicInteger();

    /** Starts an HTTP server that takes 100 ms for an order. */
    private Machine shop(Sim sim) {
        Machine shop = sim.server("shop", () -> {
            HttpServer http = HttpServer.create(new InetSocketAddress(8080), 0);
            http.setExecutor(Executors.newFixedThreadPool(2));
            http.createContext("/", exchange -> {
                byte[] body = ("order " + orders.incrementAndGet()).getBytes(UTF_8);
                LockSupport.parkNanos(100_000_000);
                try (exchange) {
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                }
            });
            http.start();
        });
        sim.awaitReady();
        return shop;
    }

    private static void order(HttpClient http) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://shop:8080/orders"))
                .timeout(ofMillis(500))
                .POST(HttpRequest.BodyPublishers.ofString("one book"))
                .build();
        http.send(request, BodyHandlers.ofString()); // cause: http request
    }

    /** Runs the clients, and runs an action when the server has counted the first order. */
    private void runWithFaultAtFirstOrder(Sim sim, Runnable fault) {
        AtomicBoolean hasRun = new AtomicBoolean();
        sim.afterEveryEvent(() -> {
            if (orders.get() == 1 && !hasRun.getAndSet(true)) {
                fault.run();
            }
        });
        sim.run();
    }

    private void partitionAtFirstOrder(Sim sim, Machine server, Machine client, int millis) {
        runWithFaultAtFirstOrder(sim, () -> {
            server.disconnect(client);
            sim.after(ofMillis(millis), () -> server.reconnect(client));
        });
    }

    void http_retry(Sim sim) {
        Machine shop = shop(sim);
        Machine buyer = sim.client("buyer", () -> {
            HttpClient http = HttpClient.newHttpClient();
            try {
                order(http);
            } catch (HttpTimeoutException e) {
                Thread.sleep(200);
                order(http);
            }
        });
        partitionAtFirstOrder(sim, shop, buyer, 600);
        assertThat(orders).hasValue(1);
    }

    void http_timeout_during_a_pause(Sim sim) {
        shop(sim).pause(ofSeconds(2));
        sim.client("buyer", () -> order(HttpClient.newHttpClient()));
        sim.run();
    }

    void datagram_retry(Sim sim) {
        Machine shop = sim.server("shop", () -> {
            try (DatagramSocket socket = new DatagramSocket(9000)) {
                while (true) {
                    DatagramPacket packet = new DatagramPacket(new byte[100], 100);
                    socket.receive(packet);
                    packet.setData(("order " + orders.incrementAndGet()).getBytes(UTF_8));
                    Thread.sleep(10);
                    socket.send(packet);
                }
            }
        });
        Machine buyer = sim.client("buyer", () -> {
            try (DatagramSocket socket = new DatagramSocket()) {
                socket.connect(new InetSocketAddress("shop", 9000));
                socket.setSoTimeout(200);
                for (int i = 0; i < 2; i++) {
                    socket.send(new DatagramPacket("one book".getBytes(UTF_8), 8)); // cause: datagram
                    try {
                        socket.receive(new DatagramPacket(new byte[100], 100));
                    } catch (SocketTimeoutException e) {
                        System.out.println("retrying");
                    }
                }
            }
        });
        partitionAtFirstOrder(sim, shop, buyer, 100);
        assertThat(orders).hasValue(1);
    }

    /** Starts a server that takes 100 ms to respond to a line. */
    private Machine slowServer(Sim sim) {
        Machine server = sim.server(
                "server",
                () -> Lines.serve(request -> {
                    orders.incrementAndGet();
                    Thread.sleep(100);
                    return "ok";
                }));
        sim.awaitReady();
        return server;
    }

    private static int callWithoutTimeout() throws IOException {
        try (SocketChannel channel = SocketChannel.open(new InetSocketAddress("server", Lines.PORT))) {
            channel.write(UTF_8.encode("one book\n")); // cause: channel request
            return channel.read(ByteBuffer.allocate(100));
        }
    }

    void future_timeout_during_a_partition(Sim sim) {
        Machine server = slowServer(sim);
        Machine client = sim.client("client", () -> {
            Future<Integer> response = Executors.newSingleThreadExecutor().submit(NetworkBugs::callWithoutTimeout);
            response.get(400, MILLISECONDS); // cause: future
        });
        partitionAtFirstOrder(sim, server, client, 1_000);
    }

    void no_timeout_after_a_power_loss(Sim sim) {
        Machine server = slowServer(sim);
        sim.client("client", NetworkBugs::callWithoutTimeout);
        runWithFaultAtFirstOrder(sim, () -> sim.after(ofMillis(90), server::powerOff));
    }

    void unrelated_failure_after_harmless_retries(Sim sim) {
        Machine server = slowServer(sim);
        Machine client = sim.client("client", () -> {
            try {
                Lines.call("server", "set colour blue");
            } catch (SocketTimeoutException e) {
                Thread.sleep(200);
                Lines.call("server", "set colour blue");
            }
        });
        partitionAtFirstOrder(sim, server, client, 600);
        server.pause(ofMillis(100));
        sim.runFor(ofSeconds(1));
        sim.always("retried", orders.get() == 2, () -> "the scenario did not retry");
        throw Simulator.of(sim).fail("something else is wrong");
    }
}
