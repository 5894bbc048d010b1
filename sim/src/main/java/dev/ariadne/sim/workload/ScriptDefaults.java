package dev.ariadne.sim.workload;

import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.nemesis.Choice;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.workload.HttpScript.Cookies;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Learns which cookies a script needs, and which of its requests a healthy service redirects.
 *
 * <p>The reference run sends trial operations before its load. Other runs send none, so a trial cannot disturb a test's assertions. They request the
 * result only when they meet a cookie or a redirect, because the reference run costs another start of the service.
 */
final class ScriptDefaults {
    /** The modes in the order of their trials. Plans contain the indexes. */
    static final List<Cookies> MODES = List.of(Cookies.ALL, Cookies.SCOPED, Cookies.NONE);

    private static final String COOKIES = "cookies";
    private static final String REDIRECTED = "redirected";
    private static final String NEEDS_SESSION = "needs-session";

    /** The trials wait this long for a service that is still warming up. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Load load;
    private final HttpScript script;
    private final Reference reference;
    private final Map<String, OptionalLong> known = new LinkedHashMap<>();
    private int trials;

    ScriptDefaults(Load load, HttpScript script) {
        this.load = load;
        this.script = script;
        reference = load.harness.reference();
    }

    /**
     * Returns whether the plan can stem from version 0.4. That version could not run a script that needs cookies or redirects. The test's thread calls
     * this, because an event that fetches the measurement would change the replay.
     */
    static boolean replaysPlainHttp(Load load) {
        return load.workload.setup instanceof HttpScript script
                && script.fitsRelease04()
                && !load.harness.chooses(Choice.STANDARD_HTTP)
                && load.harness.chooses(Choice.PLAIN_HTTP)
                && load.harness.reference().get(load.measurement(NEEDS_SESSION)).orElse(0) == 0;
    }

    Cookies cookies() {
        Cookies mode = MODES.get((int) get(COOKIES).orElse(0));
        if (mode == Cookies.NONE) {
            SimThread.simulate(
                    () -> load.reportGap(
                            "cookies",
                            "The script of " + load.workload.name
                                    + " sent no cookies, because it fails with them even without faults. Choose with HttpScript.cookies"));
        }
        return mode;
    }

    /** Returns whether the service is known to respond to the request without a redirect. */
    boolean isDirect(ScriptRequest request) {
        int index = script.requests.indexOf(request);
        return index >= 0 && get(REDIRECTED + index).orElse(1) == 0;
    }

    /** Sends the trial operations if this is the reference run. If none succeeds, the script sends all cookies and accepts all redirects. */
    void learn(SharedSession shared) throws InterruptedException {
        if (!reference.isBeingMeasured() || (script.cookies != null && script.followsRedirects != null)) {
            return;
        }
        List<Cookies> modes = script.cookies == null ? MODES : List.of(script.cookies);
        long deadline = load.now() + TRIAL_NANOS;
        for (long seconds = 1; load.now() < deadline; seconds *= 2) {
            for (Cookies mode : modes) {
                HttpSession session = newSession(shared, mode);
                Map<String, Long> measured = runTrial(session, deadline);
                if (!measured.isEmpty()) {
                    if (mode != modes.get(0)) { // the first trial may have failed for another reason
                        measured.putAll(runTrial(newSession(shared, modes.get(0)), deadline));
                    } else if (script.fitsRelease04()
                            && session.hasCookies()
                            && runTrial(newSession(shared, Cookies.NONE), deadline)
                                    .isEmpty()) {
                        measured.put(NEEDS_SESSION, 1L);
                    }
                    save(measured);
                    return;
                } else if (!session.hasCookies() || load.now() >= deadline) {
                    break;
                }
            }
            TimeUnit.SECONDS.sleep(seconds);
        }
    }

    private HttpSession newSession(SharedSession shared, Cookies mode) {
        HttpSession session = new HttpSession(shared, load.workload.name + "-0" + ++trials, new CookieJar());
        session.cookieMode = mode;
        return session;
    }

    /** Returns the measurements of one operation, or an empty map if the operation fails. */
    private Map<String, Long> runTrial(HttpSession session, long deadline) throws InterruptedException {
        Map<String, Long> measured = new LinkedHashMap<>();
        measured.put(COOKIES, (long) MODES.indexOf(session.cookieMode));
        try {
            for (int index = 0; index < script.requests.size(); index++) {
                ScriptRequest request = script.requests.get(index);
                Response response = session.send(request, index);
                while (request.check(response, session).isPresent()) {
                    if (!request.isEventual || load.now() >= deadline) {
                        return new LinkedHashMap<>();
                    }
                    TimeUnit.SECONDS.sleep(1);
                    response = session.send(request, index);
                }
                measured.put(REDIRECTED + index, response.isRedirected() ? 1L : 0L);
                measured.merge(NEEDS_SESSION, response.isRedirected() ? 1L : 0L, Math::max);
            }
        } catch (IOException | IllegalArgumentException e) {
            return new LinkedHashMap<>();
        }
        return measured;
    }

    private void save(Map<String, Long> measured) {
        SimThread.simulate(() -> measured.forEach((name, value) -> {
            known.put(name, OptionalLong.of(value));
            reference.put(load.measurement(name), value);
        }));
    }

    private OptionalLong get(String name) {
        return SimThread.simulate(() -> {
            while (!reference.isBeingMeasured() && !known.containsKey(name)) {
                // A simulated thread must not wait for another run, so an event fetches the measurement.
                WaitingThreads waiting = new WaitingThreads();
                load.harness.world().schedule(load.now(), () -> {
                    known.put(name, reference.get(load.measurement(name)));
                    waiting.wakeAll();
                });
                waiting.await(RunningProcess.currentThread(), Long.MAX_VALUE, false);
            }
            return Objects.requireNonNullElse(known.get(name), OptionalLong.empty());
        });
    }
}
