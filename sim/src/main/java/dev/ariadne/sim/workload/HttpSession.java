package dev.ariadne.sim.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.gson.JsonElement;
import com.google.gson.Strictness;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.HttpScript.Cookies;
import dev.ariadne.sim.workload.SharedSession.Dialect;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the requests of one operation of an {@link HttpScript}, and keeps that operation's cookies and saved values. Simulated threads may share a session. */
final class HttpSession {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int REDIRECTS_MAX = 10;
    private static final int LOGINS_MAX = 3;
    private static final int BODY_CHARS_SHOWN = 300;

    /** The names of the shared or built-in values that this session must not use. */
    final Set<String> hidden = new TreeSet<>();

    /** Is null if the script leaves the choice to {@link ScriptDefaults}. */
    @Nullable
    Cookies cookieMode;

    private final SharedSession shared;
    private final HttpScript script;
    private final String id;
    private final Map<String, Saved> saved = new LinkedHashMap<>();
    private CookieJar cookies;
    private int loginGeneration;

    /** @param base the URL to which the value is relative, if the value is a Location */
    record Saved(String text, @Nullable URI base) {}

    /**
     * The last response to a request.
     *
     * @param route the requested URL, followed by the target of each redirect
     * @param isSeeOther whether the service has completed the request, and has redirected the client to its result
     * @param diversion is present if the request has not reached its handler, in which case the status is 0
     */
    record Response(
            String request,
            int status,
            HttpHeaders headers,
            String body,
            List<URI> route,
            boolean isSeeOther,
            @Nullable Diversion diversion) {
        /** Returns whether the status means that the same request may succeed later. */
        boolean isTemporary() {
            if (diversion != null) {
                return diversion.isTemporary;
            }
            return status >= 500 || status == 408 || status == 409 || status == 423 || status == 425 || status == 429;
        }

        boolean isNotFound() {
            return status == 404 || status == 410;
        }

        boolean isRedirected() {
            return route.size() > 1;
        }

        URI uri() {
            return route.get(route.size() - 1);
        }

        Response diverted(String reason, boolean isTemporary) {
            return new Response(
                    request, 0, headers, body, route, false, new Diversion(this + ". " + reason, isTemporary));
        }

        @Override
        public String toString() {
            return diversion != null
                    ? diversion.text
                    : request + " returned " + status + " with \"" + Ascii.truncate(body, BODY_CHARS_SHOWN, "...")
                            + "\"";
        }
    }

    /** Describes a login page or a maintenance page, which acknowledges nothing regardless of its status. */
    record Diversion(String text, boolean isTemporary) {}

    HttpSession(SharedSession shared, String id, CookieJar cookies) {
        this.shared = shared;
        this.id = id;
        this.cookies = cookies;
        script = shared.script;
        cookieMode = script.cookies;
        loginGeneration = shared.generation;
    }

    /** Returns a version 4 UUID that depends only on the ID of an operation. */
    static String uuidOf(String id) {
        ByteBuffer hash =
                ByteBuffer.wrap(Hashing.murmur3_128().hashString(id, UTF_8).asBytes());
        long withVersion = (hash.getLong() & ~0xf000L) | 0x4000L;
        long withVariant = (hash.getLong() >>> 2) | Long.MIN_VALUE;
        return new UUID(withVersion, withVariant).toString();
    }

    static String wordOf(String id) {
        return id.replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /** Forgets the operation's own cookies and saved values. */
    void reset() {
        SimThread.simulate(() -> {
            cookies = new CookieJar();
            saved.clear();
        });
    }

    void save(String name, String value, @Nullable URI base) {
        saved.put(name, new Saved(value, shared.isLegacy() ? null : base));
    }

    /** Makes the saved values visible to all operations. */
    void share() {
        SimThread.simulate(() -> shared.saved.putAll(saved));
    }

    /** Returns a copy of the values that this operation has saved. */
    Map<String, String> savedValues() {
        return textsOf(saved);
    }

    static Map<String, String> textsOf(Map<String, Saved> values) {
        return SimThread.simulate(() -> new LinkedHashMap<>(Maps.transformValues(values, Saved::text)));
    }

    private Map<String, Saved> visible() {
        Map<String, Saved> all = new LinkedHashMap<>(shared.saved);
        all.keySet().removeAll(hidden);
        all.putAll(saved);
        return all;
    }

    Placeholders placeholders() {
        return SimThread.simulate(() -> {
            Map<String, String> builtIn =
                    Map.of(Placeholders.ID, id, Placeholders.UUID, uuidOf(id), Placeholders.WORD, wordOf(id));
            return new Placeholders(
                    new TreeMap<>(Maps.filterKeys(
                            builtIn,
                            name -> !script.names.contains(name)
                                    && !shared.literalNames.contains(name)
                                    && !hidden.contains(name))),
                    textsOf(visible()));
        });
    }

    String fill(String template) {
        return SimThread.simulate(() -> placeholders().text(template));
    }

    boolean hasSaved(Set<String> names) {
        return SimThread.simulate(() -> visible().keySet().containsAll(names));
    }

    boolean hasCookies() {
        return hasOwnCookies() || !shared.cookies.all().isEmpty();
    }

    boolean hasOwnCookies() {
        return !cookies.all().isEmpty();
    }

    /** Returns a text that is equal for two sessions if they would send the same request. */
    String keyOf(ScriptRequest request) {
        return request.method + " " + uriOf(request, 0)
                + fill(" " + request.body + " " + script.headers + " " + request.headers) + cookies.all();
    }

    Optional<JsonElement> jsonOf(Response response) {
        // Some services prefix their JSON, so that a browser cannot run it as a script.
        Optional<JsonElement> strict = StrictJson.parse(response.body.replaceFirst("^\\)]}',?\n", ""));
        if (strict.isPresent() || (shared.isStrict() && !shared.isLegacy())) {
            return strict;
        }
        Optional<JsonElement> lenient = StrictJson.parse(response.body, Strictness.LENIENT)
                .filter(value -> value.isJsonObject() || value.isJsonArray());
        lenient.ifPresent(any -> SharedSession.warn(
                "A response of " + script.base + " is not valid JSON. A strict test fails, and shows the response."));
        return lenient;
    }

    /**
     * Sends a request, and follows the redirects that the request does not expect. If the shared login has expired, repeats the login and the request.
     *
     * @param instance selects one of the script's URLs, modulo their number
     */
    Response send(ScriptRequest request, int instance) throws IOException, InterruptedException {
        boolean mayLogIn = true;
        for (int attempt = 1; ; attempt++) {
            int generation = shared.generation;
            if (loginGeneration != generation && !request.isShared) {
                cookies.remove(shared.cookies.all()); // the login page may have begun an anonymous session
                loginGeneration = generation;
            }
            Response response = sendWithCookies(request, instance);
            if (!SimThread.simulate(() -> needsLogin(request, response))) {
                return shared.isLegacy() || !response.isRedirected() ? response : checkDestination(request, response);
            } else if (!mayLogIn) {
                return response.diverted(
                        "The service still demands a login, although the script has just repeated its login.", true);
            }
            mayLogIn = !shared.logInAgain(generation, instance) && attempt < LOGINS_MAX;
            if (response.isSeeOther
                    && Redirects.isResult(response.route.get(0), response.route.get(1))
                    && !Redirects.isLoginPath(Redirects.pathOf(response.route.get(1)))) {
                return response.diverted("The login expired after the request, which may have taken effect.", true);
            }
        }
    }

    private boolean needsLogin(ScriptRequest request, Response response) {
        return !request.isLogin
                && !shared.logins.isEmpty()
                && ((response.status == HttpURLConnection.HTTP_UNAUTHORIZED && !request.accepts(response.status))
                        || endsOnLoginPage(request, response));
    }

    private boolean endsOnLoginPage(ScriptRequest request, Response response) {
        URI requested = response.route.get(0);
        URI page = targetOf(response).orElse(response.uri());
        String path = Redirects.pathOf(page);
        if (path.equals(requested.getPath())) { // a rejected login returns to its form
            return request.isLogin && response.isSeeOther && Redirects.isLoginPage(requested, page, response.body);
        }
        return !script.mayEndOnLoginPage(request)
                && (Redirects.isLoginPage(requested, page, response.body)
                        || shared.logins.stream()
                                .anyMatch(login -> login.isWrite()
                                        && path.equals(uriOf(login, 0).getPath())));
    }

    /** Decides whether the page at the end of a redirect is the result of the request. */
    private Response checkDestination(ScriptRequest request, Response response) {
        boolean passes = SimThread.simulate(() -> wouldPass(request, response));
        if (passes && (!request.isWrite() || request.identifiesBody)) {
            return response;
        }
        boolean isLoginPage = SimThread.simulate(() -> endsOnLoginPage(request, response));
        boolean isUnusual = (isLoginPage || !Redirects.isResult(response.route.get(0), response.uri()))
                && isUnusuallyRedirected(request);
        if (!isUnusual && !(isLoginPage && request.isWrite())) {
            return response;
        }
        String reason = isLoginPage
                ? "That is a login page, which acknowledges nothing. Log in with asLogin(), or list the redirect in expectStatus if it means success."
                : "The service does not usually redirect this request. Call followingRedirects(true) if that page is its result.";
        boolean isOutage = isUnusual
                && (isLoginPage || shared.faultsAreActive() || Redirects.isNotice(response.uri(), response.body));
        if (!passes || isOutage || request.isLogin || shared.isStrict()) {
            return response.diverted(reason, !isLoginPage);
        }
        SharedSession.warn(request + " was redirected to " + Redirects.pathOf(response.uri())
                + ", and counted as a success. " + reason);
        return response;
    }

    private boolean wouldPass(ScriptRequest request, Response response) {
        HttpSession copy = new HttpSession(shared, id, cookies);
        copy.saved.putAll(saved);
        copy.hidden.addAll(hidden);
        return request.check(response, copy).isEmpty();
    }

    private boolean isUnusuallyRedirected(ScriptRequest request) {
        return script.followsRedirects == null
                && (shared.defaults == null ? !request.isWrite() : shared.defaults.isDirect(request));
    }

    private Response sendWithCookies(ScriptRequest request, int instance) throws IOException, InterruptedException {
        Cookies chosen = cookieMode;
        ScriptDefaults defaults = shared.defaults;
        if (chosen != null || shared.isLegacy()) {
            return follow(request, instance, () -> chosen == null ? Cookies.ALL : chosen);
        } else if (defaults != null && !request.isShared) {
            return follow(request, instance, defaults::cookies);
        }
        // No trial covers this request. A forbidden request has had no effect, so it can be repeated with fewer
        // cookies.
        boolean hadCookies = hasCookies();
        Response first = follow(request, instance, () -> Cookies.ALL);
        if (hadCookies
                && first.status == HttpURLConnection.HTTP_FORBIDDEN
                && !first.isSeeOther
                && !request.accepts(first.status)) {
            for (Cookies mode : List.of(Cookies.SCOPED, Cookies.NONE)) {
                Response response = follow(request, instance, () -> mode);
                if (response.status != first.status) {
                    return response;
                }
            }
        }
        return first;
    }

    private Response follow(ScriptRequest request, int instance, Supplier<Cookies> mode)
            throws IOException, InterruptedException {
        String name =
                SimThread.simulate(() -> request.method + " " + placeholders().path(request.path));
        URI uri = SimThread.simulate(() -> uriOf(request, instance));
        String origin = Redirects.originOf(uri);
        List<URI> route = new ArrayList<>();
        boolean isSeeOther = false;
        while (true) {
            route.add(uri);
            String current = Redirects.originOf(uri);
            boolean isTrusted = shared.isLegacy()
                    || current.equals(origin)
                    || script.isInstance(uri)
                    || SimThread.simulate(() -> shared.adoptedOrigins.contains(current));
            URI scope = script.onInstance(uri, 0);
            HttpRequest built = build(request, uri, isSeeOther, isTrusted, cookiesFor(scope, mode, isTrusted));
            HttpResponse<String> received = await(shared.client.sendAsync(built, HttpResponse.BodyHandlers.ofString()));
            int status = received.statusCode();
            if (!isTrusted && demandsCredentials(request, status)) {
                SimThread.simulate(() -> shared.adoptedOrigins.add(current));
                shared.reportGap(
                        current,
                        "sent its credentials to " + current
                                + ", which demanded them after a redirect. List all instances in HttpScript.to(url, otherUrls...)");
                route.remove(route.size() - 1);
                continue;
            }
            String remark = isTrusted ? "" : " (without credentials, because HttpScript.to does not list that origin)";
            Response response = new Response(
                    route.size() == 1 ? name : name + ", redirected to " + uri + remark + ",",
                    status,
                    received.headers(),
                    received.body(),
                    List.copyOf(route),
                    isSeeOther,
                    null);
            if (shared.dialect == Dialect.RELEASE_0_4) {
                return response;
            }
            for (String header : received.headers().allValues("set-cookie")) {
                cookies.put(scope, header, shared.isLegacy());
            }
            Optional<URI> target = request.accepts(status) || Boolean.FALSE.equals(script.followsRedirects)
                    ? Optional.empty()
                    : targetOf(response);
            if (target.isEmpty()) {
                return response;
            } else if (route.size() > REDIRECTS_MAX) {
                // During an election, two nodes may each name the other as the leader.
                throw new IOException(name + " was redirected more than " + REDIRECTS_MAX + " times.");
            }
            isSeeOther |= status == 303 || (status < 303 && request.method.equals("POST"));
            uri = target.get();
        }
    }

    /** Only a script in the form of version 0.5, which sent credentials everywhere, may rely on such a demand. */
    private boolean demandsCredentials(ScriptRequest request, int status) {
        return (status == HttpURLConnection.HTTP_UNAUTHORIZED || status == HttpURLConnection.HTTP_FORBIDDEN)
                && !request.accepts(status)
                && script.sharedRequests.isEmpty()
                && script.urls.size() == 1
                && script.followsRedirects == null
                && (hasCookies() || Redirects.isCredential(script.headers.keySet() + " " + request.headers.keySet()));
    }

    private Optional<URI> targetOf(Response response) {
        return response.headers
                .firstValue("location")
                .filter(any -> Redirects.STATUSES.contains(response.status))
                .map(location -> shared.isLegacy()
                        ? response.uri().resolve(location)
                        : Redirects.resolve(response.uri(), location));
    }

    private URI uriOf(ScriptRequest request, int instance) {
        String path = placeholders().path(request.path);
        if (request.path.startsWith("/")) {
            return URI.create(script.urlOf(instance) + path);
        }
        URI base = Placeholders.namesIn(request.path).stream()
                .findFirst()
                .map(visible()::get)
                .map(Saved::base)
                .orElse(URI.create(script.base + "/"));
        return script.onInstance(Redirects.resolve(base, path), instance);
    }

    private List<String> cookiesFor(URI uri, Supplier<Cookies> choice, boolean isTrusted) throws IOException {
        Cookies mode = hasCookies() ? choice.get() : Cookies.NONE;
        if (mode == Cookies.ALL && !isTrusted) {
            mode = Cookies.SCOPED;
        }
        return CookieJar.merge(cookies.get(uri, mode), shared.cookies.get(uri, mode));
    }

    private HttpRequest build(
            ScriptRequest request, URI uri, boolean isSeeOther, boolean isTrusted, List<String> pairs) {
        Map<String, String> headers = SimThread.simulate(() -> headersOf(request, isTrusted, pairs));
        HttpRequest.Builder builder = HttpRequest.newBuilder(uri);
        if (isSeeOther || request.body.isEmpty()) {
            boolean becomesGet = isSeeOther && (shared.isLegacy() || !request.method.equals("HEAD"));
            builder.method(becomesGet ? "GET" : request.method, BodyPublishers.noBody());
        } else {
            String type = headers.getOrDefault("content-type", "application/json");
            String body = SimThread.simulate(() ->
                    shared.isLegacy() ? fill(request.body) : placeholders().body(request.body, type));
            builder.method(request.method, BodyPublishers.ofString(body)).setHeader("content-type", type);
        }
        headers.forEach(builder::setHeader);
        return builder.build();
    }

    private Map<String, String> headersOf(ScriptRequest request, boolean isTrusted, List<String> pairs) {
        Placeholders values = placeholders();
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
        if (!pairs.isEmpty()) {
            String explicit = headers.remove("cookie");
            boolean expectsRejection =
                    !request.statuses.isEmpty() && request.statuses.stream().allMatch(status -> status >= 400);
            if (explicit != null && (shared.isLegacy() || explicit.isEmpty() || expectsRejection)) {
                headers.put("cookie", explicit);
            } else {
                List<String> preferred = explicit == null
                        ? List.of()
                        : Splitter.on(';').trimResults().omitEmptyStrings().splitToList(explicit);
                headers.put("cookie", String.join("; ", CookieJar.merge(preferred, pairs)));
            }
        }
        return headers;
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
