package dev.ariadne.sim.workload.http;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Iterables;
import dev.ariadne.sim.machine.Machine;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The requests and the settings that a test has declared with an {@code HttpScript}. */
final class Script {
    /** The URL of each instance, and that of the first one. */
    final List<String> urls;

    final String base;

    /** All requests in the order of their declaration. Each is also in one of the three other lists of requests. */
    final List<ScriptRequest> declared = new ArrayList<>();

    final List<ScriptRequest> sharedRequests = new ArrayList<>();
    final Map<String, String> headers = new LinkedHashMap<>();
    final List<ScriptRequest> requests = new ArrayList<>();
    final List<ScriptRequest> finalRequests = new ArrayList<>();
    final List<Machine> losingPower = new ArrayList<>();

    /** The names of all saved values, and of those that are saved before the final requests. */
    final Set<String> names = new TreeSet<>();

    final Set<String> namesOfOperation = new TreeSet<>();

    /** Whether the script checks its writes at the end of the run. */
    boolean isDurable;

    /** The explicit choices. Null leaves a choice to the trials of the reference run. */
    @Nullable
    CookieMode cookies;

    @Nullable
    Boolean followsRedirects;

    Script(List<String> urls) {
        this.urls = urls;
        base = urls.get(0);
    }

    /** Rejects a script that cannot run. */
    void checkComplete() {
        checkState(
                !requests.isEmpty(),
                "The script for %s has no request%s. Add one with get, post or put.",
                base,
                sharedRequests.isEmpty() ? "" : " for its operations");
        checkState(
                !isDurable || !finalRequests.isEmpty(),
                "A request must follow afterRecovery or afterPowerLoss in the script for %s.",
                base);
        sharedRequests.forEach(this::checkSharedValues);
    }

    private void checkSharedValues(ScriptRequest request) {
        for (String name : Placeholders.namesIn(request.path + " " + request.body + request.headers.values())) {
            checkState(
                    !names.contains(name)
                            || sharedRequests.stream()
                                    .anyMatch(each -> each.saves().contains(name)),
                    "%s runs before the operations, but uses their value {%s}. Add asLogin() or once() to the request that saves it.",
                    request,
                    name);
        }
    }

    /** Returns the names of the placeholders that a request needs, including the built-in ones and those of the script's headers. */
    Set<String> namesUsedBy(ScriptRequest request) {
        Set<String> available = new TreeSet<>(Placeholders.BUILT_IN);
        available.removeAll(names);
        declared.subList(0, declared.indexOf(request)).forEach(earlier -> available.addAll(earlier.saves()));
        if (!request.isShared) {
            sharedRequests.forEach(shared -> available.addAll(shared.saves()));
        }
        available.retainAll(Placeholders.namesIn(
                request.path + " " + request.body + request.headers.values() + headers.values() + request.expected));
        return available;
    }

    /** Returns whether all operations fill a path with the same values. */
    boolean isSharedResource(String path) {
        return Placeholders.namesIn(path).stream()
                .allMatch(name -> sharedRequests.stream()
                                .anyMatch(request -> request.saves().contains(name))
                        && requests.stream()
                                .noneMatch(request -> request.saves().contains(name)));
    }

    String urlOf(int instance) {
        return urls.get(Math.floorMod(instance, urls.size()));
    }

    boolean isInstance(URI uri) {
        return urls.stream().anyMatch(url -> Redirects.originOf(URI.create(url)).equals(Redirects.originOf(uri)));
    }

    /** Moves a URL of any instance to the given instance, and returns other URLs unchanged. */
    URI onInstance(URI uri, int instance) {
        String text = uri.toString();
        return urls.stream()
                .filter(url -> text.startsWith(url + "/"))
                .findFirst()
                .map(url -> URI.create(urlOf(instance) + text.substring(url.length())))
                .orElse(uri);
    }

    /** Returns whether a request is a logout or a registration, or precedes the script's first login. */
    boolean mayEndOnLoginPage(ScriptRequest request) {
        boolean isLoggedIn = !request.isShared && sharedRequests.stream().anyMatch(each -> each.isLogin);
        int firstLogin = Iterables.indexOf(
                declared, each -> each.isLogin || (each.isWrite() && Redirects.isLoginPath(each.path)));
        return Redirects.isAccountAction(request.path) || (!isLoggedIn && declared.indexOf(request) < firstLogin);
    }
}
