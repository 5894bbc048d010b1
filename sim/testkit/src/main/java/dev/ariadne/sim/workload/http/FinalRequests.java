package dev.ariadne.sim.workload.http;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.OperationFailures;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.workload.http.ScriptRunner.FinalCheck;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the final check of a script on the workload's machine, after its load has ended. */
final class FinalRequests {
    private static final Duration IDLE = Duration.ofMinutes(3);

    /** Bounds the cost of the idle time for servers that poll or send heartbeats. */
    private static final long IDLE_EVENTS_MAX = 20_000;

    /** A restart or a stale connection explains the first errors of a check, but not errors that keep returning after successes. */
    private static final int EXPLAINED_ERRORS_MAX = 2;

    private final Load load;
    private final ScriptRunner runner;
    private final Harness harness;
    private boolean isRunning;
    private boolean hasFailed;

    FinalRequests(Load load, ScriptRunner runner) {
        this.load = load;
        this.runner = runner;
        harness = load.harness();
    }

    /** Only the test's thread may call this. */
    void run() {
        if (!runner.needsFinalCheck()) {
            return;
        }
        // Reads and idle time can flush unsaved data, whereas a power loss can erase a duplicate or a queued job. The
        // order therefore varies.
        boolean losesPower = !runner.script.losingPower.isEmpty();
        boolean losesPowerFirst = losesPower && harness.chooses(Knob.POWER_LOSS_FIRST);
        if (losesPowerFirst) {
            checkAfterPowerLoss();
        } else {
            check(new FinalCheck("recovery", "the recovery"));
        }
        if (!hasFailed && runner.script.isDurable) {
            checkAfterIdleTime();
        }
        if (!hasFailed && losesPower && !losesPowerFirst) {
            checkAfterPowerLoss();
        }
    }

    private void checkAfterPowerLoss() {
        runner.script.losingPower.forEach(Machine::powerOff);
        runner.script.losingPower.forEach(Machine::start);
        harness.awaitReady();
        check(new FinalCheck("power loss", "the final power loss"));
    }

    private void checkAfterIdleTime() {
        World world = harness.world();
        long start = world.now();
        long lastEvent = world.steps() + IDLE_EVENTS_MAX;
        harness.poll(
                Duration.ofNanos(Math.min(IDLE.toNanos(), harness.nanosLeft() / 4)), () -> world.steps() >= lastEvent);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(world.now() - start);
        if (seconds < IDLE.toSeconds()) {
            load.reportGap(
                    "idle time",
                    "The final check of " + load.name() + " waited only " + seconds + " s for background work");
        }
        check(new FinalCheck("idle time", seconds + " s without requests"));
    }

    private void reportErrors(String event, List<IOException> errors) {
        List<IOException> unexpected =
                errors.stream().filter(error -> !load.settings().expects(error)).toList();
        if (unexpected.size() <= EXPLAINED_ERRORS_MAX) {
            return;
        }
        IOException last = unexpected.get(unexpected.size() - 1);
        if (load.mayBeDueToPace(last.toString())) {
            return;
        }
        String detail = "The final check of " + load.name() + " had to repeat " + unexpected.size()
                + " of its requests after " + event + ". One failed with " + last;
        harness.alarms()
                .raise(
                        GenericCheck.FAILURE_WITHOUT_FAULT,
                        detail + "\nOther requests had already succeeded, and no fault was active.",
                        Stacks.of(last),
                        last);
    }

    private void check(FinalCheck check) {
        isRunning = true;
        Services.startThread(load.machine(), load.name() + "-final-check", () -> send(check));
        while (isRunning && load.isOpen()) {
            harness.poll(Duration.ofSeconds(10), () -> !isRunning);
        }
        harness.poll(Duration.ofMillis(1), () -> false); // the failure of a thread reaches the run in a later event
    }

    private void send(FinalCheck check) throws InterruptedException {
        String event = check.event();
        Duration limit = load.settings().recoveryLimit();
        try {
            List<IOException> errors = runner.checkFinally(check, limit);
            SimThread.simulate(() -> reportErrors(event, errors));
        } catch (IOException e) {
            hasFailed = true;
            String detail = "The workload " + load.name() + " could not check its writes after " + event
                    + ". A request kept failing for " + limit.toSeconds() + " s, last with " + e;
            if (!load.isBroken()) {
                SimThread.simulate(() -> harness.alarms().raise(GenericCheck.RECOVERY, detail, Stacks.of(e), e));
            }
        } catch (AssertionError e) {
            hasFailed = true;
            OperationFailures.assertionFailed(e);
        } finally {
            isRunning = false;
        }
    }
}
