package programs;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Puts and gets pages with {@code HttpClient}, and retries each request until it succeeds. */
public final class WebClient {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(1)).build();

    private WebClient() {}

    public static void main(String[] arguments) throws InterruptedException {
        int count = Integer.parseInt(arguments[1]);
        for (int i = 0; i < count; i++) {
            String page = arguments[0] + "/" + i;
            while (!exchange(page, "text " + i)) {
                Thread.sleep(100);
            }
        }
        System.out.println("all " + count);
    }

    private static boolean exchange(String page, String text) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(page)).timeout(Duration.ofSeconds(1));
        try {
            HttpResponse<Void> put = CLIENT.send(
                    request.PUT(HttpRequest.BodyPublishers.ofString(text)).build(),
                    HttpResponse.BodyHandlers.discarding());
            HttpResponse<String> got = CLIENT.sendAsync(request.GET().build(), HttpResponse.BodyHandlers.ofString())
                    .join();
            if (got.statusCode() == 404) {
                return false; // the server was killed in between
            }
            if (put.statusCode() != 204 || !got.body().equals(text)) {
                throw new AssertionError("put " + text + ": " + put + ", got " + got.body());
            }
            return true;
        } catch (IOException | java.util.concurrent.CompletionException e) {
            System.out.println(page + ": " + e);
            return false;
        }
    }
}
