package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.http.RunContext.Moment;
import dev.ariadne.sim.workload.http.ScriptRequest.Mismatch;
import dev.ariadne.sim.workload.http.SessionValues.Saved;
import dev.ariadne.sim.workload.load.Load;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The state that all operations of a script share. It sends the requests of {@code HttpScript.once} and {@code HttpScript.asLogin}. */
final class SharedSession {
    private static final long POLL_MILLIS = 250;
    private static final long POLLS_MAX = HttpSession.TIMEOUT.toMillis() / POLL_MILLIS;
    private static final int LOGINS_AFTER_RESTART_MAX = 4;

    final Script script;
    final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(HttpSession.TIMEOUT)
            .build();
    final CookieJar cookies = new CookieJar();
    final Map<String, Saved> saved = new LinkedHashMap<>();

    /** The logins that the setup has sent so far. */
    final List<ScriptRequest> logins = new ArrayList<>();

    final RunContext context;
    final boolean checksEffects;

    /** Is null if the test has opened the script itself. */
    final @Nullable ScriptDefaults defaults;

    /** Counts the repetitions of the login. */
    int generation;

    private final String id;
    private boolean isLoggingIn;

    /** The start of the setup, and for each request that of its latest success. A success of another request may need no login. */
    private final Moment start;

    private final Map<ScriptRequest, Moment> lastSuccesses = new LinkedHashMap<>();

    /** The time of the first page that has announced an outage although no fault was active, or -1. */
    private long firstNoticeAt = -1;

    SharedSession(Script script, RunContext context, boolean checksEffects) {
        this.script = script;
        this.context = context;
        start = context.moment();
        Load load = context.load();
        id = (load == null ? "once" : load.name()) + "-0";
        this.checksEffects = checksEffects;
        defaults = load == null ? null : new ScriptDefaults(load, script);
    }

    /** Runs the trials. */
    void chooseDefaults() throws InterruptedException {
        if (defaults != null) {
            defaults.learn(this);
        }
    }

    /** Records a page that seems to announce an outage. A page that outlasts the recovery may be an ordinary result with similar words. */
    boolean mayStillRecover() {
        firstNoticeAt = firstNoticeAt < 0 ? context.now() : firstNoticeAt;
        return context.now() - firstNoticeAt <= context.patience().toNanos();
    }

    static void notChecked(String text) {
        SimThread.simulate(() -> RunningProcess.currentThread().owner().notChecked(text));
    }

    /** Sends the shared requests, and throws an assertion if one fails. */
    void setUp() throws InterruptedException {
        for (ScriptRequest request : script.sharedRequests) {
            HttpSession session = new HttpSession(this, id, cookies);
            Optional<Mismatch> mismatch = sendFirstTime(request, session);
            if (mismatch.isPresent()) {
                throw mismatch.get()
                        .toAssertion(
                                " The load cannot start, because this "
                                        + (request.isLogin ? "login" : "request before once()")
                                        + " must succeed first. Check the request, and the condition for the server's readiness.");
            }
            session.share();
            if (request.isLogin) {
                logins.add(request);
            }
        }
    }

    /** Waits for a service that is still starting. */
    private static Optional<Mismatch> sendFirstTime(ScriptRequest request, HttpSession session)
            throws InterruptedException {
        for (int polls = 0; ; polls++) {
            try {
                Response response = session.send(request, 0);
                Optional<Mismatch> mismatch = request.check(response, session);
                boolean mayRepeat = request.isEventual || response.status() == HttpURLConnection.HTTP_UNAVAILABLE;
                if (mismatch.isEmpty() || !mayRepeat || polls == POLLS_MAX) {
                    return mismatch;
                }
            } catch (IOException e) {
                if (!(e.getCause() instanceof ConnectException) || polls == POLLS_MAX) {
                    return Optional.of(new Mismatch(
                            request + " failed (" + e.getMessage() + ").", request.evidence(), request.declaration));
                }
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
    }

    void succeeded(ScriptRequest request, Moment sent) {
        SimThread.simulate(() -> lastSuccesses.put(request, sent));
    }

    /** Returns whether a restart or a fault of a clock may have ended the shared session since a request last succeeded. */
    boolean mayHaveLostLogin(ScriptRequest request) {
        Moment valid = SimThread.simulate(() -> lastSuccesses.getOrDefault(request, start));
        return !logins.isEmpty()
                && (context.hasRestartedSince(valid) || context.hasBegunSince(valid, Excuses::movesClock));
    }

    /** Repeats the logins on a service that may still be starting. If they keep failing, the first rejected request repeats them. */
    void logInAfterRestart() throws InterruptedException {
        for (int attempt = 0; attempt < LOGINS_AFTER_RESTART_MAX && !logins.isEmpty(); attempt++) {
            TimeUnit.SECONDS.sleep(1L << attempt);
            try {
                logInAgain(generation, 0);
                return;
            } catch (IOException e) {
                // The next attempt waits longer.
            }
        }
    }

    /** Repeats the logins, unless another thread has already replaced the rejected generation. Returns whether this thread has sent them. */
    boolean logInAgain(int rejectedGeneration, int instance) throws IOException, InterruptedException {
        for (int polls = 0; isLoggingIn; polls++) {
            if (polls == POLLS_MAX) {
                throw new IOException("The login of another operation has not ended within "
                        + HttpSession.TIMEOUT.toSeconds() + " s.");
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        if (generation != rejectedGeneration) {
            return false;
        }
        isLoggingIn = true; // the agent does not rewrite this class, so no thread has run since the loop
        try {
            HttpSession session = new HttpSession(this, id, cookies);
            // Many services reject an expired token even on the route of their login.
            SimThread.simulate(() -> logins.forEach(login -> session.hidden.addAll(login.saves())));
            for (ScriptRequest login : logins) {
                Optional<Mismatch> mismatch = login.check(session.send(login, instance), session);
                if (mismatch.isPresent()) {
                    throw new IOException(
                            "The repeated login failed: " + mismatch.get().text());
                }
            }
            session.share();
            generation++;
            return true;
        } finally {
            isLoggingIn = false;
        }
    }
}
