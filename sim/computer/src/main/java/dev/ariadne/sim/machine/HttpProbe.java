package dev.ariadne.sim.machine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.ariadne.sim.disk.DiskTiming;
import dev.ariadne.sim.process.Host;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.stack.HostPort;
import dev.ariadne.sim.stack.NetworkStack;
import dev.ariadne.sim.stack.TcpConnection;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A process that sends the HTTP requests of readiness checks. Faults never target it. */
final class HttpProbe {
    private static final long TIMEOUT_NANOS = 5_000_000_000L;
    private static final int STATUS_LINE_MAX = 200;

    private final Supervisor supervisor;
    private final World world;
    private final int id;
    private @Nullable Host host;
    private @Nullable NetworkStack stack;

    /** Receives the result of a request exactly once. */
    interface Listener {
        /** @param result a clause such as "returned HTTP/1.1 503" */
        void done(boolean isSuccess, String result);
    }

    HttpProbe(World world, Supervisor supervisor, int id) {
        this.world = world;
        this.supervisor = supervisor;
        this.id = id;
        world.trace().name(id, "readiness probe");
        supervisor.add(
                id,
                booting -> {
                    host = booting;
                    stack = NetworkStack.forMachine(booting, List::of);
                    return stack;
                },
                DiskTiming.SSD);
        supervisor.spare(id);
        supervisor.start(id);
    }

    void get(Machine server, int port, String path, Listener listener) {
        String request =
                "GET " + path + " HTTP/1.1\r\nHost: " + server.name() + ":" + port + "\r\nConnection: close\r\n\r\n";
        // The delay lets a new probe finish its boot.
        world.schedule(
                world.now() + 1_000_000,
                () -> supervisor.execute(id, () -> send(new HostPort(server.id(), port), request, listener)));
    }

    private void send(HostPort server, String request, Listener listener) {
        try {
            Exchange exchange = new Exchange(Objects.requireNonNull(stack).connect(server), request, listener);
            exchange.connection.onChange(exchange::advance);
            Objects.requireNonNull(host).after(TIMEOUT_NANOS, exchange::timeOut);
        } catch (IOException e) {
            listener.done(false, "failed with " + e);
        }
    }

    /** One request. It reads the whole response, because closing early would show up as an error in the server's log. */
    private static final class Exchange {
        private final TcpConnection connection;
        private final byte[] request;
        private final Listener listener;
        private final StringBuilder head = new StringBuilder();
        private int sent;
        private boolean isReported;

        Exchange(TcpConnection connection, String request, Listener listener) {
            this.connection = connection;
            this.request = request.getBytes(ISO_8859_1);
            this.listener = listener;
        }

        void advance() {
            try {
                if (connection.finishConnect()) {
                    sent += sent < request.length ? connection.write(request, sent, request.length - sent) : 0;
                    read();
                }
            } catch (IOException e) {
                report(false, "failed with " + e);
                connection.close();
            }
        }

        private void read() throws IOException {
            byte[] buffer = new byte[STATUS_LINE_MAX];
            int count;
            while ((count = connection.read(buffer, 0, buffer.length)) > 0) {
                if (!isReported) {
                    head.append(new String(buffer, 0, count, ISO_8859_1));
                    if (head.indexOf("\n") >= 0 || head.length() >= STATUS_LINE_MAX) {
                        String status = head.toString().lines().findFirst().orElse("");
                        report(status.matches("HTTP/1\\.\\d 2\\d\\d.*"), "returned \"" + status.strip() + "\"");
                    }
                }
            }
            if (count < 0) {
                report(false, "was closed without a response");
                connection.close();
            }
        }

        void timeOut() {
            report(false, "had no response within 5 s");
            connection.close();
        }

        private void report(boolean isSuccess, String result) {
            if (!isReported) {
                isReported = true;
                listener.done(isSuccess, result);
            }
        }
    }
}
