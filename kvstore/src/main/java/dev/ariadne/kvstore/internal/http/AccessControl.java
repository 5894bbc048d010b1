package dev.ariadne.kvstore.internal.http;

import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes HTTP requests. A client's access level depends on its bearer token (RFC 6750) or its certificate. The
 * level that a request needs depends on its method and path. If no credentials are configured, every client has all
 * rights.
 *
 * <pre>
 * NOTHING      GET /health and GET /ready; GET /metrics on loopback
 * USE          keys, watches, sessions, status and the member list
 * ADMINISTER   membership changes and backups
 * </pre>
 *
 * <p>A certificate for {@code admin} or for a node ({@code node-ID}) grants {@code ADMINISTER}, and any other trusted
 * certificate grants {@code USE}. If there are no separate administrator tokens, client tokens grant
 * {@code ADMINISTER}.
 */
public final class AccessControl {
    /** An access level. Each level includes the preceding ones. */
    enum AccessLevel {
        NOTHING,
        USE,
        ADMINISTER
    }

    private static final String CHALLENGE = "Bearer realm=\"ariadne\"";
    private static final String SCHEME = "bearer ";
    private static final String MEMBERS = "/v1/members/";

    private final Tokens users;
    private final Tokens administrators;
    private final boolean asksForCertificates;
    private final boolean isLoopback;

    /**
     * Creates an access policy.
     *
     * @param users the tokens that grant {@code USE}; empty if clients need no token
     * @param administrators the tokens that grant {@code ADMINISTER}; empty if the client tokens grant it
     * @param asksForCertificates whether a client certificate is accepted instead of a token
     * @param isLoopback whether the server listens only on loopback
     */
    public AccessControl(Tokens users, Tokens administrators, boolean asksForCertificates, boolean isLoopback) {
        this.users = users;
        this.administrators = administrators;
        this.asksForCertificates = asksForCertificates;
        this.isLoopback = isLoopback;
    }

    /** Returns whether {@code USE} requires credentials. */
    boolean asks() {
        return !users.isEmpty() || asksForCertificates;
    }

    /**
     * Returns the access level that a client's credentials grant.
     *
     * @param authorization the {@code Authorization} header, or null if there is none
     * @param names the names in the client's verified certificate; empty if there is no certificate
     */
    AccessLevel right(@Nullable String authorization, Collection<String> names) {
        AccessLevel byCertificate = rightOf(names);
        String token = token(authorization);
        AccessLevel byToken = token == null ? unasked() : rightOf(token);
        return byCertificate.compareTo(byToken) > 0 ? byCertificate : byToken;
    }

    /** Returns whether the {@code Authorization} header has the token of a client or an administrator. */
    boolean hasValidToken(@Nullable String authorization) {
        String token = token(authorization);
        return token != null && (users.has(token) || administrators.has(token));
    }

    /** Returns the access level of a client without credentials. */
    private AccessLevel unasked() {
        if (asks()) {
            return AccessLevel.NOTHING;
        }
        return administrators.isEmpty() ? AccessLevel.ADMINISTER : AccessLevel.USE;
    }

    private AccessLevel rightOf(String token) {
        if (administrators.has(token) || (administrators.isEmpty() && users.has(token))) {
            return AccessLevel.ADMINISTER;
        }
        return users.has(token) ? AccessLevel.USE : unasked();
    }

    private static AccessLevel rightOf(Collection<String> names) {
        if (names.isEmpty()) {
            return AccessLevel.NOTHING;
        }
        boolean administers = names.stream().anyMatch(name -> name.equals("admin") || name.matches("node-[0-9]+"));
        return administers ? AccessLevel.ADMINISTER : AccessLevel.USE;
    }

    /** Returns the bearer token in the header, or null if there is none. */
    private static @Nullable String token(@Nullable String authorization) {
        return authorization != null && authorization.toLowerCase(Locale.ROOT).startsWith(SCHEME)
                ? authorization.substring(SCHEME.length()).strip()
                : null;
    }

    /**
     * Returns the error response for a client that lacks the right to make this request, or null if the request is
     * permitted.
     *
     * @param authorization the {@code Authorization} header, or null if there is none
     * @param right the client's access level
     */
    @Nullable
    ApiResponse objection(String method, String target, @Nullable String authorization, AccessLevel right) {
        ApiResponse denial = denial(needed(method, target), right);
        return denial == null || denial.status() == 403 || token(authorization) == null
                ? denial
                : ApiResponse.line(401, "invalid bearer token")
                        .with("WWW-Authenticate", CHALLENGE + ", error=\"invalid_token\"");
    }

    /** Returns a 401 or 403 response if {@code right} is lower than {@code needed}, and null otherwise. */
    static @Nullable ApiResponse denial(AccessLevel needed, AccessLevel right) {
        if (right.compareTo(needed) >= 0) {
            return null;
        }
        return right == AccessLevel.USE
                ? ApiResponse.line(403, "this request requires an administrator's token or certificate")
                : ApiResponse.line(401, "a token is required: Authorization: Bearer TOKEN")
                        .with("WWW-Authenticate", CHALLENGE);
    }

    private AccessLevel needed(String method, String target) {
        String path = target.indexOf('?') < 0 ? target : target.substring(0, target.indexOf('?'));
        boolean isGet = method.equals("GET") || method.equals("HEAD");
        if (OperationsApi.isProbe(method, path) || (isGet && path.equals(OperationsApi.METRICS) && isLoopback)) {
            return AccessLevel.NOTHING;
        } else if (path.startsWith(V1Api.V1)) {
            boolean isAdministration = path.equals(V1Api.SNAPSHOT) || path.startsWith(MEMBERS);
            return isAdministration ? AccessLevel.ADMINISTER : AccessLevel.USE;
        }
        // Outside /v1/, every method except GET, HEAD and PUT is treated as a membership change.
        return isGet || method.equals("PUT") ? AccessLevel.USE : AccessLevel.ADMINISTER;
    }
}
