package dev.ariadne.kvstore.host;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Sends requests with the JDK's HTTP client, and discards its idle connections when a connection fails. After a server has lost power, all
 * connections to it are dead, and each of them would otherwise fail one more request. The JDK cannot empty a client's pool, so this class replaces
 * the client. Thread-safe.
 */
final class ConnectionPool {
    /** Limits the rate of replacements, because a replaced client keeps its thread until it is garbage-collected. */
    private static final long LIFETIME_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);

    private final HttpClient.Builder builder;
    private volatile HttpClient client;
    private long createdAt = System.nanoTime();

    /** The servers to which the current client may have idle connections. */
    private final Set<String> servers = ConcurrentHashMap.newKeySet();

    ConnectionPool(HttpClient.Builder builder) {
        this.builder = builder;
        client = builder.build();
    }

    /**
     * Sends a request, whose timeout applies to the whole response.
     *
     * @param overdueNanos the time after which the connection counts as failed, although the request keeps waiting
     */
    HttpResponse<byte[]> send(HttpRequest request, long overdueNanos) throws IOException, InterruptedException {
        CompletableFuture<Boolean> hasResponse = watch(request, overdueNanos);
        try {
            HttpResponse<byte[]> response = client.send(request, body(request));
            hasResponse.complete(true);
            return response;
        } finally {
            hasResponse.complete(false);
        }
    }

    CompletableFuture<HttpResponse<byte[]>> sendAsync(HttpRequest request, long overdueNanos) {
        CompletableFuture<Boolean> hasResponse = watch(request, overdueNanos);
        return client.sendAsync(request, body(request))
                .whenComplete((response, error) -> hasResponse.complete(error == null));
    }

    private CompletableFuture<Boolean> watch(HttpRequest request, long overdueNanos) {
        CompletableFuture<Boolean> hasResponse = new CompletableFuture<>();
        var unused = hasResponse
                .completeOnTimeout(false, overdueNanos, TimeUnit.NANOSECONDS)
                .thenAccept(inTime -> ended(request, inTime));
        return hasResponse;
    }

    private static HttpResponse.BodyHandler<byte[]> body(HttpRequest request) {
        return TimedBody.within(request.timeout().orElseThrow().toNanos(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private void ended(HttpRequest request, boolean hasResponse) {
        String server = request.uri().getRawAuthority();
        if (hasResponse) {
            servers.add(server);
        } else if (servers.contains(server)) {
            replaceClient();
        }
    }

    private synchronized void replaceClient() {
        if (System.nanoTime() - createdAt >= LIFETIME_NANOS_MIN) {
            createdAt = System.nanoTime();
            servers.clear();
            client = builder.build();
        }
    }
}
