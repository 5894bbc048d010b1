package dev.ariadne.requests;

import dev.ariadne.requests.Bench.Care;
import dev.ariadne.sim.suite.requests.Anomaly.Statement;
import dev.ariadne.sim.suite.requests.RequestRun;
import dev.ariadne.sim.text.SqlTables;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/** Learns how long the background work of each request takes, and waits for that work. Simulated time costs CPU time only if the service polls. */
final class Pace {
    /** Failed work gets this time to be repeated. It exceeds the usual age of ten minutes, after which a poller releases an abandoned claim. */
    static final Duration RECOVERY = Duration.ofMinutes(11);

    /** A long wait renews the limits of the run at this interval. */
    static final Duration SLICE = Duration.ofSeconds(30);

    /** An idle service is observed for this time, and again if a statement has occurred only once. It shows a job that runs every minute. */
    private static final Duration OBSERVATION = Duration.ofSeconds(65);

    /** A request without a poller must begin its background work within this time. */
    private static final Duration PROBE = Duration.ofSeconds(10);

    /** The work counts as complete after these times without a write, unless a probe has seen longer pauses. */
    private static final Duration QUICK_QUIET = Duration.ofMillis(100);

    static final Duration CAREFUL_QUIET = Duration.ofSeconds(3);

    /** A poller with a shorter interval could have reacted to a probe so quickly that it resembled a listener. */
    private static final Duration FAST_POLLER = Duration.ofSeconds(1);

    /** The wait for background work ends after this many quiet times, because a job may never stop writing. */
    private static final int QUIET_TIMES_MAX = 20;

    private static final Map<Service, Routine> ROUTINES = Collections.synchronizedMap(new WeakHashMap<>());

    private final RequestRun run;
    private final Service service;
    private final Map<Request, Duration> durations = new HashMap<>();

    /** Has an entry for each request with background work. */
    private final Map<Request, QuietTimes> quietTimes = new HashMap<>();

    private boolean hasEndlessWork;

    private record QuietTimes(Duration quick, Duration careful) {}

    Pace(RequestRun run, Service service) {
        this.run = run;
        this.service = service;
    }

    /** Lets the background work of the test end. The first call for a service also learns its routine. */
    void settle() throws InterruptedException, NotCheckableException {
        Background background = Background.begin(routine(), Intervention.none(), /* keepsStacks= */ false);
        if (ROUTINES.containsKey(service)) {
            awaitQuiet(background, CAREFUL_QUIET);
            return;
        }
        List<Statement> observed = background.add(new Execution()).background;
        sleep(OBSERVATION);
        Routine first = Routine.of(observed, OBSERVATION);
        if (observed.stream().allMatch(each -> first.polls(each.sql()))) {
            ROUTINES.put(service, first);
        } else {
            sleep(OBSERVATION);
            ROUTINES.put(service, Routine.of(observed, OBSERVATION.multipliedBy(2)));
        }
    }

    /** Gives each poller a turn, and returns whether one of them has found work in the current rows. */
    boolean awaitPollers() throws InterruptedException, NotCheckableException {
        Duration longest = routine().polls().values().stream().reduce(Duration.ZERO, Pace::longer);
        Background background = Background.begin(routine(), Intervention.none(), /* keepsStacks= */ false);
        long before = background.latestWorkNanos();
        if (!longest.isZero()) {
            awaitQuiet(background, longest.plus(QUICK_QUIET));
        }
        return background.latestWorkNanos() != before;
    }

    Routine routine() {
        return ROUTINES.getOrDefault(service, Routine.NONE);
    }

    /** Waits for the background work of a request that has just ended. */
    void learn(Request request, Execution execution, Background background)
            throws InterruptedException, NotCheckableException {
        durations.merge(request, execution.duration(), Pace::longer);
        Duration interval = routine()
                .intervalFor(execution.statements.stream()
                        .flatMap(each -> SqlTables.writtenBy(each.sql()).stream())
                        .toList());
        Duration polled = interval.plus(interval.dividedBy(2));
        Duration patience = longer(PROBE, polled);
        awaitQuiet(background, execution.isAcknowledged() ? patience : QUICK_QUIET);
        if (execution.hasBackgroundWork()) {
            List<Long> times = new ArrayList<>(List.of(execution.latestNanos()));
            execution.background.stream()
                    .filter(each -> (each.hasEffect() || each.commits()) && each.nanos() > times.get(0))
                    .forEach(each -> times.add(each.nanos()));
            Duration quiet = longer(QUICK_QUIET, Routine.longestInterval(times).multipliedBy(2));
            if (!quiet.equals(QUICK_QUIET) || interval.compareTo(FAST_POLLER) <= 0) {
                quiet = longer(quiet, polled);
            }
            quiet = longer(quiet, quietTime(List.of(request), Care.QUICK));
            quietTimes.put(request, new QuietTimes(quiet, longer(quiet, patience)));
        }
    }

    boolean hasWork(Request request) {
        return quietTimes.containsKey(request);
    }

    Duration usualDuration(Request request) {
        return durations.getOrDefault(request, Duration.ZERO);
    }

    /** Returns the time without a write after which the background work of some requests counts as complete. */
    Duration quietTime(List<Request> requests, Care care) {
        QuietTimes withoutWork = new QuietTimes(QUICK_QUIET, CAREFUL_QUIET);
        return requests.stream()
                .map(request -> quietTimes.getOrDefault(request, withoutWork))
                .map(times -> care == Care.QUICK ? times.quick : times.careful)
                .reduce(Duration.ZERO, Pace::longer);
    }

    void awaitQuiet(Background background, Duration quiet) throws InterruptedException, NotCheckableException {
        long since = System.nanoTime();
        long deadline = since + quiet.toNanos() * QUIET_TIMES_MAX;
        while (since < deadline) {
            sleep(quiet.minusNanos(System.nanoTime() - since));
            if (background.latestWorkNanos() <= since) {
                return;
            }
            since = background.latestWorkNanos();
        }
        hasEndlessWork = true;
    }

    /** Returns whether a wait has ended while the background work was still writing. */
    boolean hasEndlessWork() {
        return hasEndlessWork;
    }

    void sleep(Duration time) throws InterruptedException, NotCheckableException {
        Duration left = time;
        for (; left.compareTo(SLICE) >= 0; left = left.minus(SLICE)) {
            renewLimits();
            Thread.sleep(SLICE.toMillis());
        }
        Thread.sleep(Math.max(0, left.toMillis()));
    }

    void renewLimits() throws NotCheckableException {
        if (!run.beginExperiment()) {
            throw new NotCheckableException(RequestRun.OUT_OF_TIME);
        }
    }

    static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) >= 0 ? one : other;
    }
}
