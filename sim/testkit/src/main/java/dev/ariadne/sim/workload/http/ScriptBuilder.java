package dev.ariadne.sim.workload.http;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import dev.ariadne.sim.check.Direction;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.Evidence.Kind;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.text.StrictJson;
import dev.ariadne.sim.workload.http.ScriptRequest.Flaw;
import dev.ariadne.sim.workload.http.SessionValues.Saved;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the calls of an {@code HttpScript}, and collects them in a {@link Script}. That class documents the methods. */
public final class ScriptBuilder {
    private static final Pattern STATE = Pattern.compile("[\\p{L}_-]+");
    private static final String NOT_JSON = ", because it is not valid JSON. If the body need not be valid JSON, ";

    final Script script;

    public ScriptBuilder(List<String> urls) {
        script = new Script(urls.stream().map(ScriptBuilder::checkUrl).toList());
    }

    private static String checkUrl(String baseUrl) {
        checkArgument(
                !baseUrl.contains("#") && Placeholders.namesIn(baseUrl).isEmpty(),
                "The URL of HttpScript.to cannot have a fragment or a placeholder, but is \"%s\". Move that part to the paths of the requests.",
                baseUrl);
        return Urls.requestable(() -> URI.create(Urls.encode(baseUrl)))
                .orElseThrow(() -> new IllegalArgumentException(
                        "HttpScript.to needs a URL with a valid host and port, such as http://shop:8080, but got \""
                                + baseUrl + "\"."))
                .toString()
                .replaceFirst("/$", "");
    }

    /** Returns whether the script checks its writes at the end of the run. */
    public boolean hasFinalRequests() {
        return script.isDurable;
    }

    /** Returns the machines that lose power at the end of the run. */
    public List<Machine> losingPower() {
        return List.copyOf(script.losingPower);
    }

    public void cookies(@Nullable CookieMode mode) {
        script.cookies = mode;
    }

    public void followingRedirects(boolean follows) {
        script.followsRedirects = follows;
    }

    public void header(String name, String value) {
        script.headers.put(Ascii.toLowerCase(name), value);
    }

    public void request(String method, String path, String body) {
        checkArgument(
                path.startsWith("/")
                        || (Placeholders.beginsWithOne(path)
                                && Placeholders.BUILT_IN.stream()
                                        .noneMatch(name ->
                                                !script.names.contains(name) && path.startsWith("{" + name + "}"))),
                "The path of a request must begin with a slash, but is \"%s\".",
                path);
        checkArgument(
                UTF_8.newEncoder().canEncode(path),
                "The path \"%s\" contains half of a surrogate pair, which a URL cannot encode. Remove that character.",
                path);
        checkPlaceholders(path);
        ScriptRequest request = new ScriptRequest(method, path, body);
        script.declared.add(request);
        (script.isDurable ? script.finalRequests : script.requests).add(request);
    }

    public void once() {
        previous("once");
        share("once", request -> true);
    }

    public void asLogin() {
        previous("asLogin").isLogin = true;
        share("asLogin", request -> request.isLogin);
    }

    public void withHeader(String name, String value) {
        checkPlaceholders(value);
        previous("withHeader").headers.put(name, value);
    }

    public void expectStatus(int status, int... alternatives) {
        for (int each : Ints.concat(new int[] {status}, alternatives)) {
            checkArgument(each >= 200 && each <= 599, "A status must be from 200 to 599, but is %s.", each);
            previous("expectStatus").statuses.add(each);
        }
    }

    public void expect(String text) {
        noteExpected("expect", text, !text.isEmpty());
        check(
                "expect",
                (response, session) -> unless(
                        session.placeholders().count(text, response.body()) > 0,
                        "does not contain \"" + session.fill(text) + "\"",
                        text,
                        Evidence.of(Direction.MISSING)));
    }

    public void expectCount(String text, int count) {
        checkArgument(
                !text.isEmpty() && count >= 0,
                "HttpScript.expectCount needs a text and a count of at least 0, but got \"%s\" and %s.",
                text,
                count);
        checkPlaceholders(text);
        noteExpected("expectCount", text, count > 0);
        check("expectCount", (response, session) -> {
            long actual = session.placeholders().count(text, response.body());
            return unless(
                    actual == count,
                    "contains \"" + session.fill(text) + "\" " + (actual == 1 ? "once" : actual + " times")
                            + " instead of " + count,
                    text,
                    Evidence.of(Direction.ofCounts(actual, count)));
        });
    }

    public void expectJson(String pointer, String value) {
        checkPointer(pointer);
        noteExpected("expectJson", value, true);
        check("expectJson", (response, session) -> {
            Optional<JsonElement> document = response.json();
            if (document.isEmpty()) {
                return Optional.of(new Flaw(
                        "has no value at " + pointer + NOT_JSON + "check its text with expect", Evidence.NONE));
            }
            Optional<JsonElement> actual = StrictJson.at(document.get(), pointer);
            Optional<JsonElement> literal = session.placeholders().jsonLiteral(value);
            String text = session.fill(value);
            boolean isEqual = literal.isPresent()
                    ? actual.isPresent() && StrictJson.areEqual(actual.get(), literal.get())
                    : actual.flatMap(StrictJson::text).equals(Optional.of(text));
            return unless(
                    isEqual,
                    "has " + actual.map(Object::toString).orElse("no value") + " at " + pointer + " instead of "
                            + literal.map(Object::toString).orElse("\"" + text + "\""),
                    pointer,
                    differenceOf(actual, literal.orElse(new JsonPrimitive(text)), text.equals(value)));
        });
    }

    /** @param isConstant whether all operations expect the same value. A wrong word then names a state, and not the data of another operation. */
    private static Evidence differenceOf(Optional<JsonElement> found, JsonElement expected, boolean isConstant) {
        JsonElement actual = found.orElse(JsonNull.INSTANCE);
        if (actual.isJsonNull()) {
            return Evidence.of(Direction.MISSING);
        } else if (actual instanceof JsonArray elements && expected instanceof JsonArray wanted) {
            return Evidence.of(Direction.ofCounts(elements.size(), wanted.size()));
        } else if (!actual.isJsonPrimitive() || !expected.isJsonPrimitive()) {
            return Evidence.of(Direction.OTHER);
        }
        return isConstant && STATE.matcher(actual.getAsString()).matches()
                ? Evidence.of(Kind.STATE, actual.getAsString())
                : Evidence.of(Direction.ofValues(actual.getAsString(), expected.getAsString()));
    }

    public void saveBody(String name) {
        save(
                "saveBody",
                name,
                "body",
                (response, session) -> Optional.of(new Saved(response.body().strip(), null)));
    }

    public void saveJson(String name, String pointer) {
        checkPointer(pointer);
        previous("saveJson").identifiesBody = true;
        String part = "value at " + pointer + " in valid JSON";
        check(
                "saveJson",
                (response, session) -> unless(
                        response.json().isPresent(),
                        "has no value at " + pointer + NOT_JSON + "use saveHeader or saveBody",
                        part,
                        Evidence.of(Direction.MISSING)));
        save(
                "saveJson",
                name,
                part,
                (response, session) -> response.json()
                        .flatMap(document -> StrictJson.at(document, pointer))
                        .flatMap(StrictJson::text)
                        .map(text -> new Saved(text, null)));
    }

    public void saveHeader(String name, String header) {
        previous("saveHeader").savedHeaders.add(header);
        boolean isLocation = header.matches("(?i)(content-)?location");
        save(
                "saveHeader",
                name,
                "header " + header,
                (response, session) -> response.headers()
                        .firstValue(header)
                        .map(text -> new Saved(text, isLocation ? response.uri() : null)));
    }

    public void eventually() {
        previous("eventually").isEventual = true;
    }

    public void afterRecovery() {
        checkState(!script.isDurable, "A script can have only one call of afterRecovery or afterPowerLoss.");
        script.isDurable = true;
        script.namesOfOperation.addAll(script.names);
    }

    public void afterPowerLoss(Machine server, Machine... others) {
        script.losingPower.addAll(Lists.asList(server, others));
        afterRecovery();
    }

    private void share(String method, Predicate<ScriptRequest> isShared) {
        checkState(!script.isDurable, "HttpScript.%s must precede afterRecovery and afterPowerLoss.", method);
        script.requests.forEach(request -> request.isShared = isShared.test(request));
        script.requests.removeIf(isShared);
        script.sharedRequests.clear();
        script.declared.stream().filter(request -> request.isShared).forEach(script.sharedRequests::add);
    }

    private void noteExpected(String method, String text, boolean identifiesBody) {
        previous(method).expected.add(text);
        previous(method).identifiesBody |= identifiesBody;
        previous(method).expectsContent |= identifiesBody;
    }

    private void save(
            String method, String name, String part, BiFunction<Response, SessionValues, Optional<Saved>> read) {
        checkArgument(
                name.matches("\\w+") && !name.equals(Placeholders.ID),
                "The name of a saved value must be a word other than id, but is \"%s\".",
                name);
        checkArgument(
                script.names.contains(name)
                        || script.declared.stream().noneMatch(request -> request.path.contains("{" + name + "}")),
                "An earlier path uses the built-in {%s}. Save the value under another name.",
                name);
        script.names.add(name);
        previous(method).saves().add(name);
        check(method, (response, session) -> {
            Optional<Saved> value =
                    read.apply(response, session).filter(found -> !found.text().isEmpty());
            value.ifPresent(found -> session.save(name, found));
            return unless(value.isPresent(), "has no " + part, part, Evidence.of(Direction.MISSING));
        });
    }

    private void check(String method, BiFunction<Response, SessionValues, Optional<Flaw>> flaw) {
        previous(method).checks.add(new ScriptRequest.Check(flaw, new Throwable()));
    }

    /** @param part the expected text, the JSON pointer or the header, as the test declares it */
    private static Optional<Flaw> unless(boolean isRight, String phrase, String part, Evidence difference) {
        return isRight
                ? Optional.empty()
                : Optional.of(new Flaw(phrase, Evidence.of(Kind.PART, part).and(difference)));
    }

    private ScriptRequest previous(String method) {
        List<ScriptRequest> section = script.isDurable ? script.finalRequests : script.declared;
        checkState(!section.isEmpty(), "HttpScript.%s must follow a request.", method);
        return section.get(section.size() - 1);
    }

    private void checkPlaceholders(String text) {
        for (String name : Placeholders.namesIn(text)) {
            checkArgument(
                    script.names.contains(name) || Placeholders.BUILT_IN.contains(name),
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
