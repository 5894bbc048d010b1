package dev.ariadne.sim.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.net.HttpCookie;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends the requests of one operation of an {@link HttpScript}, and keeps that operation's cookies and saved values. */
final class HttpSession {
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    static final String ID = "id";

    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int REDIRECTS_MAX = 10;
    private static final int BODY_CHARS_SHOWN = 300;

    private final HttpScript script;
    private final HttpClient client;
    private final Map<String, String> values = new LinkedHashMap<>();
    private final Map<String, String> cookies = new LinkedHashMap<>();

    /**
     * The last response to a request.
     *
     * @param isSeeOther whether the service has completed the request, and has redirected the client to its result
     */
    record Response(String request, int status, HttpHeaders headers, String body, boolean isSeeOther) {
        /** Returns whether the status means that the same request may succeed later. */
        boolean isTemporary() {
            return status >= 500 || status == 408 || status == 409 || status == 423 || status == 425 || status == 429;
        }

        boolean isNotFound() {
            return status == 404 || status == 410;
        }

        /** Returns the value at a JSON Pointer. A string has no quotes, and null counts as absent. */
        Optional<String> json(String pointer) {
            return element(pointer)
                    .filter(found -> !found.isJsonNull())
                    .map(found -> found.isJsonPrimitive() ? found.getAsString() : found.toString());
        }

        Optional<JsonElement> element(String pointer) {
            JsonElement value;
            try {
                value = JsonParser.parseString(body);
            } catch (JsonParseException e) {
                return Optional.empty();
            }
            for (String token : Splitter.on('/').split(pointer.substring(1))) {
                Integer index = Ints.tryParse(token);
                if (value instanceof JsonObject object) {
                    value = object.get(token.replace("~1", "/").replace("~0", "~"));
                } else if (value instanceof JsonArray array && index != null && index >= 0 && index < array.size()) {
                    value = array.get(index);
                } else {
                    return Optional.empty();
                }
            }
            return Optional.ofNullable(value);
        }

        @Override
        public String toString() {
            return request + " returned " + status + " with \"" + Ascii.truncate(body, BODY_CHARS_SHOWN, "...") + "\"";
        }
    }

    HttpSession(HttpScript script, HttpClient client, String id) {
        this.script = script;
        this.client = client;
        values.put(ID, id);
    }

    /** Forgets the cookies and the saved values. */
    void reset() {
        cookies.clear();
        values.keySet().removeIf(name -> !name.equals(ID));
    }

    void save(String name, String value) {
        values.put(name, value);
    }

    boolean hasSaved(Set<String> names) {
        return values.keySet().containsAll(names);
    }

    boolean hasCookies() {
        return !cookies.isEmpty();
    }

    /** Returns a text that is equal for two sessions if they would send the same request. */
    String keyOf(ScriptRequest request) {
        return fill(request + " " + request.body + " " + script.headers + " " + request.headers) + cookies;
    }

    /** Replaces the placeholders that have a value. */
    String fill(String template) {
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(values.getOrDefault(found.group(1), found.group())));
    }

    /** Counts the occurrences of a text. A value at either end must not be part of a longer number, so that user-1 does not match user-10. */
    long count(String template, String body) {
        String text = fill(template);
        String before = template.startsWith("{") && text.matches("(?s)\\d.*") ? "(?<!\\d)" : "";
        String after = template.endsWith("}") && text.matches("(?s).*\\d") ? "(?!\\d)" : "";
        return Pattern.compile(before + Pattern.quote(text) + after)
                .matcher(body)
                .results()
                .count();
    }

    /** A saved value at the start of a path is a URL. Any other saved value is data, which needs escaping. */
    private String fillPath(String template) {
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            String value = fill(found.group());
            boolean isData = found.start() > 0 && !found.group(1).equals(ID);
            return Matcher.quoteReplacement(
                    isData ? URLEncoder.encode(value, UTF_8).replace("+", "%20") : value);
        });
    }

    /** Sends a request, and follows the redirects that the request does not expect. */
    Response send(ScriptRequest request) throws IOException, InterruptedException {
        String path = SimThread.simulate(() -> fillPath(request.path));
        URI uri = request.path.startsWith("/")
                ? URI.create(script.base + path)
                : URI.create(script.base + "/").resolve(path);
        String name = request.method + " " + path;
        boolean isSeeOther = false;
        for (int redirects = 0; ; redirects++) {
            HttpResponse<String> response =
                    await(client.sendAsync(build(request, uri, isSeeOther), HttpResponse.BodyHandlers.ofString()));
            response.headers().allValues("set-cookie").forEach(this::keepCookie);
            int status = response.statusCode();
            Optional<String> location = response.headers().firstValue("location");
            if (!REDIRECTS.contains(status) || request.accepts(status) || location.isEmpty()) {
                return new Response(
                        redirects == 0 ? name : name + ", redirected to " + uri + ",",
                        status,
                        response.headers(),
                        response.body(),
                        isSeeOther);
            } else if (redirects == REDIRECTS_MAX) {
                // During an election, two nodes may each name the other as the leader.
                throw new IOException(name + " was redirected more than " + REDIRECTS_MAX + " times.");
            }
            isSeeOther |= status == 303 || (status < 303 && request.method.equals("POST"));
            uri = uri.resolve(location.get());
        }
    }

    private HttpRequest build(ScriptRequest request, URI uri, boolean isSeeOther) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri);
        if (isSeeOther || request.body.isEmpty()) {
            builder.method(isSeeOther ? "GET" : request.method, BodyPublishers.noBody());
        } else {
            builder.method(request.method, BodyPublishers.ofString(fill(request.body)))
                    .setHeader("content-type", "application/json");
        }
        if (!cookies.isEmpty()) {
            builder.setHeader("cookie", String.join("; ", cookies.values()));
        }
        script.headers.forEach((name, value) -> {
            if (script.names.stream()
                    .allMatch(saved -> values.containsKey(saved) || !value.contains("{" + saved + "}"))) {
                builder.setHeader(name, fill(value));
            }
        });
        request.headers.forEach((name, value) -> builder.setHeader(name, fill(value)));
        return builder.build();
    }

    /** The JDK's CookieManager belongs to a client, whereas the operations share one client but not their cookies. */
    private void keepCookie(String header) {
        List<HttpCookie> parsed;
        try {
            parsed = HttpCookie.parse(header);
        } catch (IllegalArgumentException e) {
            return; // a browser ignores a malformed cookie too
        }
        for (HttpCookie cookie : parsed) {
            if (cookie.hasExpired()) {
                cookies.remove(cookie.getName());
            } else {
                cookies.put(cookie.getName(), header.replaceFirst(";.*", ""));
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
