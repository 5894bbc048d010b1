package dev.ariadne.kvstore.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with the JDK's HTTP client, and discards its idle connections when a connection fails. After a server has lost power, all
 * connections to it are dead, and each of them would otherwise fail one more request. The JDK cannot empty a client's pool, so this class retires
 * the client. A retired client stops when its last request has ended, and the next request creates another client. Thread-safe.
 */
final class ConnectionPool {
    /** Limits the rate of replacements, because each of them also discards the connections to the healthy servers. */
    private static final long LIFETIME_NANOS_MIN = TimeUnit.SECONDS.toNanos(2);

    /** A pool counts as unused after this time without a new request. */
    private static final long UNUSED_MILLIS = 500;

    /** One client of the JDK. The pool's lock guards the mutable state. */
    private static final class Generation {
        final StoppableHttpClient client;
        final long createdAt = System.nanoTime();

        /** The servers to which this client may have idle connections. */
        final Set<String> servers = new HashSet<>();

        int inFlight;

        Generation(HttpClient.Builder builder) {
            client = new StoppableHttpClient(builder);
        }
    }

    private final HttpClient.Builder builder;
    private @Nullable Generation current;
    private long requestCount;

    /** @param builder must have an executor, because the threads of the default executor can outlive a stopped client */
    ConnectionPool(HttpClient.Builder builder) {
        this.builder = builder;
        current = new Generation(builder);
    }

    /** Sends a request, whose timeout applies to the whole response. A cancellation interrupts the calling thread. */
    HttpResponse<byte[]> send(HttpRequest request, Attempt attempt) throws IOException, InterruptedException {
        Cancellation cancellation = attempt.cancellation();
        Generation generation = acquire(cancellation);
        CompletableFuture<Boolean> hasResponse = watch(request, attempt);
        Runnable abort = Thread.currentThread()::interrupt;
        cancellation.add(abort);
        try {
            HttpResponse<byte[]> response = generation.client.http.send(request, body(request));
            hasResponse.complete(true);
            return response;
        } catch (InterruptedException e) {
            if (cancellation.isCancelled()) {
                throw new IOException("the client was closed", e);
            }
            throw e;
        } finally {
            cancellation.remove(abort);
            if (cancellation.isCancelled()) {
                var unused = Thread.interrupted(); // this thread may run the callbacks of other clients next
            }
            hasResponse.complete(false);
            release(generation);
        }
    }

    CompletableFuture<HttpResponse<byte[]>> sendAsync(HttpRequest request, Attempt attempt) throws IOException {
        Generation generation = acquire(attempt.cancellation());
        CompletableFuture<Boolean> hasResponse = watch(request, attempt);
        CompletableFuture<HttpResponse<byte[]>> sent = generation.client.http.sendAsync(request, body(request));
        Runnable abort = () -> sent.cancel(true);
        attempt.cancellation().add(abort);
        return sent.whenComplete((response, error) -> {
            attempt.cancellation().remove(abort);
            hasResponse.complete(error == null);
            release(generation);
        });
    }

    /** Checks the cancellation under the lock, so that a late request of a closed client cannot undo {@link #retire}. */
    private synchronized Generation acquire(Cancellation cancellation) throws ConnectException {
        if (cancellation.isCancelled()) {
            throw new ConnectException("the client was closed");
        } else if (current == null) {
            try {
                current = new Generation(builder);
            } catch (UncheckedIOException e) {
                throw new ConnectException(e.getMessage());
            }
        }
        requestCount++;
        current.inFlight++;
        return current;
    }

    private synchronized void release(Generation generation) {
        if (--generation.inFlight == 0 && !generation.equals(current)) {
            generation.client.stop();
        }
    }

    /** Releases the connections and the thread of the current client, once its requests have ended. The pool stays usable. */
    synchronized void retire() {
        if (current != null && current.inFlight == 0) {
            current.client.stop();
        }
        current = null;
    }

    /** Retires the current client after a moment, unless another request starts before then. */
    synchronized void retireIfUnused() {
        long countBefore = requestCount;
        CompletableFuture.delayedExecutor(UNUSED_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> retireIfUnusedSince(countBefore));
    }

    private synchronized void retireIfUnusedSince(long countBefore) {
        if (requestCount == countBefore) {
            retire();
        }
    }

    /** Counts the connection as failed when the attempt is overdue, although the request keeps waiting. */
    private CompletableFuture<Boolean> watch(HttpRequest request, Attempt attempt) {
        CompletableFuture<Boolean> hasResponse = new CompletableFuture<>();
        var unused = hasResponse
                .completeOnTimeout(false, attempt.overdueNanos(), TimeUnit.NANOSECONDS)
                .thenAccept(inTime -> ended(request, attempt, inTime));
        return hasResponse;
    }

    private static HttpResponse.BodyHandler<byte[]> body(HttpRequest request) {
        return TimedBody.within(request.timeout().orElseThrow().toNanos(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private synchronized void ended(HttpRequest request, Attempt attempt, boolean hasResponse) {
        if (current == null || attempt.cancellation().isCancelled()) {
            return;
        }
        String server = request.uri().getRawAuthority();
        if (hasResponse) {
            current.servers.add(server);
        } else if (current.servers.contains(server) && System.nanoTime() - current.createdAt >= LIFETIME_NANOS_MIN) {
            retire();
        }
    }
}
