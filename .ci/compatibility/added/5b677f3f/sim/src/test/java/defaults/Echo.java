package defaults;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.UnaryOperator;

/** Serves one connection at a time, and returns each line. */
public final class Echo {
    private Echo() {}

    public static void main(String[] arguments) throws IOException {
        serve(line -> line);
    }

    static void serve(UnaryOperator<String> service) throws IOException {
        try (ServerSocket listener = new ServerSocket(7000)) {
            while (true) {
                try (Socket socket = listener.accept()) {
                    socket.setSoTimeout(1_000);
                    while (true) {
                        String response = service.apply(new DataInputStream(socket.getInputStream()).readUTF());
                        new DataOutputStream(socket.getOutputStream()).writeUTF(response);
                    }
                } catch (IOException e) {
                    // The client has disconnected.
                }
            }
        }
    }

    static String call(String host, String line) throws IOException {
        return call(host, line, 1);
    }

    /** Sends a line several times on one connection, and returns the last response. */
    static String call(String host, String line, int times) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(host, 7000), 2_000);
            socket.setSoTimeout(2_000);
            String response = "";
            for (int i = 0; i < times; i++) {
                new DataOutputStream(socket.getOutputStream()).writeUTF(line);
                response = new DataInputStream(socket.getInputStream()).readUTF();
            }
            return response;
        }
    }
}
