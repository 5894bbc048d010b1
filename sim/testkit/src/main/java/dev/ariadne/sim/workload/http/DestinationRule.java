package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.thread.SimThread;
import java.net.HttpURLConnection;
import java.net.URI;

/** Decides whether a request has reached its handler, or has ended on a login page or a maintenance page. */
record DestinationRule(Script script, SharedSession shared, HttpSession session) {
    boolean needsLogin(ScriptRequest request, Response response) {
        return !request.isLogin
                && !shared.logins.isEmpty()
                && ((response.status() == HttpURLConnection.HTTP_UNAUTHORIZED && !request.accepts(response.status()))
                        || endsOnLoginPage(request, response));
    }

    private boolean endsOnLoginPage(ScriptRequest request, Response response) {
        URI requested = response.route().get(0);
        URI page = response.target().orElse(response.uri());
        String path = Redirects.pathOf(page);
        if (path.equals(requested.getPath())) { // a rejected login returns to its form
            return request.isLogin && response.isSeeOther() && Redirects.isLoginPage(requested, page, response.body());
        }
        return !script.mayEndOnLoginPage(request)
                && (Redirects.isLoginPage(requested, page, response.body())
                        || shared.logins.stream()
                                .anyMatch(login -> login.isWrite()
                                        && path.equals(session.uriOf(login, 0).getPath())));
    }

    /**
     * Decides whether the page at the end of a redirect is the result of the request.
     *
     * @param isDuplicate whether another attempt of the request may have taken effect. A service may send a duplicate to a page that no trial has seen.
     */
    Response check(ScriptRequest request, Response response, boolean isDuplicate) {
        boolean passes = SimThread.simulate(() -> session.wouldPass(request, response));
        if (passes && (!request.isWrite() || request.identifiesBody)) {
            return response;
        }
        boolean isLoginPage = SimThread.simulate(() -> endsOnLoginPage(request, response));
        boolean isUnusual = (isLoginPage || !Redirects.isResult(response.route().get(0), response.uri()))
                && isUnusuallyRedirected(request);
        if (isLoginPage && (isUnusual || request.isWrite())) {
            return response.diverted(
                    "That is a login page, which acknowledges nothing. Log in with asLogin(). If that page means success, list the redirect in expectStatus, or expect a text of the page.",
                    false);
        } else if (!isUnusual || (passes && isDuplicate && !mayBeOutage(response))) {
            return response;
        }
        return response.diverted(
                "The service does not usually redirect this request. Call followingRedirects(true) if that page is its result.",
                true);
    }

    private boolean mayBeOutage(Response response) {
        return shared.context.faultsAreActive()
                || (Redirects.isNotice(response.uri(), response.body()) && shared.mayStillRecover());
    }

    private boolean isUnusuallyRedirected(ScriptRequest request) {
        return script.followsRedirects == null
                && (shared.defaults == null ? !request.isWrite() : shared.defaults.isDirect(request));
    }
}
