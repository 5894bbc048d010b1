package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.HttpMessage;
import dev.ariadne.scenarios.machines.store.NodeServers;
import java.io.Closeable;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/** The HTTP server of {@link ReplicaServer}. It has one thread for each connection, which is much cheaper to simulate than the JDK's server. */
final class ClientListener implements Closeable {
    private final ServerSocket listener = new ServerSocket(NodeServers.CLIENT_PORT);
    private final List<Socket> clients = new CopyOnWriteArrayList<>();
    private final UnaryOperator<HttpMessage> handler;

    ClientListener(UnaryOperator<HttpMessage> handler) throws IOException {
        this.handler = handler;
        startDaemon("accept", this::accept);
    }

    private static void startDaemon(String name, Runnable body) {
        Thread thread = new Thread(body, name);
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                clients.add(client);
                startDaemon("client", () -> converse(client));
            }
        } catch (IOException e) {
            if (!listener.isClosed()) {
                throw new AssertionError(e);
            }
        }
    }

    private void converse(Socket client) {
        try (client) {
            client.setTcpNoDelay(true);
            byte[] buffer = new byte[16 << 10];
            HttpMessage.Parser parser = HttpMessage.Parser.ofRequests();
            for (int count; (count = client.getInputStream().read(buffer)) > 0; ) {
                HttpMessage request = parser.add(buffer, count);
                if (request != null) {
                    client.getOutputStream().write(handler.apply(request).encode());
                }
            }
        } catch (IOException closed) {
            // The client has abandoned its request, or the server is stopping.
        }
        clients.remove(client);
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket client : clients) {
            client.close();
        }
    }
}
