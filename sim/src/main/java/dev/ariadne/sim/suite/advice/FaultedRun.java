package dev.ariadne.sim.suite.advice;

import static dev.ariadne.sim.nemesis.FaultKind.READ_FAILURE;
import static dev.ariadne.sim.nemesis.FaultKind.SYNC_FAILURE;
import static dev.ariadne.sim.nemesis.FaultKind.WRITE_FAILURE;

import dev.ariadne.sim.agent.SourceLine;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.TestProcess;
import dev.ariadne.sim.nemesis.Faults;
import dev.ariadne.sim.nemesis.MachineFault;
import dev.ariadne.sim.socket.RequestFailure;
import dev.ariadne.sim.thread.Stacks;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Permits faults in one run of an existing test, and observes their consequences. */
public final class FaultedRun {
    /** The window must outlast the longest test. */
    private static final Duration WINDOW = Duration.ofDays(1);

    private final Sim sim;
    private final Machine machine;
    private List<StackTraceElement> faultStack = List.of();
    private List<StackTraceElement> finalStack = List.of();

    /** Breaks the connection of the step at which it begins. */
    private record RequestFault(String name, Machine machine, boolean losesResponse) implements MachineFault {
        @Override
        public void begin(Runnable onEffect) {
            TestProcess.failRequest(machine, new RequestFailure(losesResponse, onEffect));
        }

        @Override
        public void end(Runnable onEffect) {}
    }

    /** The test's process must have started. */
    public FaultedRun(TestMachine host) {
        sim = host.sim();
        machine = host.machine();
        permitFaults(host);
        Simulator.of(sim).schedule().steps().onFault(() -> faultStack = List.of(Stacks.of(Thread.currentThread())));
        Simulator.of(sim).atEnd(() -> finalStack = TestProcess.stackOfMainThread(machine));
    }

    /** Lets a plan or the sweep inject faults. Plans contain the names of the faults. */
    public static void permitFaults(TestMachine host) {
        Simulator.of(host.sim()).schedule().steps().watchRequests();
        host.permit(Faults.of(READ_FAILURE, WRITE_FAILURE, SYNC_FAILURE)
                .plus(new RequestFault("connection-reset", host.machine(), false))
                .plus(new RequestFault("lost-response", host.machine(), true))
                .during(WINDOW));
    }

    /** Returns whether a fault has changed the result of a call. For example, a request without a response cannot lose one. */
    public boolean hasMetFault() {
        return sim.nemesis().effects().values().stream().anyMatch(effect -> effect.felt() > 0);
    }

    /** Returns the stack at the step of the fault. */
    public List<StackTraceElement> faultStack() {
        return faultStack;
    }

    /** Returns the stack of the test's thread at the end of the run. */
    List<StackTraceElement> finalStack() {
        return finalStack;
    }

    /** Returns the first lines of the catch clauses that have run, except those for {@code Throwable}, which the compiler also generates. */
    List<StackTraceElement> handlers() {
        return SourceLine.handlers().stream()
                .filter(line -> Simulator.of(sim).schedule().handlersThatRan().get(line.index()))
                .map(SourceLine::frame)
                .sorted(Comparator.comparingInt(StackTraceElement::getLineNumber))
                .toList();
    }

    String log() {
        return machine.log();
    }
}
