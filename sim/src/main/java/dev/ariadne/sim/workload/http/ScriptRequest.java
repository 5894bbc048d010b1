package dev.ariadne.sim.workload.http;

import com.google.common.base.Joiner;
import dev.ariadne.sim.thread.SimThread;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** One request of a script, and the checks of its response. Its texts still contain their placeholders. */
final class ScriptRequest {
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

    final String method;
    final String path;
    final String body;
    final Map<String, String> headers = new LinkedHashMap<>();
    final List<Check> checks = new ArrayList<>();

    /** The statuses that the test expects. If there are none, any status from 200 to 299 is a success. */
    final Set<Integer> statuses = new TreeSet<>();

    /** Has the stack of the test's line, which a failure names. */
    final Throwable declaration = new Throwable();

    boolean isEventual;
    boolean isLogin;

    /** Whether the request runs before the load, instead of in each operation. */
    boolean isShared;

    /** Whether a check requires some content, so that an unrelated page cannot pass. */
    boolean identifiesBody;

    /** The texts that the checks expect. */
    final List<String> expected = new ArrayList<>();

    private final Set<String> saves = new TreeSet<>();

    /** @param mismatch returns a phrase such as "has no header Location" if a response is wrong, and may save a value in the session */
    record Check(BiFunction<Response, SessionValues, Optional<String>> mismatch, Throwable declaration) {}

    /** Describes a response that is not the expected one. */
    record Mismatch(String text, Throwable declaration) {
        AssertionError toAssertion(String suffix) {
            AssertionError error = new AssertionError(text + suffix);
            error.setStackTrace(declaration.getStackTrace());
            return error;
        }
    }

    ScriptRequest(String method, String path, String body) {
        this.method = method;
        this.path = path;
        this.body = body;
    }

    /** Returns the names of the values that the checks save. */
    Set<String> saves() {
        return saves;
    }

    boolean isWrite() {
        return !READS.contains(method);
    }

    boolean hasCookieHeader() {
        return headers.keySet().stream().anyMatch("cookie"::equalsIgnoreCase);
    }

    boolean isDelete() {
        return method.equals("DELETE");
    }

    boolean accepts(int status) {
        return statuses.isEmpty() ? status / 100 == 2 : statuses.contains(status);
    }

    /** Applies the checks in order, and returns the first mismatch. */
    Optional<Mismatch> check(Response response, SessionValues session) {
        if (response.diversion() != null) {
            return Optional.of(new Mismatch(response.toString(), declaration));
        } else if (!accepts(response.status())) {
            String allowed =
                    statuses.isEmpty() ? "from 200 to 299" : Joiner.on(" or ").join(statuses);
            return Optional.of(new Mismatch(response + ", but the status must be " + allowed + ".", declaration));
        }
        for (Check check : checks) {
            Optional<String> phrase = SimThread.simulate(() -> check.mismatch.apply(response, session));
            if (phrase.isPresent()) {
                return Optional.of(new Mismatch(response + ", which " + phrase.get() + ".", check.declaration));
            }
        }
        return Optional.empty();
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
