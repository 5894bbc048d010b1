package echo;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;

/** Returns all data that it receives on port 7000. */
public final class EchoServer {
    public static void main(String[] arguments) throws IOException {
        try (ServerSocket server = new ServerSocket(7000)) {
            while (true) {
                Socket client = server.accept();
                new Thread(() -> serve(client)).start();
            }
        }
    }

    private static void serve(Socket client) {
        try (client) {
            client.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            System.err.println("a client went away: " + e);
        }
    }
}
