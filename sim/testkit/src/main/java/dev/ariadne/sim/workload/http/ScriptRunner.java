package dev.ariadne.sim.workload.http;

import static com.google.common.base.Preconditions.checkState;
import static dev.ariadne.sim.workload.http.SharedSession.notChecked;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Sets;
import dev.ariadne.sim.check.Direction;
import dev.ariadne.sim.check.Evidence;
import dev.ariadne.sim.check.Evidence.Kind;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.checks.Acknowledgements;
import dev.ariadne.sim.workload.checks.Acknowledgements.Verdict;
import dev.ariadne.sim.workload.checks.RequestSender;
import dev.ariadne.sim.workload.http.RunContext.Moment;
import dev.ariadne.sim.workload.http.ScriptRequest.Mismatch;
import dev.ariadne.sim.workload.http.UnusualWrites.Attempt;
import dev.ariadne.sim.workload.load.Load;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Runs a script, and decides whether a response is a success, an ordinary failure ({@code IOException}) or wrong ({@code
 * AssertionError}). Times are nanoseconds.
 *
 * <p>A 404 after an acknowledged write is wrong. A restart excuses it, because a correct service may keep its data only in memory, and so does a fault
 * that may have delayed the read until the data expired. Neither excuse applies if the script has final requests, which declare that its writes are
 * durable.
 *
 * <p>After the status 202 or with {@code eventually}, the read becomes <em>pending</em> instead. A retry and the final check repeat that read, but not
 * the write that would hide the loss. A pending read is wrong once it has outlasted the faults by minutes.
 */
public final class ScriptRunner {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final long POLL_MILLIS = 250;
    private static final long FINAL_POLL_MILLIS_MAX = 8_000;

    /** The first repetitions of an unusual write may meet a lost session or a stale connection. */
    private static final int REPETITIONS_MAX = 4;

    private static final Judge BY_STATUS = response -> Verdict.SUCCESS;

    final Script script;
    private final RunContext context;
    private final Excuses excuses;
    private final SharedSession shared;
    private final BackgroundWaits waits;
    private final UnusualWrites unusualWrites = new UnusualWrites();
    private final Map<String, Progress> operations = new LinkedHashMap<>();

    /** For each operation, the writes with unusual responses that no final check has settled yet. */
    private final ListMultimap<String, Integer> unusual = LinkedListMultimap.create();

    /** The responses of the current final check since its last write. All operations can share one response for a listing. */
    private final Map<String, Response> finalResponses = new LinkedHashMap<>();

    /**
     * One of the final checks of a run.
     *
     * @param phase names the check in the evidence, and is the same in every run
     * @param event precedes the check, such as "180 s without requests"
     */
    record FinalCheck(String phase, String event) {}

    /** Receives each response, and decides whether its body contradicts its status. */
    interface Judge {
        Verdict verdictOf(Response response);
    }

    record Judged(Response response, Verdict verdict) {}

    /** The state of one operation, which lasts across its retries. */
    private static final class Progress {
        final HttpSession session;

        /** The index of the next request, and the highest index that any attempt has sent. */
        int next;

        int furthest = -1;
        Moment start;
        boolean mustStartOver;
        boolean isPending;
        boolean isForgotten;
        long pendingSince;

        /** The last acknowledged write of this attempt. */
        @Nullable
        Response write;

        /** The last outage of the current final request. A rate limit does not count, because the final check has no pauses. */
        @Nullable
        IOException outage;

        /** Selects the instance for the next request. */
        int instance;

        Progress(HttpSession session, int instance, Moment start) {
            this.start = start;
            this.instance = instance;
            this.session = session;
        }

        /** Excludes the operation from the final check. */
        void forget() {
            isForgotten = true;
            isPending = false;
        }
    }

    /** Sends the requests that precede the load. */
    private ScriptRunner(Script script, RunContext context, boolean checksEffects) {
        script.checkComplete();
        this.script = script;
        this.context = context;
        excuses = new Excuses(context);
        waits = new BackgroundWaits(context, checksEffects);
        shared = new SharedSession(script, context, checksEffects);
        try {
            shared.setUp();
            shared.chooseDefaults();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The setup of the script for " + script.base + " was interrupted.", e);
        }
    }

    /** Opens a script that is the operation of a load. Only a thread of the load's machine may call this. */
    public static ScriptRunner of(ScriptBuilder builder, Load load, boolean checksEffects) {
        return new ScriptRunner(builder.script, new RunContext(load), checksEffects);
    }

    /** Opens a script for a test that calls it from its own operation. */
    public static ScriptRunner withoutLoad(ScriptBuilder builder) {
        Script script = builder.script;
        checkState(
                !script.isDurable && script.requests.stream().noneMatch(request -> request.isEventual),
                "A script with eventually, afterRecovery or afterPowerLoss must be passed directly to sim.workload.");
        return new ScriptRunner(script, new RunContext(null), /* checksEffects= */ false);
    }

    public RequestSender sender(Acknowledgements acknowledgements) {
        return new ScriptSender(this, acknowledgements);
    }

    /** Sends the final requests and decides the pending reads. Only the test's thread may call this, after the load has ended. */
    public void runFinalRequests(Load load) {
        unusual.putAll(unusualWrites.find());
        unusual.values()
                .forEach(step -> Acknowledgements.reportGap(
                        load, 1, script.requests.get(step).toString()));
        new FinalRequests(load, this).run();
    }

    HttpSession sessionOf(String id) {
        return progressOf(id).session;
    }

    /** Returns a copy of the values that the logins and the requests of {@code HttpScript.once} have saved. */
    Map<String, String> sharedValues() {
        return HttpSession.textsOf(shared.saved);
    }

    /** Sends only the next request of an operation. */
    void sendInOrder(String id, int step, Judge judge) throws IOException, InterruptedException {
        Progress progress = progressOf(id);
        progress.next = step;
        try {
            sendNext(progress, judge);
            progress.next++;
        } catch (AssertionError e) {
            progress.mustStartOver = true; // the final check would report the same bug again
            throw e;
        }
    }

    /** Sends a request without checking its response. */
    Judged sendOutOfOrder(String id, int step, Judge judge) throws IOException, InterruptedException {
        return send(script.requests.get(step), progressOf(id), judge);
    }

    void logInAfterRestart() throws InterruptedException {
        shared.logInAfterRestart();
    }

    /** Records the success of a request of {@link #sendOutOfOrder}, so that the final requests can check its operation. */
    void acknowledged(String id, int step) {
        Progress progress = progressOf(id);
        if (progress.next == step) {
            progress.next++;
            progress.isPending = false;
            progress.mustStartOver = false;
        }
    }

    private Progress progressOf(String id) {
        return SimThread.simulate(() -> operations.computeIfAbsent(
                id, any -> new Progress(newSession(id), operations.size(), context.moment())));
    }

    private HttpSession newSession(String id) {
        return new HttpSession(shared, id, new CookieJar());
    }

    /** Runs an operation, or continues it after a failure. */
    public void run(String id) throws IOException, InterruptedException {
        Progress progress = progressOf(id);
        if (context.faultsAreActive()) {
            progress.pendingSince = now();
        }
        if (progress.next == 0 || progress.mustStartOver || !(script.isDurable || progress.isPending)) {
            progress.next = 0;
            progress.write = null;
            progress.mustStartOver = false;
            progress.start = context.moment();
            progress.session.reset();
        }
        try {
            for (; progress.next < script.requests.size(); progress.next++) {
                sendNext(progress, BY_STATUS);
            }
        } catch (AssertionError e) {
            SimThread.simulate(() -> operations.remove(id)); // the final check would report the same bug again
            throw e;
        }
    }

    private void sendNext(Progress progress, Judge judge) throws IOException, InterruptedException {
        ScriptRequest request = script.requests.get(progress.next);
        boolean isRepeated = progress.furthest >= progress.next;
        progress.furthest = Math.max(progress.furthest, progress.next);
        long waited = waits.nanosBefore(progress.next);
        long start = now();
        boolean needsWait = false;
        while (true) {
            Moment sent = context.moment();
            Judged judged = send(request, progress, judge);
            Response response = judged.response;
            boolean isOverdue = now() - start >= HttpSession.TIMEOUT.toNanos();
            if (isIndeterminate(request, judged, progress)) {
                boolean isPolledRead = request.isEventual && !request.isWrite() && judged.verdict.isUnusual();
                if (isOverdue || !(isPolledRead || waits.mayRepeat(request))) {
                    throw outage(request, judged, progress);
                }
                needsWait = true;
            } else {
                Optional<Mismatch> mismatch = request.check(response, progress.session);
                if (mismatch.isEmpty() || (isRepeated && request.isDelete() && response.isNotFound())) {
                    if (needsWait) {
                        waits.extend(progress.next, waited, sent.time() - start);
                    }
                    succeeded(request, response, progress);
                    noteWrite(request, response, progress, isRepeated);
                    waits.awaitWorkBefore(progress.next + 1); // a race that follows needs that work too
                    return;
                } else if (request.mayBeTruncated(response) && context.hasRestartedSince(sent)) {
                    throw new IOException(response + ", but the end of a process may have truncated that body.");
                } else if (!request.isEventual) {
                    throw rejected(request, response, mismatch.get(), progress, isRepeated);
                } else if (isOverdue) {
                    throw pending(response, mismatch.get(), progress);
                }
                needsWait |= request.isWrite();
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    /** Repeats the login if a restart may explain an unusual response or the status 403. The request is then repeated too, unless it may have had an effect. */
    private Judged send(ScriptRequest request, Progress progress, Judge judge)
            throws IOException, InterruptedException {
        try {
            for (boolean mayLogIn = true; ; mayLogIn = false) {
                Moment sent = context.moment();
                int generation = shared.generation;
                Response response = progress.session.send(request, progress.instance++);
                Judged judged = new Judged(response, judge.verdictOf(response));
                boolean isAccepted = request.accepts(response.status());
                boolean isForbidden = response.status() == HttpURLConnection.HTTP_FORBIDDEN && !isAccepted;
                if (!isForbidden && !judged.verdict.isUnusual()) {
                    if (isAccepted) {
                        shared.succeeded(request, sent);
                    }
                    return judged;
                } else if (!mayLogIn || !shared.mayHaveLostLogin(request)) {
                    return judged;
                }
                shared.logInAgain(generation, progress.instance);
                if (request.isWrite() && (!isForbidden || response.isSeeOther())) {
                    return judged;
                }
            }
        } catch (IOException e) {
            progress.outage = e;
            throw e;
        }
    }

    /** Returns whether a response says nothing about its request, so that it can be neither right nor wrong. */
    private boolean isIndeterminate(ScriptRequest request, Judged judged, Progress progress) {
        Response response = judged.response;
        return switch (judged.verdict) {
            case SUCCESS, REPETITION -> response.isTemporary() && !request.accepts(response.status());
            case DOUBT -> progress.session.wouldPass(request, response);
            case ERROR -> !context.isCalm() || progress.session.wouldPass(request, response);
        };
    }

    private IOException outage(ScriptRequest request, Judged judged, Progress progress) {
        IOException outage = failureOf(request, judged);
        if (judged.response.status() != TOO_MANY_REQUESTS) {
            progress.outage = outage;
        }
        return outage;
    }

    /** Throws if the service is unavailable. */
    private Response sendFinalOnce(ScriptRequest request, Progress progress) throws IOException, InterruptedException {
        Judged judged = send(request, progress, BY_STATUS);
        if (isIndeterminate(request, judged, progress)) {
            throw outage(request, judged, progress);
        }
        return judged.response;
    }

    /**
     * Returns the exception of an ordinary failure. If a retry continues at the failed request, an outage can end at any request of the script, so the
     * request is not part of the evidence.
     */
    IOException failureOf(ScriptRequest request, Judged judged) {
        String remark = judged.verdict.isUnusual() ? ", which does not resemble a success without faults." : "";
        return failureOf(request, judged.response, judged.response + remark);
    }

    private IOException failureOf(ScriptRequest request, Response response, String text) {
        Evidence evidence = script.isDurable || shared.checksEffects
                ? Evidence.of(Kind.STATUS, response.status())
                : request.evidenceOf(response);
        return evidence.attachTo(new IOException(text));
    }

    private void succeeded(ScriptRequest request, Response response, Progress progress) {
        excuses.succeeded(progress.next, progress.start);
        progress.isPending = false;
        if (request.isWrite()) {
            progress.write = response;
        } else if (request.method.equals("GET")
                && response.status() == 200
                && response.body().isEmpty()
                && request.checks.isEmpty()
                && mustExist(request, progress)) {
            notChecked(
                    request
                            + " returned 200 with an empty body after an acknowledged write. Check the body with expect, or allow any body with expect(\"\").");
        }
    }

    /** A response that has the content that the test requires is a success in any case. */
    private void noteWrite(ScriptRequest request, Response response, Progress progress, boolean isRepeated) {
        if (script.isDurable && !shared.checksEffects && request.isWrite() && !request.identifiesBody) {
            Attempt first = context.isCalm() ? Attempt.FIRST_WITHOUT_FAULTS : Attempt.FIRST;
            SimThread.simulate(() -> unusualWrites.add(
                    progress.session.id, progress.next, isRepeated ? Attempt.REPEATED : first, response.body()));
        }
    }

    /** Throws the assertion if a response is wrong. Otherwise returns the exception of an ordinary failure. */
    private IOException rejected(
            ScriptRequest request, Response response, Mismatch mismatch, Progress progress, boolean isRepeated) {
        String text = response.toString();
        if (response.diversion() != null) { // a login page, because any other diversion is an outage
            if (request.isWrite()
                    && !excuses.mayHaveLostSession(progress.next, progress.start, progress.write != null)) {
                throw mismatch.toAssertion("");
            }
        } else if (!request.statuses.isEmpty() || request.accepts(response.status())) {
            throw mismatch.toAssertion("");
        } else if (response.isNotFound()
                && ((request.isWrite() && response.isSeeOther()) || mustExist(request, progress))) {
            Response write = progress.write;
            Mismatch loss = new Mismatch(
                    response + ", although the service had acknowledged "
                            + (write == null || response.isSeeOther() ? "the write" : write.request()) + ".",
                    request.evidenceOf(response).and(Evidence.of(Direction.MISSING)),
                    request.declaration);
            boolean mayBeLate = write != null && write.status() == HttpURLConnection.HTTP_ACCEPTED;
            // The first attempt of a write may have removed the resource.
            boolean isExplained = !script.isDurable && (mayHaveLostData(progress) || (request.isWrite() && isRepeated));
            if (!mayBeLate && !isExplained) {
                throw loss.toAssertion(remedyForMissingWrite(request, response));
            } else if (!request.isWrite() && !isExplained) {
                return pending(response, loss, progress);
            }
            text = loss.text() + remedyForMissingWrite(request, response);
        }
        progress.isPending = false;
        progress.mustStartOver = true; // for example, a restart has ended the session of a login
        return failureOf(request, response, text);
    }

    private static String remedyForMissingWrite(ScriptRequest request, Response response) {
        if (request.isWrite() && response.isSeeOther()) { // eventually() would repeat the write
            return " If that page may appear later, list the redirect in expectStatus, and read the page with eventually().";
        }
        return " If the write may become visible later, add eventually() to this request."
                + " If the data may expire, list " + response.status() + " in expectStatus.";
    }

    private boolean mayHaveLostData(Progress progress) {
        return context.mayHaveRestartedSince(progress.start)
                || (!progress.isPending && excuses.mayHaveExpired(progress.next, progress.start));
    }

    /** Returns whether a request names a resource that this operation has written, and that no request can have removed. */
    private boolean mustExist(ScriptRequest request, Progress progress) {
        List<ScriptRequest> earlier = script.requests.subList(0, progress.next);
        if (script.isSharedResource(request.path)) {
            return earlier.stream().anyMatch(each -> each.method.equals("PUT") && each.path.equals(request.path))
                    && script.requests.stream().allMatch(each -> !each.isWrite() || each.method.equals("PUT"));
        }
        // A request of an abandoned attempt can still arrive.
        return progress.write != null
                && earlier.stream().noneMatch(ScriptRequest::isDelete)
                && script.requests.subList(progress.next + 1, progress.furthest + 1).stream()
                        .noneMatch(ScriptRequest::isWrite);
    }

    /** Like {@link #rejected}, for a response that may still become right. */
    private IOException pending(Response response, Mismatch mismatch, Progress progress) {
        if (!progress.isPending) {
            progress.isPending = true;
            progress.pendingSince = now();
        } else if (now() - progress.pendingSince >= context.patience().toNanos()) {
            boolean mayBeVolatile =
                    !script.isDurable && response.isNotFound() && context.mayHaveRestartedSince(progress.start);
            throw mismatch.toAssertion(" The response was still wrong after "
                    + context.patience().toSeconds() + " s without faults."
                    + (mayBeVolatile
                            ? " If a restart may erase this data, list " + response.status() + " in expectStatus."
                            : ""));
        }
        return mismatch.evidence().attachTo(new IOException(response.toString()));
    }

    /** The sessions remain, because the check of effects may still read these operations. */
    void forgetOperations() {
        operations.values().forEach(Progress::forget);
    }

    boolean needsFinalCheck() {
        return script.isDurable || operations.values().stream().anyMatch(progress -> progress.isPending);
    }

    /**
     * Decides the pending reads, and sends the final requests of each operation whose writes were all acknowledged.
     *
     * @return one error for each final request that succeeded only after an outage
     * @throws IOException if a request has kept failing for the given time
     */
    List<IOException> checkFinally(FinalCheck check, Duration limit) throws IOException, InterruptedException {
        List<IOException> errors = new ArrayList<>();
        finalResponses.clear();
        for (Map.Entry<String, Progress> operation : operations.entrySet()) {
            Progress progress = operation.getValue();
            List<Integer> unusualSteps = unusual.removeAll(operation.getKey());
            if (!unusualSteps.isEmpty() && hasSentAllWrites(progress) && !passesFinalRequests(progress)) {
                repeatFrom(unusualSteps.get(0), progress);
            }
            progress.pendingSince = now();
            boolean isAcknowledged = hasSentAllWrites(progress);
            repeat(limit, () -> {
                // A remaining read may save a value that a final request needs.
                while (progress.isPending
                        || (isAcknowledged && !progress.mustStartOver && progress.next < script.requests.size())) {
                    sendNext(progress, BY_STATUS);
                    progress.next++;
                }
            });
            if (isAcknowledged && progress.session.hasSaved(script.namesOfOperation)) {
                String sentence = "The service had acknowledged the writes of " + operation.getKey()
                        + ", and this request checked them after " + check.event + ".";
                for (ScriptRequest request : script.finalRequests) {
                    progress.outage = null;
                    repeat(limit, () -> sendFinal(request, progress, check, sentence));
                    Optional.ofNullable(progress.outage).ifPresent(errors::add);
                }
            }
        }
        return errors;
    }

    private boolean hasSentAllWrites(Progress progress) {
        return script.isDurable
                && !progress.isForgotten
                && script.requests.stream().skip(progress.next).noneMatch(ScriptRequest::isWrite);
    }

    /** Returns whether the unusual writes of an operation have taken effect, so that a repetition could only duplicate them. */
    private boolean passesFinalRequests(Progress progress) throws InterruptedException {
        for (ScriptRequest request : script.finalRequests) {
            if (!succeeds(request, progress, BY_STATUS)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Continues an operation at an unusual write, as a retry does after a server error. The earlier writes are not repeated, so the final requests still
     * show their loss. An operation whose first write never succeeds has nothing to check.
     */
    private void repeatFrom(int first, Progress progress) throws InterruptedException {
        finalResponses.clear();
        for (int step = first; step < script.requests.size(); step++) {
            int index = step;
            Judge judge = response ->
                    SimThread.simulate(() -> unusualWrites.isUnusual(progress.session.id, index, response.body())
                            ? Verdict.ERROR
                            : Verdict.SUCCESS);
            if (!succeeds(script.requests.get(step), progress, judge)
                    && script.requests.subList(0, step).stream().noneMatch(ScriptRequest::isWrite)) {
                progress.forget();
                return;
            }
        }
    }

    /** Repeats a request a few times while its response is indeterminate, and returns whether that response is right. */
    private boolean succeeds(ScriptRequest request, Progress progress, Judge judge) throws InterruptedException {
        if (!progress.session.hasSaved(Sets.difference(script.namesUsedBy(request), Placeholders.BUILT_IN))) {
            return false;
        }
        for (int attempt = 0; attempt < REPETITIONS_MAX; attempt++) {
            TimeUnit.MILLISECONDS.sleep(attempt * POLL_MILLIS);
            try {
                Judged judged = send(request, progress, judge);
                if (!isIndeterminate(request, judged, progress)) {
                    return request.check(judged.response, progress.session).isEmpty();
                }
            } catch (IOException outage) {
                // The final requests report an outage that lasts.
            }
        }
        return false;
    }

    private void sendFinal(ScriptRequest request, Progress progress, FinalCheck check, String sentence)
            throws IOException, InterruptedException {
        String key = SimThread.simulate(() -> progress.session.keyOf(request));
        Response reused = finalResponses.remove(key);
        boolean mayHaveLostLogin = !request.isWrite() && shared.mayHaveLostLogin(request);
        Response response = reused == null ? sendFinalOnce(request, progress) : reused;
        if (mayHaveLostLogin && !progress.session.wouldPass(request, response)) {
            shared.logInAgain(shared.generation, progress.instance); // a lost session may have the status 200
            response = sendFinalOnce(request, progress);
        }
        Mismatch mismatch = request.check(response, progress.session).orElse(null);
        if (mismatch == null) {
            if (request.isWrite()) {
                finalResponses.clear();
            } else if (!progress.session.hasOwnCookies() && request.saves().isEmpty()) {
                finalResponses.put(key, response);
            }
            progress.isPending = false;
        } else if (request.isEventual) {
            throw pending(response, mismatch.in(check.phase, sentence), progress);
        } else {
            throw mismatch.in(check.phase, sentence).toAssertion("");
        }
    }

    private interface Requests {
        void run() throws IOException, InterruptedException;
    }

    private void repeat(Duration limit, Requests requests) throws IOException, InterruptedException {
        long deadline = now() + limit.toNanos();
        for (long millis = POLL_MILLIS; ; millis = Math.min(2 * millis, FINAL_POLL_MILLIS_MAX)) {
            try {
                requests.run();
                return;
            } catch (IOException e) {
                if (now() >= deadline) {
                    throw e;
                }
            }
            TimeUnit.MILLISECONDS.sleep(millis);
        }
    }

    private long now() {
        return context.now();
    }
}
