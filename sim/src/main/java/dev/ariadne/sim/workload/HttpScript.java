package dev.ariadne.sim.workload;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.HttpSession.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * An operation that consists of HTTP requests. In paths, headers, bodies and expected texts, <code>{id}</code> stands for the ID of the operation,
 * and <code>{name}</code> for a value that it has saved. Each operation has its own cookies, and follows redirects.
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
    private static final Pattern JSON_LITERAL =
            Pattern.compile("true|false|null|-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?|\".*\"|\\[.*]|\\{(\".*)?}");

    final String base;
    final Map<String, String> headers = new LinkedHashMap<>();
    final List<ScriptRequest> requests = new ArrayList<>();
    final List<ScriptRequest> finalRequests = new ArrayList<>();
    final List<Machine> losingPower = new ArrayList<>();

    /** The names of all placeholders, and of those that are saved before the final requests. */
    final Set<String> names = new TreeSet<>(List.of(HttpSession.ID));

    final Set<String> namesOfOperation = new TreeSet<>();

    /** Whether the script checks its writes at the end of the run. */
    boolean isDurable;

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

    public HttpScript delete(String path) {
        return request("DELETE", path, "");
    }

    /** Adds a request with any method. Its body may be empty. Its path begins with a slash, or with a saved URL. */
    public HttpScript request(String method, String path, String body) {
        checkArgument(
                path.startsWith("/") || (path.startsWith("{") && !path.startsWith("{id}")),
                "The path of a request must begin with a slash, but is \"%s\".",
                path);
        checkPlaceholders(path);
        (isDurable ? finalRequests : requests).add(new ScriptRequest(method, path, body));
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
        return check(
                "expect",
                (response, session) -> unless(
                        session.count(text, response.body()) > 0, "does not contain \"" + session.fill(text) + "\""));
    }

    /** Like {@link #expect}, but the text must occur exactly the given number of times. Pass 1 to detect a duplicate, or 0 to forbid the text. */
    public HttpScript expectCount(String text, int count) {
        checkArgument(
                !text.isEmpty() && count >= 0,
                "HttpScript.expectCount needs a text and a count of at least 0, but got \"%s\" and %s.",
                text,
                count);
        checkPlaceholders(text);
        return check("expectCount", (response, session) -> {
            long actual = session.count(text, response.body());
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
        boolean isLiteral = JSON_LITERAL.matcher(value).matches();
        return check("expectJson", (response, session) -> {
            Optional<String> literal = response.element(pointer).map(Object::toString);
            Optional<String> actual = isLiteral ? literal : response.json(pointer);
            String expected = session.fill(value);
            return unless(
                    actual.equals(Optional.of(expected)),
                    "has " + literal.orElse("no value") + " at " + pointer + " instead of "
                            + (isLiteral ? expected : "\"" + expected + "\""));
        });
    }

    /** Saves the body of the previous response, without surrounding white space, as <code>{name}</code>. An empty body fails the run. */
    public HttpScript saveBody(String name) {
        return save(
                "saveBody",
                name,
                "body",
                response -> Optional.of(response.body().strip()));
    }

    /** Saves the value at a JSON Pointer, such as {@code /id}, of the previous response. A missing or empty value fails the run. */
    public HttpScript saveJson(String name, String pointer) {
        checkPointer(pointer);
        return save("saveJson", name, "value at " + pointer, response -> response.json(pointer));
    }

    /** Saves a header of the previous response. A missing or empty header fails the run. */
    public HttpScript saveHeader(String name, String header) {
        return save(
                "saveHeader",
                name,
                "header " + header,
                response -> response.headers().firstValue(header));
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

    private HttpScript save(String method, String name, String part, Function<Response, Optional<String>> read) {
        checkArgument(
                name.matches("\\w+") && !name.equals(HttpSession.ID),
                "The name of a saved value must be a word other than id, but is \"%s\".",
                name);
        names.add(name);
        previous(method).savesValue = true;
        return check(method, (response, session) -> {
            Optional<String> value = read.apply(response).filter(found -> !found.isEmpty());
            value.ifPresent(found -> session.save(name, found));
            return unless(value.isPresent(), "has no " + part);
        });
    }

    private HttpScript check(String method, BiFunction<Response, HttpSession, Optional<String>> mismatch) {
        previous(method).checks.add(new ScriptRequest.Check(mismatch, new Throwable()));
        return this;
    }

    private static Optional<String> unless(boolean isRight, String mismatch) {
        return isRight ? Optional.empty() : Optional.of(mismatch);
    }

    private ScriptRequest previous(String method) {
        List<ScriptRequest> section = isDurable ? finalRequests : requests;
        checkState(!section.isEmpty(), "HttpScript.%s must follow a request.", method);
        return section.get(section.size() - 1);
    }

    private void checkPlaceholders(String text) {
        HttpSession.PLACEHOLDER
                .matcher(text)
                .results()
                .forEach(found -> checkArgument(
                        names.contains(found.group(1)),
                        "\"%s\" uses %s, but no earlier request saves that value.",
                        text,
                        found.group()));
    }

    private static void checkPointer(String pointer) {
        checkArgument(
                pointer.startsWith("/"), "A JSON Pointer must begin with a slash, as in /id, but is \"%s\".", pointer);
    }
}
