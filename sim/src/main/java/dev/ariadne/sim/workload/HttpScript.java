package dev.ariadne.sim.workload;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * An operation that consists of HTTP requests. It succeeds if every response has a status from 200 to 299 and arrives within ten seconds. In paths,
 * headers, bodies and expected texts, <code>{id}</code> stands for the ID of the operation.
 *
 * <pre>{@code
 * sim.workload("user", HttpScript.to("http://shop:8080")
 *         .put("/orders/{id}", "{\"item\": \"book\"}")
 *         .get("/orders/{id}").expect("book"));
 * }</pre>
 */
public final class HttpScript implements Workload.Setup {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int BODY_CHARS_SHOWN = 300;

    private final String base;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final List<Request> requests = new ArrayList<>();

    private record Request(String method, String path, String body, List<Expectation> expectations) {}

    /** @param declaration has the stack of the test's line, which a failure names */
    private record Expectation(String text, Throwable declaration) {}

    private HttpScript(String base) {
        this.base = base;
    }

    /** Returns an empty script for a service, such as {@code http://shop:8080}. */
    public static HttpScript to(String baseUrl) {
        checkArgument(
                baseUrl.matches("https?://[^/\\s]+(/\\S*)?"),
                "HttpScript.to needs a URL such as http://shop:8080, but got \"%s\".",
                baseUrl);
        return new HttpScript(baseUrl.replaceFirst("/$", ""));
    }

    /** Adds a header to all requests. Unless you set {@code Content-Type}, a request with a body has the type {@code application/json}. */
    public HttpScript header(String name, String value) {
        headers.put(Ascii.toLowerCase(name), value);
        return this;
    }

    public HttpScript get(String path) {
        return request("GET", path, "");
    }

    public HttpScript post(String path, String body) {
        return request("POST", path, body);
    }

    public HttpScript put(String path, String body) {
        return request("PUT", path, body);
    }

    /** Adds a request with any method. Its body may be empty. */
    public HttpScript request(String method, String path, String body) {
        checkArgument(path.startsWith("/"), "The path of a request must begin with a slash, but is \"%s\".", path);
        requests.add(new Request(method, path, body, new ArrayList<>()));
        return this;
    }

    /** Fails the run if the previous request succeeds, but its response lacks the text. */
    public HttpScript expect(String text) {
        checkState(!requests.isEmpty(), "HttpScript.expect must follow a request.");
        requests.get(requests.size() - 1).expectations.add(new Expectation(text, new Throwable()));
        return this;
    }

    @Override
    public Workload.Operation open() {
        checkState(!requests.isEmpty(), "The script for %s has no request. Add one with get, post or put.", base);
        HttpClient client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
        return id -> {
            for (Request request : requests) {
                send(client, request, id);
            }
        };
    }

    private void send(HttpClient client, Request request, String id) throws IOException, InterruptedException {
        String path = request.path.replace("{id}", id);
        HttpRequest.Builder builder = HttpRequest.newBuilder(URI.create(base + path));
        if (request.body.isEmpty()) {
            builder.method(request.method, BodyPublishers.noBody());
        } else {
            builder.method(request.method, BodyPublishers.ofString(request.body.replace("{id}", id)))
                    .setHeader("content-type", "application/json");
        }
        headers.forEach((name, value) -> builder.setHeader(name, value.replace("{id}", id)));
        HttpResponse<String> response = await(client.sendAsync(builder.build(), HttpResponse.BodyHandlers.ofString()));
        String result = request.method + " " + path + " returned " + response.statusCode() + " with \""
                + Ascii.truncate(response.body(), BODY_CHARS_SHOWN, "...") + "\"";
        if (response.statusCode() / 100 != 2) {
            throw new IOException(result);
        }
        for (Expectation expectation : request.expectations) {
            String text = expectation.text.replace("{id}", id);
            if (!response.body().contains(text)) {
                AssertionError error = new AssertionError(result + ", which does not contain \"" + text + "\".");
                error.setStackTrace(expectation.declaration.getStackTrace());
                throw error;
            }
        }
    }

    /** The timeout of a request would not cover the body of its response. */
    private static <T> T await(CompletableFuture<T> response) throws IOException, InterruptedException {
        try {
            return response.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException e) {
            response.cancel(true);
            throw new IOException("No response within " + TIMEOUT.toSeconds() + " s.", e);
        }
    }
}
