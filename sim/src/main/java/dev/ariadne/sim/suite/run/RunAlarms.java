package dev.ariadne.sim.suite.run;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ariadne.sim.check.Alarms;
import dev.ariadne.sim.check.FailureType;
import dev.ariadne.sim.check.Observation;
import dev.ariadne.sim.engine.run.FindingId;
import dev.ariadne.sim.harness.SeedFailure;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.harness.TestMachine;
import dev.ariadne.sim.junit.launch.Execution;
import dev.ariadne.sim.junit.launch.SelectedTest;
import dev.ariadne.sim.thread.SimThread;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Divides the observations of one run among its tests, by the time at which they occur. No observation ends the run unless it is fatal. */
final class RunAlarms {
    private final TestMachine host;
    private final Alarms alarms;

    /** The keys are the IDs of the tests, because a simulated thread sees another hash code of a class. */
    private final ListMultimap<String, Observation> byTest = LinkedListMultimap.create();

    /** The test that has ended last, until another class begins. The clean-up of its class belongs to that test. */
    private @Nullable Execution latest;

    RunAlarms(TestMachine host) {
        this.host = host;
        alarms = Simulator.of(host.sim()).alarms();
        alarms.stopAt(any -> false);
    }

    /** Must be called whenever a test or its container begins, and when a test ends. */
    void progress(Execution current) {
        if (current.hasEnded && !current.isDisabled) {
            latest = current;
            collect();
        } else if (latest != null && !latest.test.group().equals(current.test.group())) {
            collect();
            latest = null;
        }
    }

    /** Gives the new observations to the test that has ended last. */
    void collect() {
        if (latest != null) {
            collectFor(latest);
        }
    }

    void collectFor(Execution execution) {
        SimThread.simulate(() -> {
            try {
                host.takeObservations().forEach(seen -> add(execution, seen));
            } catch (RuntimeException | LinkageError e) { // JUnit would only log the exception of a listener
                Simulator.of(host.sim())
                        .checks()
                        .violated(FailureType.NOT_SIMULATED.label, "The checks have failed: " + e, e);
            }
        });
    }

    private void add(Execution execution, Observation seen) {
        synchronized (byTest) {
            byTest.put(execution.test.id(), seen);
        }
        if (execution.failure != null) { // the observation may be the cause of that failure
            alarms.remarks.note(seen.violation().detail());
        }
    }

    List<SeedFailure> of(SelectedTest test) {
        synchronized (byTest) { // the thread of a run that hangs may still be running
            return byTest.get(test.id()).stream().map(this::failureOf).toList();
        }
    }

    private SeedFailure failureOf(Observation seen) {
        return new SeedFailure(host.sim().seed(), "", seen.violation(), seen.where());
    }

    /** Returns the first observation with an ID during a test or after it. */
    Optional<Observation> since(SelectedTest test, List<SelectedTest> order, FindingId id) {
        return order.subList(order.indexOf(test), order.size()).stream()
                .flatMap(each -> during(each, id::equals).stream())
                .findFirst();
    }

    Optional<Observation> during(SelectedTest test, Predicate<FindingId> isWanted) {
        return byTest.get(test.id()).stream()
                .filter(seen -> isWanted.test(FindingId.of(failureOf(seen))))
                .findFirst();
    }
}
