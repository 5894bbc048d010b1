package dev.ariadne.kvstore.internal.http;

import com.google.common.base.Ascii;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * Rejects the requests that a web page can make a browser send. Thread-safe.
 *
 * <ul>
 *   <li>A page can send a write to any address, but the browser then adds an {@code Origin} header.
 *   <li>A page can load a value as a script, an image or a frame. That request has no {@code Origin}, but
 *       {@code Sec-Fetch-Site} shows that another site has caused it.
 *   <li>Over plain HTTP, a browser sends {@code Sec-Fetch-Site} only to the usual names of loopback. The guard therefore
 *       rejects a browser that shows in no way where its request comes from. If the guard does not recognize a browser,
 *       the {@code Cross-Origin-Resource-Policy} of {@link HttpResponses} still blocks scripts and images. That header
 *       is not enough by itself, because it does not apply to frames, whose events reveal whether a key exists.
 *   <li>A page can read responses if it makes its own host name resolve to loopback (DNS rebinding), but the browser
 *       then sends that name in {@code Host}. A proxy does the same, so a probe gets its status under any name.
 * </ul>
 */
public final class BrowserGuard {
    /** Checks only the origin, for a server whose names are unknown or are verified by TLS. */
    public static final BrowserGuard ANY_HOST = new BrowserGuard(null);

    private static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");

    /** The name at which the server listens, or null if every host is accepted. */
    private final @Nullable String ownName;

    private BrowserGuard(@Nullable String ownName) {
        this.ownName = ownName;
    }

    /** Returns a guard that accepts the given name, and the names and addresses of loopback. */
    public static BrowserGuard onLoopback(String ownName) {
        return new BrowserGuard(ownName);
    }

    /** Returns the error response if the headers state that a page of another origin has caused the request, and otherwise null. */
    static @Nullable ApiResponse objectionToSite(HttpHeaders headers, boolean isTls) {
        if (headers.contains(HttpHeaderNames.ORIGIN)) {
            for (String origin : headers.getAll(HttpHeaderNames.ORIGIN)) {
                if (!headers.contains(HttpHeaderNames.HOST) || !origin.equalsIgnoreCase(ownOrigin(headers, isTls))) {
                    return ApiResponse.line(
                            403,
                            "requests from web pages are rejected, and this one has the origin '" + origin
                                    + "'; send it without an Origin header");
                }
            }
        }
        // The value "none" means that the user has entered the address.
        String site = headers.get(FETCH_SITE);
        return site == null || site.equals("same-origin") || site.equals("none")
                ? null
                : ApiResponse.line(
                        403,
                        "requests from web pages are rejected, and this one has 'Sec-Fetch-Site: " + site
                                + "'; enter the address in the browser yourself, or use a client such as curl");
    }

    /** Returns the error response if a browser has sent the request without showing its source, and otherwise null. */
    static @Nullable ApiResponse objectionToUnknownSite(HttpHeaders headers, boolean isTls) {
        // A page can remove neither header from a request without an Origin. Some other clients send one of the two.
        boolean isBrowser = headers.contains(HttpHeaderNames.ACCEPT_LANGUAGE)
                && headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/5.0 (");
        if (!isBrowser
                || headers.contains(FETCH_SITE)
                || headers.contains(HttpHeaderNames.ORIGIN)
                || headers.get(HttpHeaderNames.REFERER, "").startsWith(ownOrigin(headers, isTls) + "/")) {
            return null;
        }
        return ApiResponse.line(
                403,
                "requests from web pages are rejected, and this browser does not say whether a page has sent this one;"
                        + " use HTTPS, localhost or a client such as curl");
    }

    private static String ownOrigin(HttpHeaders headers, boolean isTls) {
        return (isTls ? "https://" : "http://") + headers.get(HttpHeaderNames.HOST);
    }

    /** Returns the response to a probe without its reason, which can contain paths and the addresses of peers. */
    static ApiResponse withoutReason(ApiResponse response) {
        return response.status() < 500
                ? response
                : ApiResponse.unavailable(
                        "this node is unavailable; to see the reason, use its own address or send a token");
    }

    /** Returns the error response if the value of a {@code Host} header does not name this server, and otherwise null. */
    @Nullable
    ApiResponse objectionToHost(String host) {
        return ownName == null || isOurs(host, ownName)
                ? null
                : ApiResponse.line(
                        403,
                        "the host '" + host + "' is not a name of this node; use " + ownName
                                + ", send a token, or start the node with --insecure");
    }

    private static boolean isOurs(String host, String ownName) {
        HostAndPort parsed;
        try {
            parsed = HostAndPort.fromString(host);
        } catch (IllegalArgumentException malformed) {
            return false;
        }
        String name = Ascii.toLowerCase(parsed.getHost());
        if (InetAddresses.isInetAddress(name)) {
            return InetAddresses.forString(name).isLoopbackAddress();
        }
        // Minimal clients send a placeholder such as "x". A page on the Internet always has a dot in its host name.
        boolean isPlaceholder = !parsed.hasPort() && !name.contains(".");
        return isPlaceholder
                || name.equals("localhost")
                || name.endsWith(".localhost")
                || name.equalsIgnoreCase(ownName);
    }
}
