package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Reference;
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
    private static final List<CookieMode> MODES = List.of(CookieMode.values());

    private static final String COOKIES = "cookies";
    private static final String REDIRECTED = "redirected";

    /** The trials wait this long for a service that is still warming up. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Load load;
    private final Script script;
    private final Reference reference;
    private final Map<String, OptionalLong> known = new LinkedHashMap<>();
    private int trials;

    ScriptDefaults(Load load, Script script) {
        this.load = load;
        this.script = script;
        reference = load.harness().reference();
    }

    CookieMode cookies() {
        CookieMode mode = MODES.get((int) get(COOKIES).orElse(0));
        if (mode == CookieMode.NONE) {
            SimThread.simulate(
                    () -> load.reportGap(
                            "cookies",
                            "The script of " + load.name()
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
        List<CookieMode> modes = script.cookies == null ? MODES : List.of(script.cookies);
        long deadline = load.now() + TRIAL_NANOS;
        for (long seconds = 1; load.now() < deadline; seconds *= 2) {
            for (CookieMode mode : modes) {
                HttpSession session = newSession(shared, mode);
                Map<String, Long> measured = runTrial(session, deadline);
                if (!measured.isEmpty()) {
                    if (mode != modes.get(0)) { // the first trial may have failed for another reason
                        measured.putAll(runTrial(newSession(shared, modes.get(0)), deadline));
                    } else if (script.followsRedirects == null
                            && script.requests.stream().anyMatch(ScriptRequest::isWrite)) {
                        // Only the first operation may create a resource that all operations share.
                        runTrial(newSession(shared, mode), deadline)
                                .forEach((name, value) -> measured.merge(name, value, Math::max));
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

    private HttpSession newSession(SharedSession shared, CookieMode mode) {
        HttpSession session = new HttpSession(shared, load.name() + "-0" + ++trials, new CookieJar());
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
            }
        } catch (IOException | IllegalArgumentException | AssertionError e) {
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
                load.harness().world().schedule(load.now(), () -> {
                    known.put(name, reference.get(load.measurement(name)));
                    waiting.wakeAll();
                });
                waiting.await(RunningProcess.currentThread(), Long.MAX_VALUE, false);
            }
            return Objects.requireNonNullElse(known.get(name), OptionalLong.empty());
        });
    }
}
