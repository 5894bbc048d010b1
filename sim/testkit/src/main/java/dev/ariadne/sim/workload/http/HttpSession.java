package dev.ariadne.sim.workload.http;

import com.google.common.collect.Maps;
import dev.ariadne.sim.text.Secrets;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.http.SessionValues.Saved;
import dev.ariadne.sim.workload.load.OperationIds;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps the cookies, the saved values and the login of one operation of a script. Simulated threads may share a session. */
final class HttpSession implements SessionValues {
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final int LOGINS_MAX = 3;

    final String id;

    /** The names of the shared values that this session must not use. */
    final Set<String> hidden = new TreeSet<>();

    /** Is null if the script leaves the choice to {@link ScriptDefaults}. */
    @Nullable
    CookieMode cookieMode;

    private final SharedSession shared;
    private final Script script;
    private final Map<String, Saved> saved = new LinkedHashMap<>();

    /** Has one element for each attempt of a write that may have taken effect. */
    private final List<ScriptRequest> attempts = new ArrayList<>();

    private CookieJar cookies;
    private int loginGeneration;

    HttpSession(SharedSession shared, String id, CookieJar cookies) {
        this.shared = shared;
        this.id = id;
        this.cookies = cookies;
        script = shared.script;
        cookieMode = script.cookies;
        loginGeneration = shared.generation;
    }

    /** Forgets the operation's own cookies and saved values. */
    void reset() {
        SimThread.simulate(() -> {
            cookies = new CookieJar();
            saved.clear();
        });
    }

    @Override
    public void save(String name, Saved value) {
        Secrets.learn(name, value.text());
        saved.put(name, value);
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

    @Override
    public Placeholders placeholders() {
        return SimThread.simulate(() -> {
            Map<String, String> builtIn = Map.of(
                    Placeholders.ID,
                    id,
                    Placeholders.UUID,
                    OperationIds.uuidOf(id),
                    Placeholders.WORD,
                    OperationIds.wordOf(id));
            return new Placeholders(
                    new TreeMap<>(Maps.filterKeys(builtIn, name -> !script.names.contains(name))), textsOf(visible()));
        });
    }

    @Override
    public String fill(String template) {
        return SimThread.simulate(() -> placeholders().text(template));
    }

    boolean hasSaved(Set<String> names) {
        return SimThread.simulate(() -> visible().keySet().containsAll(names));
    }

    boolean hasCookies() {
        return hasOwnCookies() || !SimThread.simulate(shared.cookies::all).isEmpty();
    }

    boolean hasOwnCookies() {
        return !SimThread.simulate(cookies::all).isEmpty();
    }

    /** Returns a text that is equal for two sessions if they would send the same request. */
    String keyOf(ScriptRequest request) {
        return request.method + " " + uriOf(request, 0)
                + fill(" " + request.body + " " + script.headers + " " + request.headers) + cookies.all();
    }

    /**
     * Sends a request, and follows the redirects that the request does not expect.
     *
     * @param instance selects one of the script's URLs, modulo their number
     */
    Response send(ScriptRequest request, int instance) throws IOException, InterruptedException {
        if (request.isWrite()) {
            attempts.add(request);
        }
        Response response = sendLoggedIn(request, instance);
        if (response.diversion() != null) {
            attempts.remove(request);
        }
        return response;
    }

    /** If the shared login has expired, repeats the login and the request. */
    private Response sendLoggedIn(ScriptRequest request, int instance) throws IOException, InterruptedException {
        HttpTransport transport = new HttpTransport(script, shared, this);
        DestinationRule rule = new DestinationRule(script, shared, this);
        boolean mayLogIn = true;
        for (int attempt = 1; ; attempt++) {
            int generation = shared.generation;
            if (loginGeneration != generation && !request.isShared) {
                // The login page may have begun an anonymous session.
                SimThread.simulate(() -> cookies.remove(shared.cookies.all()));
                loginGeneration = generation;
            }
            Response response = transport.send(request, instance);
            if (!SimThread.simulate(() -> rule.needsLogin(request, response))) {
                return response.isRedirected()
                        ? rule.check(request, response, Collections.frequency(attempts, request) > 1)
                        : response;
            } else if (!mayLogIn) {
                return response.diverted(
                        "The service still demands a login, although the script has just repeated its login.", true);
            }
            mayLogIn = !shared.logInAgain(generation, instance) && attempt < LOGINS_MAX;
            if (response.isSeeOther()
                    && Redirects.isResult(
                            response.route().get(0), response.route().get(1))
                    && !Redirects.isLoginPath(Redirects.pathOf(response.route().get(1)))) {
                return response.diverted("The login expired after the request, which may have taken effect.", true);
            }
        }
    }

    /** Checks a response without saving its values. */
    boolean wouldPass(ScriptRequest request, Response response) {
        HttpSession copy = new HttpSession(shared, id, cookies);
        copy.saved.putAll(saved);
        copy.hidden.addAll(hidden);
        return request.check(response, copy).isEmpty();
    }

    URI uriOf(ScriptRequest request, int instance) {
        String path = placeholders().path(request.path);
        if (request.path.startsWith("/")) {
            return URI.create(Urls.encode(script.urlOf(instance) + path));
        }
        URI base = Placeholders.namesIn(request.path).stream()
                .findFirst()
                .map(visible()::get)
                .map(Saved::base)
                .orElse(URI.create(script.base + "/"));
        URI uri = Urls.requestable(() -> Urls.resolve(base, path))
                .orElseThrow(
                        () -> request.mistake(
                                "cannot be sent, because its saved value gives \"" + path
                                        + "\", which is not an HTTP URL. Correct the script: a path must begin with a slash, or with a saved URL."));
        return script.onInstance(uri, instance);
    }

    List<String> cookiesFor(URI uri, Supplier<CookieMode> choice, boolean isTrusted) {
        CookieMode chosen = hasCookies() ? choice.get() : CookieMode.NONE;
        CookieMode mode = chosen == CookieMode.ALL && !isTrusted ? CookieMode.SCOPED : chosen;
        if (mode == CookieMode.NONE) {
            return List.of();
        }
        Instant now = Instant.now(); // the simulated time of this machine, because the hooks are enabled
        return SimThread.simulate(
                () -> CookieJar.merge(cookies.get(uri, mode, now), shared.cookies.get(uri, mode, now)));
    }

    void keepCookies(URI scope, HttpHeaders headers) {
        for (String header : headers.allValues("set-cookie")) {
            Instant now = Instant.now();
            SimThread.simulate(() -> cookies.put(scope, header, now));
        }
    }
}
