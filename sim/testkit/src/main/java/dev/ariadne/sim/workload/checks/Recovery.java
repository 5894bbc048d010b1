package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.CheckSettings;
import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.text.Quantities;
import dev.ariadne.sim.workload.load.Call;
import dev.ariadne.sim.workload.load.Failure;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Outcomes.Share;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides whether a load has recovered. It has once every thread has completed a new operation, and the recent operations have succeeded as often
 * as in the reference run. The recent operations are those of the last quarter of the time since the faults. A load that first works shortly before
 * its limit therefore continues beyond the limit, for as long as it keeps working. Times are nanoseconds.
 */
public final class Recovery {
    /** Clients back off for up to two minutes, and Linux abandons a connect after 127 s. This is the default limit. */
    public static final Duration LIMIT = Duration.ofSeconds(400);

    /** An operation that has been running for this long after the faults counts as one that never ends. */
    public static final Duration ENDLESS = Duration.ofMinutes(5);

    private static final long SHORTEST = TimeUnit.SECONDS.toNanos(2);

    /** The operations of at least this time must have succeeded. A shorter time misses a single broken connection in a pool. */
    private static final long RECENT = TimeUnit.SECONDS.toNanos(5);

    private static final long LATE = TimeUnit.SECONDS.toNanos(5);

    /** Most loads recover within this time, so they need no reference run. */
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(15);

    /** The rounds become rarer after each such period, which bounds the cost of a load that does not recover. */
    private static final long SLOWDOWN_PERIOD = TimeUnit.SECONDS.toNanos(20);

    /** Operations that ended longer than this before the limit say too little about the state at the limit. */
    private static final long STALE = TimeUnit.SECONDS.toNanos(20);

    private static final String SUCCESSES = "successes-per-mille";
    private static final String LONGEST = "longest-millis";

    private final Load load;
    private final Harness harness;
    private final long start;
    private boolean isComplete;
    private boolean isOverdue;

    /** Once the limit has passed, the time since which the load must have worked. */
    private OptionalLong mustWorkSince = OptionalLong.empty();

    /** Starts to measure now. */
    public Recovery(Load load) {
        this.load = load;
        harness = load.harness();
        start = harness.world().now();
    }

    /** Records the usual service of a load in the reference run. Its last operations must have ended. */
    public static void measure(Load load) {
        Harness harness = load.harness();
        Share share = load.outcomes().share(0, Long.MAX_VALUE);
        if (share.all() > 0) {
            harness.reference().put(load.measurement(SUCCESSES), share.perMille());
            harness.reference()
                    .put(
                            load.measurement(LONGEST),
                            load.outcomes().durationsSince(0).getMax() / 1_000_000);
        }
    }

    /** Returns how many of 1,000 operations succeed in the reference run, or nothing if the test has failed there. */
    static OptionalLong usualPerMille(Load load, Harness harness) {
        return harness.reference().get(load.measurement(SUCCESSES));
    }

    static OptionalLong usualLongestMillis(Load load, Harness harness) {
        return harness.reference().get(load.measurement(LONGEST));
    }

    private long elapsed() {
        return harness.world().now() - start;
    }

    private long usualPerMille() {
        return elapsed() < PATIENCE ? 1_000 : usualPerMille(load, harness).orElse(1_000);
    }

    private long lateNanos() {
        long usualMillis =
                elapsed() < PATIENCE ? 0 : usualLongestMillis(load, harness).orElse(0);
        return LATE + 2 * TimeUnit.MILLISECONDS.toNanos(usualMillis);
    }

    /** Returns the start of the interval that counts. It includes the last operation of each thread. */
    private long recentStart() {
        return load.beforeLastOperations(harness.world().now() - Math.max(RECENT, elapsed() / 4));
    }

    private Share recent() {
        return load.outcomes().share(recentStart(), lateNanos());
    }

    /** Returns whether the load has recovered, has been shown to fail without faults too, or has missed its limit. */
    public boolean isDecided() {
        load.slowDown(1 + (int) (elapsed() / SLOWDOWN_PERIOD));
        if (!isComplete && !isOverdue) {
            isComplete = elapsed() >= SHORTEST && (usualPerMille() == 0 || hasWorkedSince(recentStart()));
            isOverdue =
                    !isComplete && elapsed() >= load.settings().recoveryLimit().toNanos() && !mayContinue();
        }
        return isComplete || isOverdue;
    }

    /** Returns whether the load may have recovered just before its limit. */
    private boolean mayContinue() {
        long now = harness.world().now();
        if (!load.isOpen() || elapsed() >= 2 * load.settings().recoveryLimit().toNanos()) {
            return false;
        } else if (mustWorkSince.isEmpty()) {
            boolean isStale = load.oldestCall().isEmpty() && load.beforeLastOperations(now) + 1 < now - STALE;
            mustWorkSince = OptionalLong.of(isStale ? now - 1 : load.beforeLastOperations(now));
            if (isStale) {
                load.resume();
            }
        }
        long since = mustWorkSince.getAsLong();
        return load.beforeLastOperations(now) < since || hasWorkedSince(since);
    }

    /** Returns the further checks for a load that has recovered, with series of the given length, or without series if that is zero. */
    public RecoveryConfirmation confirmation(int operations) {
        return new RecoveryConfirmation(load, operations, start);
    }

    public Load load() {
        return load;
    }

    public boolean isOverdue() {
        return isOverdue;
    }

    private boolean hasWorkedSince(long time) {
        long now = harness.world().now();
        if (!load.isOpen()
                || !load.hasEveryThreadWorkedSince(start)
                || load.oldestCall()
                        .filter(call -> now - call.start() >= lateNanos())
                        .isPresent()) {
            return false;
        }
        return isUsual(load.outcomes().share(time, lateNanos()), usualPerMille());
    }

    /** @param usual the successes in 1,000 operations of the reference run */
    static boolean isUsual(Share recent, long usual) {
        // If operations also fail without faults, a correct program reaches this share by chance within a few seconds.
        return usual == 1_000 ? recent.successes() == recent.all() : 10 * recent.perMille() >= 9 * usual;
    }

    /**
     * Raises an alarm unless the load has recovered.
     *
     * @param event the start of the recovery, such as "the faults ended"
     */
    public void check(String event) {
        Failure failure = load.lastFailure();
        Optional<Call> oldest = load.oldestCall();
        long now = harness.world().now();
        String since = TimeUnit.NANOSECONDS.toSeconds(elapsed()) + " s after " + event;
        if (load.isBroken()) {
            return;
        } else if (isComplete) {
            // The faults have explained the failures of this run, but not those of the reference run.
            if (failure != null && load.settings().expected().isEmpty() && usualPerMille() < 1_000) {
                String detail = "Only " + usualPerMille() / 10 + "% of the operations of " + load.name()
                        + " succeed without faults. One failed with " + failure.text() + LoadAlarms.DECLARE;
                LoadAlarms.raiseAt(harness, failure, SuccessRate.checkFor(usualPerMille()), detail);
            }
        } else if (oldest.isPresent() && now - oldest.get().start() >= ENDLESS.toNanos()) {
            raiseEndless(load, oldest.get(), since);
        } else {
            if (harness.alarms().settings.isOn(GenericCheck.RECOVERY)) {
                load.markBroken();
            }
            Share recent = recent();
            OptionalLong usual = usualPerMille(load, harness);
            String detail = "The workload " + load.name() + " has not recovered " + since + ": "
                    + recent.successes() + " of its last " + recent.all() + " operations succeeded within "
                    + TimeUnit.NANOSECONDS.toSeconds(lateNanos()) + " s"
                    + (usual.isPresent() ? ", but " + usual.getAsLong() / 10 + "% do without faults." : ".")
                    + describeSilence();
            String crashLoops = Services.crashLoops(harness.machines());
            if (!crashLoops.isEmpty()) {
                harness.alarms().raiseFatal(GenericCheck.RECOVERY, detail + crashLoops);
            } else if (failure != null && failure.at() >= recentStart()) {
                LoadAlarms.raiseAt(
                        harness,
                        failure,
                        GenericCheck.RECOVERY,
                        detail + "\n" + failure.id() + " failed with " + failure.text());
            } else {
                harness.alarms().raise(GenericCheck.RECOVERY, new Alarm(detail));
            }
        }
    }

    /** Returns the rate with which the load has recovered. That is the rate of the reference run, unless all recent operations have succeeded. */
    public SuccessRate successRate() {
        SuccessRate rate = new SuccessRate(load.name(), usualPerMille(), 1, load.lastFailure());
        CheckSettings settings = harness.alarms().settings;
        boolean isOff = !settings.isOn(SuccessRate.checkFor(rate.perMille()))
                || rate.check((violation, alarm) -> violation)
                        .flatMap(violation -> settings.textIgnoring(violation.check(), violation.detail()))
                        .isPresent();
        return isOff ? new SuccessRate(load.name(), 1_000, 1, null) : rate;
    }

    private String describeSilence() {
        return RunningProcess.of(load.machine())
                .map(RunningProcess::sockets)
                .filter(usage -> usage.sentBytes() > 0 && usage.silentNanos() > elapsed() / 2)
                .map(usage -> "\nIts process has neither sent a request nor tried to connect for "
                        + TimeUnit.NANOSECONDS.toSeconds(usage.silentNanos()) + " s.")
                .orElse("");
    }

    public static void raiseEndless(Load load, Call call, String since) {
        LoadAlarms.raiseAt(
                load.harness(),
                call,
                GenericCheck.UNFINISHED_OPERATION,
                "began at " + Quantities.seconds(call.start()) + ", and is still running " + since + ".");
    }
}
