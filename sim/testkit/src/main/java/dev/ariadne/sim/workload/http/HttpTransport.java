package dev.ariadne.sim.workload.http;

import com.google.common.base.Splitter;
import dev.ariadne.sim.hook.net.HeaderHooks;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Sends one request of a session, follows its redirects, and chooses the cookies and credentials for each origin. */
record HttpTransport(Script script, SharedSession shared, HttpSession session) {
    private static final int REDIRECTS_MAX = 10;

    Response send(ScriptRequest request, int instance) throws IOException, InterruptedException {
        CookieMode chosen = session.cookieMode;
        ScriptDefaults defaults = shared.defaults;
        if (chosen != null) {
            return follow(request, instance, () -> chosen);
        } else if (defaults != null && !request.isShared) {
            return follow(request, instance, defaults::cookies);
        }
        // No trial covers this request. A forbidden request has had no effect, so it can be repeated with fewer
        // cookies.
        boolean hadCookies = session.hasCookies();
        Response first = follow(request, instance, () -> CookieMode.ALL);
        if (hadCookies
                && first.status() == HttpURLConnection.HTTP_FORBIDDEN
                && !first.isSeeOther()
                && !request.accepts(first.status())) {
            for (CookieMode mode : List.of(CookieMode.SCOPED, CookieMode.NONE)) {
                Response response = follow(request, instance, () -> mode);
                if (response.status() != first.status()) {
                    return response;
                }
            }
        }
        return first;
    }

    private Response follow(ScriptRequest request, int instance, Supplier<CookieMode> mode)
            throws IOException, InterruptedException {
        String name = SimThread.simulate(
                () -> request.method + " " + session.placeholders().path(request.path));
        URI uri = SimThread.simulate(() -> session.uriOf(request, instance));
        List<URI> route = new ArrayList<>();
        boolean isSeeOther = false;
        while (true) {
            route.add(uri);
            boolean isTrusted = script.isInstance(uri);
            URI scope = script.onInstance(uri, 0);
            List<String> cookies = session.cookiesFor(scope, mode, isTrusted);
            Map<String, String> headers = SimThread.simulate(() -> headersOf(request, isTrusted, cookies));
            if (!isTrusted) {
                headers.remove("host");
            }
            HttpResponse<String> received = await(submit(request, uri, isSeeOther, headers));
            int status = received.statusCode();
            Response response = new Response(
                    describe(name, route, isTrusted),
                    status,
                    received.headers(),
                    received.body(),
                    List.copyOf(route),
                    isSeeOther,
                    null);
            SimThread.simulate(() -> Secrets.learn(response.wholeText()));
            session.keepCookies(scope, received.headers());
            boolean follows = !request.accepts(status) && !Boolean.FALSE.equals(script.followsRedirects);
            Optional<URI> target = follows ? response.target() : Optional.empty();
            if (target.isEmpty()) {
                return response;
            } else if (route.size() > REDIRECTS_MAX) {
                // During an election, two nodes may each name the other as the leader.
                throw new IOException(name + " was redirected more than " + REDIRECTS_MAX + " times.");
            }
            isSeeOther |= status == 303 || (status < 303 && request.method.equals("POST"));
            uri = Redirects.onVirtualHost(target.get(), uri, headers.get("host"));
        }
    }

    private static String describe(String request, List<URI> route, boolean isTrusted) {
        String remark = isTrusted ? "" : " (without credentials; list that origin in HttpScript.to if it needs them)";
        return route.size() == 1
                ? request + remark
                : request + ", redirected to " + route.get(route.size() - 1) + remark + ",";
    }

    private CompletableFuture<HttpResponse<String>> submit(
            ScriptRequest request, URI uri, boolean isSeeOther, Map<String, String> headers) {
        if (isSeeOther || request.body.isEmpty()) {
            headers.remove("content-length"); // these headers describe a body, which a redirect may have dropped
            headers.remove("expect");
        }
        return HeaderHooks.withoutRestrictions(() -> shared.client.sendAsync(
                build(request, uri, isSeeOther, headers), HttpResponse.BodyHandlers.ofString()));
    }

    private HttpRequest build(ScriptRequest request, URI uri, boolean isSeeOther, Map<String, String> headers) {
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri);
        if (isSeeOther || request.body.isEmpty()) {
            boolean becomesGet = isSeeOther && !request.method.equals("HEAD");
            builder.method(becomesGet ? "GET" : request.method, BodyPublishers.noBody());
        } else {
            String type = headers.getOrDefault("content-type", "application/json");
            String body = SimThread.simulate(() -> session.placeholders().body(request.body, type));
            SimThread.simulate(() -> Secrets.learn(body));
            builder.method(request.method, BodyPublishers.ofString(body)).setHeader("content-type", type);
        }
        SimThread.simulate(() -> {
            Secrets.learn(uri.toString());
            headers.forEach(Secrets::learn);
        });
        headers.forEach(builder::setHeader);
        return builder.build();
    }

    private Map<String, String> headersOf(ScriptRequest request, boolean isTrusted, List<String> pairs) {
        Placeholders values = session.placeholders();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        script.headers.forEach((name, value) -> {
            if (Placeholders.namesIn(value).stream()
                    .filter(script.names::contains)
                    .allMatch(values.saved()::containsKey)) {
                headers.put(name, values.header(value));
            }
        });
        request.headers.forEach((name, value) -> headers.put(name, values.header(value)));
        headers.keySet().removeIf(name -> !isTrusted && Redirects.isCredential(name));
        String explicit = headers.get("cookie");
        if (!pairs.isEmpty() && !"".equals(explicit)) { // an empty header requests the view of a guest
            List<String> preferred = explicit == null
                    ? List.of()
                    : Splitter.on(';').trimResults().omitEmptyStrings().splitToList(explicit);
            headers.put("cookie", String.join("; ", CookieJar.merge(preferred, pairs)));
        }
        return headers;
    }

    /** The timeout of a request would not cover the body of its response. */
    private static <T> T await(CompletableFuture<T> response) throws IOException, InterruptedException {
        try {
            return response.get(HttpSession.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException e) {
            response.cancel(true);
            throw new IOException("No response within " + HttpSession.TIMEOUT.toSeconds() + " s.", e);
        }
    }
}
