package dev.ariadne.sim.harness;

import dev.ariadne.sim.check.Alarm;
import dev.ariadne.sim.check.Resources;
import dev.ariadne.sim.machine.CodeProgress;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestClasses;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/** Reports work that is unfinished when a test method returns, so that assertions which never ran do not count as passed. */
@Internal
public final class UnfinishedWork {
    /** Enough simulated time to complete code that never waits. */
    private static final Duration GRACE = Duration.ofMillis(1);

    private static final String REMEDY =
            "Machines run only while the test calls sim.run, sim.await or sim.runFor; waiting in real time does not advance them.";

    private UnfinishedWork() {}

    /** A test method. */
    @FunctionalInterface
    public interface TestMethod<E extends Throwable> {
        void call() throws E;
    }

    /**
     * Calls a test method, and then checks the code that it gave to machines. Code that has not started runs now, and fails the run unless it
     * returns at once. Code that has not finished is a finding.
     */
    public static <E extends Throwable> void checkAfter(Sim sim, TestMethod<E> test) throws E {
        if (sim.simulator.testMachine
                != null) { // the test's machine checks the clients when the whole lifecycle has ended
            test.call();
            return;
        }
        try {
            test.call();
        } finally {
            if (sim.simulator.hasMachines()) {
                noteRealTime(sim);
            }
        }
        if (sim.simulator.hasMachines()) {
            check(sim);
        }
    }

    private static List<Machine> pending(Sim sim) {
        return sim.simulator.added.stream().filter(CodeProgress::isPending).toList();
    }

    private static void noteRealTime(Sim sim) {
        List<Machine> pending = pending(sim);
        if (!pending.isEmpty()) {
            sim.simulator.alarms.remarks.note(neverStarted(pending));
        }
        String unstarted = sim.simulator.participants.unstartedClients();
        if (unstarted != null && sim.violation() == null && !sim.simulator.participants.hasIncompleteRun) {
            sim.simulator.alarms.remarks.note(unstarted);
        }
        for (String name : TestClasses.activeRealThreads()) {
            sim.simulator.notChecked(
                    "The thread " + name + " runs in real time, because the test started it outside a machine."
                            + " Start it inside a client to simulate it.");
        }
    }

    /** Fails the run if the test has added clients and has not run them. Returns whether all clients have started. */
    static boolean checkClients(Sim sim) {
        String unstarted = sim.simulator.participants.unstartedClients();
        if (unstarted != null) {
            sim.simulator.violated("Client never started", unstarted);
        }
        return unstarted == null;
    }

    private static void check(Sim sim) {
        if (!checkClients(sim)) {
            return;
        }
        List<Machine> pending = pending(sim);
        if (!pending.isEmpty() && sim.violation() == null) {
            if (!sim.simulator.runUntil(() -> pending.stream().noneMatch(CodeProgress::isUnfinished), GRACE)) {
                sim.simulator.violated("NeverStarted", neverStarted(pending));
                return;
            }
            sim.runFor(GRACE); // delivers an exception that the code has thrown
        }
        if (sim.violation() == null
                && sim.simulator.added.stream().anyMatch(each -> CodeProgress.interruptedAt(each) != null)) {
            sim.runFor(GRACE); // the test may have waited only for the last effect of the code
        }
        for (Machine machine : sim.simulator.added) {
            String place = CodeProgress.interruptedAt(machine);
            if (place != null) {
                String detail =
                        "The code on " + machine.name() + " was still running when the test ended, so its remaining"
                                + " assertions were not checked. Wait for it with sim.await, or call kill() on the machine if"
                                + " it is meant to run forever.\nat " + place;
                sim.simulator.alarms.survive(
                        "Unfinished code",
                        detail,
                        new Alarm(detail).identifiedBy(Resources.withoutNumbers(machine.name())));
            }
        }
    }

    private static String neverStarted(List<Machine> machines) {
        return "The code on " + machines.stream().map(Machine::name).collect(Collectors.joining(", "))
                + " had not started when the test method ended. " + REMEDY;
    }
}
