package dev.ariadne.sim.workload;

import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.workload.HttpScript.Cookies;
import dev.ariadne.sim.workload.HttpSession.Response;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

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
    void learn(Function<String, HttpSession> sessions) throws InterruptedException {
        if (!reference.isBeingMeasured() || (script.cookies != null && script.followsRedirects != null)) {
            return;
        }
        List<Cookies> modes = script.cookies == null ? MODES : List.of(script.cookies);
        long deadline = load.now() + TRIAL_NANOS;
        for (long seconds = 1; load.now() < deadline; seconds *= 2) {
            for (Cookies mode : modes) {
                HttpSession session = sessions.apply(nextId());
                if (runTrial(session, mode, deadline)) {
                    if (mode != modes.get(0)) { // the first mode may have failed for another reason
                        runTrial(sessions.apply(nextId()), modes.get(0), deadline);
                    }
                    return;
                } else if (!session.hasCookies() || load.now() >= deadline) {
                    break;
                }
            }
            TimeUnit.SECONDS.sleep(seconds);
        }
    }

    private String nextId() {
        return load.workload.name + "-0" + ++trials;
    }

    /** Returns whether an operation succeeds in the mode, and records the measurements if it does. */
    private boolean runTrial(HttpSession session, Cookies mode, long deadline) throws InterruptedException {
        session.cookieMode = mode;
        Map<String, Long> measured = new LinkedHashMap<>(Map.of(COOKIES, (long) MODES.indexOf(mode)));
        try {
            for (int index = 0; index < script.requests.size(); index++) {
                ScriptRequest request = script.requests.get(index);
                Response response = session.send(request, index);
                while (request.check(response, session).isPresent()) {
                    if (!request.isEventual || load.now() >= deadline) {
                        return false;
                    }
                    TimeUnit.SECONDS.sleep(1);
                    response = session.send(request, index);
                }
                measured.put(REDIRECTED + index, response.isRedirected() ? 1L : 0L);
            }
        } catch (IOException | IllegalArgumentException e) {
            return false;
        }
        SimThread.simulate(() -> measured.forEach((name, value) -> {
            known.put(name, OptionalLong.of(value));
            reference.put(load.measurement(name), value);
        }));
        return true;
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
