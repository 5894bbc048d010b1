import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import org.asynchttpclient.AsyncHttpClient;
import org.asynchttpclient.Dsl;

/** Cancels a request that has already succeeded. */
public class LateCancel {
    public static void main(String[] arguments) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> exchange.sendResponseHeaders(204, -1));
        server.start();
        try (AsyncHttpClient http = Dsl.asyncHttpClient()) {
            var future = http.prepareGet("http://127.0.0.1:" + server.getAddress().getPort()).execute();
            future.get();
            System.out.println("cancel: " + future.cancel(true) + ", isCancelled: " + future.isCancelled()
                    + ", get: " + future.get().getStatusCode());
        } finally {
            server.stop(0);
        }
    }
}
