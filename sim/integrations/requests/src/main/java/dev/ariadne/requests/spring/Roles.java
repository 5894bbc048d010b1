package dev.ariadne.requests.spring;

import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The roles of a request's user. The Servlet API cannot list them, so a replay queries the original request. A container recycles that request, so
 * the results that the handler has received are kept.
 */
final class Roles {
    private final HttpServletRequest original;
    private final Map<String, Boolean> known = new ConcurrentHashMap<>();

    Roles(HttpServletRequest original) {
        this.original = original;
    }

    /** Queries a role for the original request. */
    boolean note(String role) {
        boolean isGranted = original.isUserInRole(role);
        known.putIfAbsent(String.valueOf(role), isGranted);
        return isGranted;
    }

    /** Queries a role for a replay. The thread must have the user's {@link Login}, because Spring Security reads the roles from it. */
    boolean contains(String role) {
        Boolean isGranted = known.get(String.valueOf(role));
        return isGranted == null ? original.isUserInRole(role) : isGranted;
    }
}
