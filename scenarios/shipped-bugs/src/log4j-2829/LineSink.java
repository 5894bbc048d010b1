package support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;

/** A TCP server on port 4560 that passes each received line to a consumer. */
public final class LineSink {
    public static void serve(Consumer<String> lines) throws IOException {
        try (ServerSocket server = new ServerSocket(4560)) {
            while (true) {
                Socket socket = server.accept();
                new Thread(() -> {
                            try (socket) {
                                new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                                        .lines()
                                        .forEach(lines);
                            } catch (IOException | java.io.UncheckedIOException e) {
                                System.out.println("Connection ended: " + e);
                            }
                        })
                        .start();
            }
        }
    }
}
