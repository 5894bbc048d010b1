package dev.ariadne.sim.workload.http;

import com.google.common.base.Joiner;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.Evidence.Kind;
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
    final List<String> savedHeaders = new ArrayList<>();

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

    /** Whether the test has named some of that content, and does not only save it. */
    boolean expectsContent;

    /** The texts that the checks expect. */
    final List<String> expected = new ArrayList<>();

    private final Set<String> saves = new TreeSet<>();

    /** @param flaw returns the flaw of a wrong response, and may save a value in the session */
    record Check(BiFunction<Response, SessionValues, Optional<Flaw>> flaw, Throwable declaration) {}

    /** @param phrase continues a sentence about the response, such as "has no header Location" */
    record Flaw(String phrase, Evidence evidence) {}

    /** Describes a response that is not the expected one. */
    record Mismatch(String text, Evidence evidence, Throwable declaration) {
        /** Adds a sentence, and the phase of the run in which the response was wrong. */
        Mismatch in(String phase, String sentence) {
            return new Mismatch(text + " " + sentence, evidence.and(Kind.PHASE, phase), declaration);
        }

        AssertionError toAssertion(String suffix) {
            AssertionError error = new AssertionError(text + suffix);
            error.setStackTrace(declaration.getStackTrace());
            return evidence.attachTo(error);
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

    boolean isDelete() {
        return method.equals("DELETE");
    }

    boolean accepts(int status) {
        return statuses.isEmpty() ? status / 100 == 2 : statuses.contains(status);
    }

    /** Returns whether a mismatch may concern only a body that the end of its connection has cut short. */
    boolean mayBeTruncated(Response response) {
        return accepts(response.status())
                && response.endsWithItsConnection()
                && !method.equals("HEAD")
                && savedHeaders.stream()
                        .allMatch(name ->
                                !response.headers().firstValue(name).orElse("").isEmpty());
    }

    /** Applies the checks in order, and returns the first mismatch. */
    Optional<Mismatch> check(Response response, SessionValues session) {
        if (response.diversion() != null) {
            return Optional.of(new Mismatch(response.toString(), evidenceOf(response), declaration));
        } else if (!accepts(response.status())) {
            String allowed =
                    statuses.isEmpty() ? "from 200 to 299" : Joiner.on(" or ").join(statuses);
            return Optional.of(new Mismatch(
                    response + ", but the status must be " + allowed + ".", evidenceOf(response), declaration));
        }
        for (Check check : checks) {
            Flaw flaw = SimThread.simulate(() -> check.flaw.apply(response, session))
                    .orElse(null);
            if (flaw != null) {
                // A correct service may return any of the accepted statuses, so the status is not part of the evidence.
                return Optional.of(new Mismatch(
                        response + ", which " + flaw.phrase + ".", evidence().and(flaw.evidence), check.declaration));
            }
        }
        return Optional.empty();
    }

    /** Returns the error for a mistake of the test. An ordinary exception would count as an outage of the service. */
    AssertionError mistake(String phrase) {
        return new Mismatch(this + " " + phrase, evidence(), declaration).toAssertion("");
    }

    Evidence evidence() {
        return Evidence.of(Kind.REQUEST, this);
    }

    /** Returns the evidence for a response whose status is wrong. */
    Evidence evidenceOf(Response response) {
        return evidence().and(Kind.STATUS, response.status());
    }

    @Override
    public String toString() {
        return method + " " + path;
    }
}
