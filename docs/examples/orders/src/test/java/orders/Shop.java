package orders;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.concurrent.ThreadLocalRandom;

/** An ordinary HTTP client of the service. */
final class Shop {
    private Shop() {}

    /** Orders a book from a random instance, as a load balancer would choose it. */
    static void order(String id) throws IOException {
        String host = "orders" + ThreadLocalRandom.current().nextInt(1, 3);
        URI uri = URI.create("http://" + host + ":8080/orders/" + id + "?product=book");
        HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
        http.setRequestMethod("PUT");
        http.setConnectTimeout(1000);
        http.setReadTimeout(3000);
        http.getInputStream().close(); // throws if the status is 400 or higher
    }
}
