package dev.ariadne.sim.workload.http;

import com.google.common.base.Ascii;
import com.google.gson.JsonElement;
import dev.ariadne.sim.text.StrictJson;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The last response to a request of a script.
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
    private static final int BODY_CHARS_SHOWN = 300;

    /** Describes a login page or a maintenance page, which acknowledges nothing regardless of its status. */
    record Diversion(String text, boolean isTemporary) {}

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

    /** Returns whether the response declares no length, so that a truncated body looks complete. */
    boolean endsWithItsConnection() {
        return status != 204
                && status != 304
                && headers.firstValue("content-length").isEmpty()
                && headers.firstValue("transfer-encoding").isEmpty();
    }

    boolean isRedirected() {
        return route.size() > 1;
    }

    URI uri() {
        return route.get(route.size() - 1);
    }

    /** Returns the target if this response is a redirect. */
    Optional<URI> target() {
        return headers.firstValue("location")
                .filter(any -> Redirects.STATUSES.contains(status))
                .map(location -> Urls.resolve(uri(), location));
    }

    /** Returns nothing unless the body is valid JSON. Some services prefix their JSON, so that a browser cannot run it as a script. */
    Optional<JsonElement> json() {
        return StrictJson.parse(body.replaceFirst("^\\)]}',?\n", ""));
    }

    Response diverted(String reason, boolean isTemporary) {
        return new Response(request, 0, headers, body, route, false, new Diversion(this + ". " + reason, isTemporary));
    }

    /** The body precedes the headers, because a report shortens the middle of a long text. */
    String wholeText() {
        StringBuilder text = new StringBuilder(status + " from " + uri() + "\n" + body);
        headers.map().forEach((name, values) -> values.forEach(value -> text.append("\n" + name + ": " + value)));
        return text.toString();
    }

    @Override
    public String toString() {
        return diversion != null
                ? diversion.text
                : request + " returned " + status + " with \"" + Ascii.truncate(body, BODY_CHARS_SHOWN, "...") + "\"";
    }
}
