package dev.ariadne.sim.workload;

import com.google.common.collect.Lists;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.workload.http.CookieMode;
import dev.ariadne.sim.workload.http.ScriptBuilder;
import dev.ariadne.sim.workload.http.ScriptRunner;
import java.util.List;

/**
 * An operation that consists of HTTP requests. In paths, headers, bodies and expected texts, <code>{id}</code> stands for the ID of the operation,
 * <code>{word}</code> for the letters and digits of that ID, <code>{uuid}</code> for a UUID that derives from the ID,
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

    final ScriptBuilder builder;

    private HttpScript(List<String> urls) {
        builder = new ScriptBuilder(urls);
    }

    /** Returns an empty script for a service, such as {@code http://shop:8080}. No other origin gets the script's credentials. */
    public static HttpScript to(String baseUrl) {
        return new HttpScript(List.of(baseUrl));
    }

    /** Returns an empty script for several instances of one service. The requests alternate among the instances, which share cookies and credentials. */
    public static HttpScript to(String baseUrl, String otherUrl, String... furtherUrls) {
        return new HttpScript(Lists.asList(baseUrl, otherUrl, furtherUrls));
    }

    /** Chooses the cookies that requests carry. The default is the first constant with which an operation succeeds in a run without faults. */
    public HttpScript cookies(Cookies mode) {
        builder.cookies(
                mode == null
                        ? null
                        : switch (mode) {
                            case ALL -> CookieMode.ALL;
                            case SCOPED -> CookieMode.SCOPED;
                            case NONE -> CookieMode.NONE;
                        });
        return this;
    }

    /**
     * Chooses whether requests follow redirects. By default they do, but a page that appears only after a fault, such as a maintenance page, counts as
     * an outage.
     */
    public HttpScript followingRedirects(boolean follows) {
        builder.followingRedirects(follows);
        return this;
    }

    /**
     * Adds a header to all requests. A header that uses a saved value is omitted until that value exists. Unless you set {@code Content-Type}, a
     * request with a body has the type {@code application/json}.
     */
    public HttpScript header(String name, String value) {
        builder.header(name, value);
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

    /**
     * Adds a request with any method. Its body may be empty. Its path begins with a slash, or with a saved URL. Characters that a URL does not allow,
     * such as spaces, are percent-encoded.
     */
    public HttpScript request(String method, String path, String body) {
        builder.request(method, path, body);
        return this;
    }

    /**
     * Makes all requests so far run only once, before the load and its faults. All operations see their saved values and cookies. If one of these
     * requests fails, the run fails.
     */
    public HttpScript once() {
        builder.once();
        return this;
    }

    /**
     * Makes the previous request a login that all operations share. It runs before the load. If a request later gets the status 401 or is redirected
     * to the login page, the script repeats the login and then that request. After a restart, the status 403 or an unusual body also repeats the login.
     * Call this method after each request of a login that has several.
     */
    public HttpScript asLogin() {
        builder.asLogin();
        return this;
    }

    /** Adds a header to the previous request only. A {@code Cookie} header adds to the operation's cookies, unless it is empty. */
    public HttpScript withHeader(String name, String value) {
        builder.withHeader(name, value);
        return this;
    }

    /**
     * Fails the run if the previous request returns another status, unless that status reports an outage. A listed status always counts as a
     * success, and a listed redirect is not followed. Without this call, a status outside 200 to 299 fails only the operation, except
     * for a 404 or 410 after an acknowledged write.
     */
    public HttpScript expectStatus(int status, int... alternatives) {
        builder.expectStatus(status, alternatives);
        return this;
    }

    /** Fails the run if the previous request succeeds, but its response lacks the text. */
    public HttpScript expect(String text) {
        builder.expect(text);
        return this;
    }

    /** Like {@link #expect}, but the text must occur exactly the given number of times. Pass 1 to detect a duplicate, or 0 to forbid the text. */
    public HttpScript expectCount(String text, int count) {
        builder.expectCount(text, count);
        return this;
    }

    /**
     * Like {@link #expect}, but a member of the JSON response must equal the value. A value that looks like JSON, such as {@code false}
     * or {@code 42}, also requires that type. A string needs its quotes only if it looks like JSON.
     *
     * @param pointer a JSON Pointer, such as {@code /items/0/name}
     */
    public HttpScript expectJson(String pointer, String value) {
        builder.expectJson(pointer, value);
        return this;
    }

    /** Saves the body of the previous response, without surrounding white space, as <code>{name}</code>. An empty body fails the run. */
    public HttpScript saveBody(String name) {
        builder.saveBody(name);
        return this;
    }

    /** Saves the value at a JSON Pointer, such as {@code /id}, of the previous response. A missing or empty value fails the run. */
    public HttpScript saveJson(String name, String pointer) {
        builder.saveJson(name, pointer);
        return this;
    }

    /** Saves a header of the previous response. A missing or empty header fails the run. */
    public HttpScript saveHeader(String name, String header) {
        builder.saveHeader(name, header);
        return this;
    }

    /**
     * Repeats the previous request until its response is right, for a service that is eventually consistent. The operation fails after ten
     * seconds. The run fails if the response stays wrong without faults for three quarters of the {@linkplain Workload#recoveringWithin recovery
     * limit}.
     *
     * <p>Use it also for a request that fails until a listener has handled an earlier one. Later operations then wait before that request.
     */
    public HttpScript eventually() {
        builder.eventually();
        return this;
    }

    /**
     * Makes the following requests the final check. They run at the end of {@code Sim.run}, for each operation whose writes were all acknowledged.
     * They run again after three idle minutes, so they must be repeatable.
     * In such a script, a retry after an outage continues at the failed request, because a repeated write would hide the loss of the first one.
     */
    public HttpScript afterRecovery() {
        builder.afterRecovery();
        return this;
    }

    /** Like {@link #afterRecovery}, but also checks after a power loss of the given servers. Odd seeds cut the power first, and even seeds last. */
    public HttpScript afterPowerLoss(Machine server, Machine... others) {
        builder.afterPowerLoss(server, others);
        return this;
    }

    @Override
    public Workload.Operation open() {
        return new OpenScript(ScriptRunner.withoutLoad(builder));
    }
}
