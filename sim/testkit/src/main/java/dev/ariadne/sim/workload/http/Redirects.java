package dev.ariadne.sim.workload.http;

import com.google.common.base.Ascii;
import java.net.URI;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Locates the targets of redirects, and recognizes the kinds of pages to which they lead. */
final class Redirects {
    static final Set<Integer> STATUSES = Set.of(301, 302, 303, 307, 308);

    private static final String LOGIN = "(log|sign)[-_ ]?(in|on)";
    private static final Pattern LOGIN_PATH = Pattern.compile("(?i)([/_-]" + LOGIN
            + "([-_]?(form|page))?|/(sso|auth|authorize|authenticate|sessions?/new))(\\.\\w+)?/?([;?].*)?$");
    private static final Pattern LOGIN_TITLE = Pattern.compile("(?i)<(title|h1)[^>]*>[^<]*\\b" + LOGIN + "\\b");
    private static final Pattern PASSWORD_FIELD = Pattern.compile("(?i)<input[^>]*type=[\"']?password");
    private static final Pattern ACCOUNT_ACTION =
            Pattern.compile("(?i)((?<![a-z])(log|sign)[-_]?(out|off|up)|/regist(er|ration)|password)(?![a-z])");
    private static final Pattern NOTICE = Pattern.compile(
            "(?i)maintenance|unavailable|offline|starting|warming|busy|/error|sorry|try again|back soon");
    private static final Pattern CREDENTIAL =
            Pattern.compile("(?i)auth(?!or(?!i[sz]))|cookie|token|secret|password|session|api[-_]?key");

    private Redirects() {}

    /** A server builds its locations from the {@code Host} header, whose name need not exist. Such a target is on the server that has responded. */
    static URI onVirtualHost(URI target, URI server, @Nullable String host) {
        String authority = target.getRawAuthority();
        if (host == null || authority == null || !target.getScheme().equalsIgnoreCase(server.getScheme())) {
            return target;
        }
        // Some servers add their own port to a name without a port.
        if (!authority.equalsIgnoreCase(host) && !authority.equalsIgnoreCase(host + ":" + server.getPort())) {
            return target;
        }
        String rest = target.toString().substring((target.getScheme() + "://" + authority).length());
        return URI.create(server.getScheme() + "://" + server.getRawAuthority() + rest);
    }

    static String originOf(URI uri) {
        int defaultPort = "https".equalsIgnoreCase(uri.getScheme()) ? 443 : 80;
        return Ascii.toLowerCase(uri.getScheme() + "://" + uri.getHost()) + ":"
                + (uri.getPort() < 0 ? defaultPort : uri.getPort());
    }

    static boolean isNotice(URI page, String body) {
        return NOTICE.matcher(pathOf(page) + " " + body.replaceAll("<[^>]*>", ""))
                .find();
    }

    static boolean isCredential(String header) {
        return CREDENTIAL.matcher(header).find();
    }

    static boolean isLoginPath(String path) {
        return LOGIN_PATH.matcher(path).find();
    }

    /** A password field alone is not enough, because the page of an account has one too. */
    static boolean isLoginPage(URI requested, URI page, String body) {
        boolean leadsBack = Objects.toString(page.getQuery(), "").contains(requested.getPath());
        return isLoginPath(pathOf(page))
                || (PASSWORD_FIELD.matcher(body).find()
                        && (leadsBack || LOGIN_TITLE.matcher(body).find()));
    }

    /** Returns whether a successful request for this path normally ends on the login page, as a logout does. */
    static boolean isAccountAction(String path) {
        return ACCOUNT_ACTION.matcher(path).find();
    }

    /** Returns whether a page is the requested resource, a part of it, or an entity with an ID, as opposed to a notice for all clients. */
    static boolean isResult(URI requested, URI page) {
        String path = pathOf(page);
        return path.equals(requested.getPath())
                || path.startsWith(requested.getPath() + "/")
                || path.matches(".*/[^/.]*\\d[^/.]*/?");
    }

    static String pathOf(URI uri) {
        return Objects.toString(uri.getPath(), "");
    }
}
