package dev.ariadne.sim.workload;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import com.google.gson.JsonElement;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.text.StrictJson;
import dev.ariadne.sim.workload.HttpSession.Saved;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An operation that consists of HTTP requests. In paths, headers, bodies and expected texts, <code>{id}</code> stands for the ID of the operation,
 * <code>{word}</code> for the letters and digits of that ID, <code>{uuid}</code> for a UUID that derives from the ID (see {@link #usingAllPlaceholders}),
 * and <code>{name}</code> for a saved value, which is escaped for its place. Each operation has its own cookies, and follows redirects.
 *
 * <pre>{@code
 * sim.workload("user", HttpScript.to("http://shop:8080")
 *         .put("/orders/{id}", "book for {id}").expectStatus(200, 201)
 *         .get("/orders/{id}").expectStatus(200).expect("book for {id}")
 *         .afterPowerLoss(shop)
 *         .get("/orders").expectCount("book for {id}", 1))
 *         .retrying();
 * }</pre>
 *
 * <p>An <em>outage</em> only fails the operation: no response within ten seconds, or the status 408, 409, 423, 425, 429 or 5xx. Any other response
 * that violates an expectation is <em>wrong</em>, and fails the run as an assertion does.
 */
public final class HttpScript implements Workload.Setup {
    /** The cookies that an operation returns to the service. */
    public enum Cookies {
        /** All cookies, regardless of their path, their domain and the attribute {@code Secure}. */
        ALL,
        /** The cookies that a browser would send. */
        SCOPED,
        /** Only an explicit {@code Cookie} header. */
        NONE
    }

    /** The URL of each instance, and that of the first one. */
    final List<String> urls;

    final String base;

    /** All requests in the order of their declaration. Each is also in one of the three other lists of requests. */
    final List<ScriptRequest> declared = new ArrayList<>();

    final List<ScriptRequest> sharedRequests = new ArrayList<>();
    final Map<String, String> headers = new LinkedHashMap<>();
    final List<ScriptRequest> requests = new ArrayList<>();
    final List<ScriptRequest> finalRequests = new ArrayList<>();
    final List<Machine> losingPower = new ArrayList<>();

    /** The names of all saved values, and of those that are saved before the final requests. */
    final Set<String> names = new TreeSet<>();

    final Set<String> namesOfOperation = new TreeSet<>();

    /** Whether the script checks its writes at the end of the run. */
    boolean isDurable;

    /** The explicit choices. Null leaves a choice to {@link ScriptDefaults}. */
    @Nullable
    Cookies cookies;

    @Nullable
    Boolean followsRedirects;

    /** The placeholders of paths, {@link #withHeader} and {@link #expectCount}, where braces are never literal. */
    private final Set<String> requiredNames = new TreeSet<>();

    /** Whether the script has a check other than {@link #expect}. */
    private boolean hasOtherChecks;

    private boolean usesAllPlaceholders;

    private HttpScript(List<String> urls) {
        this.urls = urls.stream().map(HttpScript::checkUrl).toList();
        base = this.urls.get(0);
    }

    /** Returns an empty script for a service, such as {@code http://shop:8080}. */
    public static HttpScript to(String baseUrl) {
        return new HttpScript(List.of(baseUrl));
    }

    /** Returns an empty script for several instances of one service. The requests alternate among the instances, which share cookies and credentials. */
    public static HttpScript to(String baseUrl, String otherUrl, String... furtherUrls) {
        return new HttpScript(Lists.asList(baseUrl, otherUrl, furtherUrls));
    }

    private static String checkUrl(String baseUrl) {
        checkArgument(
                baseUrl.matches("https?://[^/\\s]+(/\\S*)?"),
                "HttpScript.to needs a URL such as http://shop:8080, but got \"%s\".",
                baseUrl);
        return baseUrl.replaceFirst("/$", "");
    }

    /** Replaces <code>{word}</code> and <code>{uuid}</code> even if they occur only in bodies and common headers, where they could be ordinary text. */
    public HttpScript usingAllPlaceholders() {
        usesAllPlaceholders = true;
        return this;
    }

    /** Chooses the cookies that requests carry. The default is the first constant with which an operation succeeds in a run without faults. */
    public HttpScript cookies(Cookies mode) {
        cookies = mode;
        return this;
    }

    /**
     * Chooses whether requests follow redirects. By default they do, but a page that appears only after a fault, such as a maintenance page, counts as
     * an outage.
     */
    public HttpScript followingRedirects(boolean follows) {
        followsRedirects = follows;
        return this;
    }

    /**
     * Adds a header to all requests. A header that uses a saved value is omitted until that value exists. Unless you set {@code Content-Type}, a
     * request with a body has the type {@code application/json}.
     */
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

    public HttpScript patch(String path, String body) {
        return request("PATCH", path, body);
    }

    public HttpScript delete(String path) {
        return request("DELETE", path, "");
    }

    /** Adds a request with any method. Its body may be empty. Its path begins with a slash, or with a saved URL. */
    public HttpScript request(String method, String path, String body) {
        checkArgument(
                path.startsWith("/")
                        || (path.startsWith("{")
                                && Placeholders.BUILT_IN.stream()
                                        .noneMatch(name -> !names.contains(name) && path.startsWith("{" + name + "}"))),
                "The path of a request must begin with a slash, but is \"%s\".",
                path);
        checkPlaceholders(path);
        ScriptRequest request = new ScriptRequest(this, method, path, body);
        declared.add(request);
        (isDurable ? finalRequests : requests).add(request);
        return this;
    }

    /**
     * Makes all requests so far run only once, before the load and its faults. All operations see their saved values and cookies. If one of these
     * requests fails, the run fails.
     */
    public HttpScript once() {
        previous("once");
        return share("once", request -> true);
    }

    /**
     * Makes the previous request a login that all operations share. It runs before the load. If a request later gets the status 401 or is redirected
     * to the login page, the script repeats the login and then that request. Call this method after each request of a login that has several.
     */
    public HttpScript asLogin() {
        previous("asLogin").isLogin = true;
        return share("asLogin", request -> request.isLogin);
    }

    private HttpScript share(String method, Predicate<ScriptRequest> isShared) {
        checkState(!isDurable, "HttpScript.%s must precede afterRecovery and afterPowerLoss.", method);
        requests.forEach(request -> request.isShared = isShared.test(request));
        requests.removeIf(isShared);
        sharedRequests.clear();
        declared.stream().filter(request -> request.isShared).forEach(sharedRequests::add);
        return this;
    }

    /** Adds a header to the previous request only. */
    public HttpScript withHeader(String name, String value) {
        checkPlaceholders(value);
        previous("withHeader").headers.put(name, value);
        return this;
    }

    /**
     * Fails the run if the previous request returns another status, unless that status reports an outage. A listed status always counts as a
     * success, and a listed redirect is not followed. Without this call, a status outside 200 to 299 usually fails only the operation.
     */
    public HttpScript expectStatus(int status, int... alternatives) {
        for (int each : Ints.concat(new int[] {status}, alternatives)) {
            checkArgument(each >= 200 && each <= 599, "A status must be from 200 to 599, but is %s.", each);
            previous("expectStatus").statuses.add(each);
        }
        return this;
    }

    /** Fails the run if the previous request succeeds, but its response lacks the text. */
    public HttpScript expect(String text) {
        noteExpected("expect", text, !text.isEmpty());
        return check(
                "expect",
                (response, session) -> unless(
                        session.placeholders().count(text, response.body()) > 0,
                        "does not contain \"" + session.fill(text) + "\""));
    }

    /** Like {@link #expect}, but the text must occur exactly the given number of times. Pass 1 to detect a duplicate, or 0 to forbid the text. */
    public HttpScript expectCount(String text, int count) {
        checkArgument(
                !text.isEmpty() && count >= 0,
                "HttpScript.expectCount needs a text and a count of at least 0, but got \"%s\" and %s.",
                text,
                count);
        checkPlaceholders(text);
        noteExpected("expectCount", text, count > 0);
        return check("expectCount", (response, session) -> {
            long actual = session.placeholders().count(text, response.body());
            return unless(
                    actual == count,
                    "contains \"" + session.fill(text) + "\" " + (actual == 1 ? "once" : actual + " times")
                            + " instead of " + count);
        });
    }

    /**
     * Like {@link #expect}, but a member of the JSON response must equal the value. A value that looks like JSON, such as {@code false}
     * or {@code 42}, also requires that type. A string needs its quotes only if it looks like JSON.
     *
     * @param pointer a JSON Pointer, such as {@code /items/0/name}
     */
    public HttpScript expectJson(String pointer, String value) {
        checkPointer(pointer);
        noteExpected("expectJson", value, true);
        return check("expectJson", (response, session) -> {
            Optional<JsonElement> document = session.jsonOf(response);
            if (document.isEmpty()) {
                return Optional.of("has no value at " + pointer + ", because it is not valid JSON");
            }
            Optional<JsonElement> actual = StrictJson.at(document.get(), pointer);
            Optional<JsonElement> literal = session.placeholders().jsonLiteral(value);
            String text = session.fill(value);
            // As in version 0.5, pretty-printed JSON also matches a string with the same text.
            boolean requiresType = literal.isPresent() && value.matches("[^\\s{](.*\\S)?|\\{(\".*)?}");
            boolean isEqual =
                    (literal.isPresent() && actual.isPresent() && StrictJson.areEqual(actual.get(), literal.get()))
                            || (!requiresType
                                    && actual.flatMap(StrictJson::text).equals(Optional.of(text)));
            return unless(
                    isEqual,
                    "has " + actual.map(Object::toString).orElse("no value") + " at " + pointer + " instead of "
                            + literal.map(Object::toString).orElse("\"" + text + "\""));
        });
    }

    /** Saves the body of the previous response, without surrounding white space, as <code>{name}</code>. An empty body fails the run. */
    public HttpScript saveBody(String name) {
        return save(
                "saveBody",
                name,
                "body",
                (response, session) -> Optional.of(new Saved(response.body().strip(), null)));
    }

    /** Saves the value at a JSON Pointer, such as {@code /id}, of the previous response. A missing or empty value fails the run. */
    public HttpScript saveJson(String name, String pointer) {
        checkPointer(pointer);
        previous("saveJson").identifiesBody = true;
        return save(
                "saveJson",
                name,
                "value at " + pointer + " in valid JSON",
                (response, session) -> session.jsonOf(response)
                        .flatMap(document -> StrictJson.at(document, pointer))
                        .flatMap(StrictJson::text)
                        .map(text -> new Saved(text, null)));
    }

    /** Saves a header of the previous response. A missing or empty header fails the run. */
    public HttpScript saveHeader(String name, String header) {
        boolean isLocation = header.matches("(?i)(content-)?location");
        return save(
                "saveHeader",
                name,
                "header " + header,
                (response, session) -> response.headers()
                        .firstValue(header)
                        .map(text -> new Saved(text, isLocation ? response.uri() : null)));
    }

    /**
     * Repeats the previous request until its response is right, for a service that is eventually consistent. The operation fails after ten
     * seconds. The run fails if the response stays wrong without faults for three quarters of the {@linkplain Workload#recoveringWithin recovery
     * limit}.
     */
    public HttpScript eventually() {
        previous("eventually").isEventual = true;
        return this;
    }

    /**
     * Makes the following requests the final check. They run at the end of {@code Sim.run}, for each operation whose writes were all acknowledged.
     * They run again after three idle minutes, so they must be repeatable.
     * In such a script, a retry after an outage continues at the failed request, because a repeated write would hide the loss of the first one.
     */
    public HttpScript afterRecovery() {
        checkState(!isDurable, "A script can have only one call of afterRecovery or afterPowerLoss.");
        isDurable = true;
        namesOfOperation.addAll(names);
        return this;
    }

    /** Like {@link #afterRecovery}, but also checks after a power loss of the given servers. Odd seeds cut the power first, and even seeds last. */
    public HttpScript afterPowerLoss(Machine server, Machine... others) {
        losingPower.addAll(Lists.asList(server, others));
        return afterRecovery();
    }

    @Override
    public Workload.Operation open() {
        checkState(
                !isDurable && requests.stream().noneMatch(request -> request.isEventual),
                "A script with eventually, afterRecovery or afterPowerLoss must be passed directly to sim.workload.");
        return new ScriptRunner(this, ScriptRunner.Context.UNKNOWN);
    }

    /** Returns whether version 0.5 could run this script. */
    boolean fitsRelease05() {
        return sharedRequests.isEmpty()
                && !usesAllPlaceholders
                && cookies == null
                && followsRedirects == null
                && urls.size() == 1
                && requiredNames.stream().allMatch(name -> name.equals(Placeholders.ID) || names.contains(name));
    }

    boolean fitsRelease04() {
        return fitsRelease05()
                && !isDurable
                && !hasOtherChecks
                && requests.stream()
                        .allMatch(request ->
                                request.statuses.isEmpty() && request.headers.isEmpty() && !request.isEventual);
    }

    /** Returns whether a body or a header for all requests satisfies the condition. */
    boolean sends(Predicate<String> condition) {
        return headers.values().stream().anyMatch(condition)
                || declared.stream().anyMatch(request -> condition.test(request.body));
    }

    String urlOf(int instance) {
        return urls.get(Math.floorMod(instance, urls.size()));
    }

    boolean isInstance(URI uri) {
        return urls.stream().anyMatch(url -> Redirects.originOf(URI.create(url)).equals(Redirects.originOf(uri)));
    }

    /** Moves a URL of any instance to the given instance, and returns other URLs unchanged. */
    URI onInstance(URI uri, int instance) {
        String text = uri.toString();
        return urls.stream()
                .filter(url -> text.startsWith(url + "/"))
                .findFirst()
                .map(url -> URI.create(urlOf(instance) + text.substring(url.length())))
                .orElse(uri);
    }

    /** Returns whether a request is a logout or a registration, or precedes the script's first login. */
    boolean mayEndOnLoginPage(ScriptRequest request) {
        boolean isLoggedIn = !request.isShared && sharedRequests.stream().anyMatch(each -> each.isLogin);
        int firstLogin = Iterables.indexOf(
                declared, each -> each.isLogin || (each.isWrite() && Redirects.isLoginPath(each.path)));
        return Redirects.isAccountAction(request.path) || (!isLoggedIn && declared.indexOf(request) < firstLogin);
    }

    private void noteExpected(String method, String text, boolean identifiesBody) {
        previous(method).expected.add(text);
        previous(method).identifiesBody |= identifiesBody;
    }

    private HttpScript save(
            String method, String name, String part, BiFunction<Response, HttpSession, Optional<Saved>> read) {
        checkArgument(
                name.matches("\\w+") && !name.equals(Placeholders.ID),
                "The name of a saved value must be a word other than id, but is \"%s\".",
                name);
        checkArgument(
                names.contains(name) || declared.stream().noneMatch(request -> request.path.contains("{" + name + "}")),
                "An earlier path uses the built-in {%s}. Save the value under another name.",
                name);
        names.add(name);
        previous(method).saves().add(name);
        return check(method, (response, session) -> {
            Optional<Saved> value =
                    read.apply(response, session).filter(found -> !found.text().isEmpty());
            value.ifPresent(found -> session.save(name, found.text(), found.base()));
            return unless(value.isPresent(), "has no " + part);
        });
    }

    private HttpScript check(String method, BiFunction<Response, HttpSession, Optional<String>> mismatch) {
        hasOtherChecks |= !method.equals("expect");
        previous(method).checks.add(new ScriptRequest.Check(mismatch, new Throwable()));
        return this;
    }

    private static Optional<String> unless(boolean isRight, String mismatch) {
        return isRight ? Optional.empty() : Optional.of(mismatch);
    }

    private ScriptRequest previous(String method) {
        List<ScriptRequest> section = isDurable ? finalRequests : declared;
        checkState(!section.isEmpty(), "HttpScript.%s must follow a request.", method);
        return section.get(section.size() - 1);
    }

    private void checkPlaceholders(String text) {
        for (String name : Placeholders.namesIn(text)) {
            requiredNames.add(name);
            checkArgument(
                    names.contains(name) || Placeholders.BUILT_IN.contains(name),
                    "\"%s\" uses {%s}, but no earlier request saves that value.",
                    text,
                    name);
        }
    }

    private static void checkPointer(String pointer) {
        checkArgument(
                pointer.startsWith("/"), "A JSON Pointer must begin with a slash, as in /id, but is \"%s\".", pointer);
    }
}
