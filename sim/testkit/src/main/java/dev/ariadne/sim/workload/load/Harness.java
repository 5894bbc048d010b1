package dev.ariadne.sim.workload.load;

import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.FaultHistory;
import dev.ariadne.sim.nemesis.Knob;
import dev.ariadne.sim.network.SimNetwork;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The parts of a run that workloads need. */
public interface Harness {
    World world();

    SimNetwork network();

    FaultHistory faults();

    Schedule schedule();

    Alarms alarms();

    Reference reference();

    RunEffects effects();

    /** Returns the servers that a client's requests have reached directly or indirectly, except for the service itself and the {@link RunEffects#stores}. */
    List<Machine> unobservedServersOf(Machine client);

    /** Sets the condition under which the verdict of this run does not count, because its own learning may have used up a stock. */
    void inconclusiveIf(BooleanSupplier condition);

    /** Advances simulated time. */
    void idle(Duration time);

    /** Continues a run whose test has ended. A failure only ends the given phase early, and does not change the verdict. */
    void runUnchecked(Runnable phase);

    List<Machine> machines();

    /** Returns whether no fault has begun so far, including those that the test scripts. */
    boolean isUndisturbed();

    /** Returns whether the run has had faults that {@link #faults} does not list: scripted ones, or the restarts of a rolling upgrade. */
    boolean hasUnlistedFaults();

    /** Returns whether the fault window is open. */
    boolean faultsAreActive();

    /** Returns whether the run's plan requests a {@link LightLoad}. */
    boolean requestsLightLoad();

    /** Returns the number of turns of a checked load, if the run's plan limits them. */
    OptionalInt briefTurns();

    /** Returns whether the rounds of a dense run have pauses. */
    boolean pausesRounds();

    /** Returns whether the pace of a dense run may explain a failure without a fault. If so, the run's plan records that it has had one. */
    boolean tolerateFailure();

    /** Returns whether this run makes a choice, and saves the result in its plan. */
    boolean chooses(Knob knob);

    /** Returns whether the requests for one entity race in this run, and saves the result in its plan. */
    boolean choosesRaces();

    /** Performs work as a reference run would: without checks, and without charging the run's budget. */
    <T> T asReference(Supplier<T> work);

    /** Also renews the run's limit of real time. */
    void enter(Phase phase);

    /** Restarts the period after which the run counts as hanging. */
    void renewTimeLimit();

    /** Prints lines if this is the first run of a search. */
    void announce(List<String> lines);

    /** Must be called when an operation has succeeded. */
    void operationSucceeded();

    /** Returns the simulated time that remains in the budget of the run. */
    long nanosLeft();

    /** Advances simulated time until a condition holds or the time is up, and returns whether it holds. */
    boolean poll(Duration timeout, BooleanSupplier condition);

    /** Waits until all servers are ready. */
    void awaitReady();
}
