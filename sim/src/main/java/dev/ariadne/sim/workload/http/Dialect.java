package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Reference;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The behaviour of a script in one run. The replay of a plan must send the same bytes as the release that saved the plan, and no other class knows
 * those releases.
 *
 * @param replacesCookies whether the {@code Cookie} header of a single request replaces the cookies of the session, unless the trials fail that way
 * @param sendsRestrictedHeaders whether the script sends headers that the JDK's client would reject, such as {@code Host}
 * @param escapesValues whether a body escapes its saved values
 * @param validatesJson whether malformed JSON can be a wrong response
 * @param literalNames the built-in placeholders that the script means as text
 * @param mayWorkWithoutSession whether the reference run must measure if the script needs cookies or redirects
 */
record Dialect(
        CookieRule cookies,
        RedirectRule redirects,
        MissingData missingData,
        boolean replacesCookies,
        boolean sendsRestrictedHeaders,
        boolean escapesValues,
        boolean validatesJson,
        List<String> literalNames,
        boolean mayWorkWithoutSession) {
    /** The measurement that says whether a script fails without cookies and redirects. */
    static final String NEEDS_SESSION = "needs-session";

    enum CookieRule {
        IGNORED,
        /** Every request has all cookies, unless it has an explicit header. */
        UNSCOPED,
        /** The script or its trials choose a {@link CookieMode}. */
        CHOSEN
    }

    enum RedirectRule {
        IGNORED,
        /** Credentials go to every origin, any page counts as the result, and the JDK resolves the URLs. */
        TRUSTED,
        /** The client behaves like a browser, and {@link DestinationRule} checks the last page. */
        CHECKED
    }

    /** The meaning of a 404 after an acknowledged write. */
    enum MissingData {
        ORDINARY_FAILURE,
        EXCUSED_BY_RESTART,
        EXCUSED_BY_RESTART_OR_EXPIRY
    }

    /** Returns the dialect of a script that the test has opened itself. Such a script has no access to the plan. */
    static Dialect withoutLoad(Script script) {
        return current(script, /* checksEffects= */ false, knob -> knob == Knob.RESTRICTED_HEADERS);
    }

    /** @param replaysPlainHttp the result of {@link #replaysPlainHttp} */
    static Dialect of(Script script, Harness harness, boolean checksEffects, boolean replaysPlainHttp) {
        if (harness.chooses(Knob.STANDARD_HTTP) || !fitsRelease05(script) || checksEffects) {
            return current(script, checksEffects, harness::chooses);
        }
        boolean isRelease04 = replaysPlainHttp && fitsRelease04(script);
        return new Dialect(
                isRelease04 ? CookieRule.IGNORED : CookieRule.UNSCOPED,
                isRelease04 ? RedirectRule.IGNORED : RedirectRule.TRUSTED,
                isRelease04 ? MissingData.ORDINARY_FAILURE : MissingData.EXCUSED_BY_RESTART,
                /* replacesCookies= */ true,
                /* sendsRestrictedHeaders= */ false,
                /* escapesValues= */ false,
                /* validatesJson= */ false,
                textOfRelease05(script),
                fitsRelease04(script));
    }

    /** @param knobs are off in a plan of version 0.6, which added the header's cookies to those of every script, and kept the JDK's restrictions */
    private static Dialect current(Script script, boolean checksEffects, Predicate<Knob> knobs) {
        boolean mayBeOlder = fitsRelease05(script) && !checksEffects;
        return new Dialect(
                CookieRule.CHOSEN,
                RedirectRule.CHECKED,
                MissingData.EXCUSED_BY_RESTART_OR_EXPIRY,
                mayBeOlder
                        && script.declared.stream().anyMatch(ScriptRequest::hasCookieHeader)
                        && knobs.test(Knob.REPLACED_COOKIES),
                hasRestrictedHeader(script) && knobs.test(Knob.RESTRICTED_HEADERS),
                /* escapesValues= */ true,
                /* validatesJson= */ true,
                mayBeOlder ? textOfRelease05(script) : List.of(),
                fitsRelease04(script));
    }

    /**
     * Returns whether the plan can stem from version 0.4. That version could not run a script that needs cookies or redirects. The test's thread calls
     * this, because an event that fetches the measurement would change the replay.
     */
    static boolean replaysPlainHttp(Script script, String workload, Harness harness) {
        return fitsRelease04(script)
                && !harness.chooses(Knob.STANDARD_HTTP)
                && harness.chooses(Knob.PLAIN_HTTP)
                && harness.reference()
                                .get(Reference.measurementOf(workload, NEEDS_SESSION))
                                .orElse(0)
                        == 0;
    }

    private static boolean hasRestrictedHeader(Script script) {
        return Stream.concat(Stream.of(script.headers), script.declared.stream().map(request -> request.headers))
                .flatMap(headers -> headers.keySet().stream())
                .anyMatch(name -> name.matches("(?i)connection|content-length|expect|host|upgrade"));
    }

    /** Returns the placeholders that were ordinary text in version 0.5. */
    private static List<String> textOfRelease05(Script script) {
        return Stream.of(Placeholders.UUID, Placeholders.WORD)
                .filter(name -> !script.names.contains(name))
                .toList();
    }

    /** Returns whether version 0.5 could run a script. */
    private static boolean fitsRelease05(Script script) {
        return script.sharedRequests.isEmpty()
                && !script.usesAllPlaceholders
                && script.cookies == null
                && script.followsRedirects == null
                && script.urls.size() == 1
                && script.requiredNames.stream()
                        .allMatch(name -> name.equals(Placeholders.ID) || script.names.contains(name));
    }

    private static boolean fitsRelease04(Script script) {
        return fitsRelease05(script)
                && !script.isDurable
                && !script.hasOtherChecks
                && script.requests.stream()
                        .allMatch(request ->
                                request.statuses.isEmpty() && request.headers.isEmpty() && !request.isEventual);
    }

    boolean choosesCookies() {
        return cookies == CookieRule.CHOSEN;
    }

    boolean checksRedirects() {
        return redirects == RedirectRule.CHECKED;
    }

    /** Returns the target if a response is a redirect. */
    Optional<URI> targetOf(Response response) {
        return response.location()
                .map(location -> checksRedirects()
                        ? Redirects.resolve(response.uri(), location)
                        : response.uri().resolve(location));
    }
}
