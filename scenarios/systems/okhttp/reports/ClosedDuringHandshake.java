import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.NoSuchElementException;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;

/** Sends requests to a server that closes each connection during the HTTP/2 handshake. Each request should throw an IOException. */
public class ClosedDuringHandshake {
    private static final int REQUESTS = 200;

    public static void main(String[] arguments) throws Exception {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        new Thread(() -> closeConnections(server)).start();
        OkHttpClient http = new OkHttpClient.Builder()
                .protocols(List.of(Protocol.H2_PRIOR_KNOWLEDGE))
                .retryOnConnectionFailure(false)
                .build();
        Request request = new Request.Builder().url("http://127.0.0.1:" + server.getLocalPort()).build();
        int wrong = 0;
        for (int i = 0; i < REQUESTS; i++) {
            try {
                http.newCall(request).execute().close();
            } catch (IOException expected) {
                // This is the documented result.
            } catch (NoSuchElementException e) {
                if (wrong++ == 0) {
                    e.printStackTrace();
                }
            }
        }
        System.out.printf("%d of %d requests threw NoSuchElementException.%n", wrong, REQUESTS);
        System.exit(0);
    }

    private static void closeConnections(ServerSocket server) {
        while (true) {
            try (Socket connection = server.accept()) {
                connection.shutdownOutput();
                connection.getInputStream().readAllBytes();
            } catch (IOException e) {
                // The client has reset the connection.
            }
        }
    }
}
