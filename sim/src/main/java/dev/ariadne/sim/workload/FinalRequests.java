package dev.ariadne.sim.workload;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.io.IOException;
import java.time.Duration;

/** Runs the final check of an {@link HttpScript} on the workload's machine, after its load has ended. */
final class FinalRequests {
    private final Load load;
    private final ScriptRunner runner;
    private final Harness harness;
    private boolean isRunning;
    private boolean hasFailed;

    FinalRequests(Load load, ScriptRunner runner, Harness harness) {
        this.load = load;
        this.runner = runner;
        this.harness = harness;
    }

    /** Only the test's thread may call this. */
    void run() {
        if (!runner.needsFinalCheck()) {
            return;
        }
        // A restart could remove a duplicate that exists only in memory, so the first check precedes the power loss.
        check("the recovery");
        if (!hasFailed && !runner.losingPower().isEmpty()) {
            runner.losingPower().forEach(Machine::powerOff);
            runner.losingPower().forEach(Machine::start);
            harness.awaitReady();
            check("the final power loss");
        }
    }

    private void check(String event) {
        isRunning = true;
        Services.startThread(load.workload.machine, load.workload.name + "-final-check", () -> send(event));
        while (isRunning && load.isOpen()) {
            harness.poll(Duration.ofSeconds(10), () -> !isRunning);
        }
        harness.poll(Duration.ofMillis(1), () -> false); // the failure of a thread reaches the run in a later event
    }

    private void send(String event) throws InterruptedException {
        Duration limit = load.workload.recoveryLimit;
        try {
            runner.checkFinally(event, limit);
        } catch (IOException e) {
            hasFailed = true;
            String detail = "The workload " + load.workload.name + " could not check its writes after " + event
                    + ". A request kept failing for " + limit.toSeconds() + " s, last with " + e;
            SimThread.simulate(() -> harness.alarms().raise(GenericCheck.RECOVERY, detail, Stacks.of(e), e));
        } catch (AssertionError e) {
            hasFailed = true;
            if (!RunningProcess.stepsOver(e)) {
                throw e;
            }
        } finally {
            isRunning = false;
        }
    }
}
