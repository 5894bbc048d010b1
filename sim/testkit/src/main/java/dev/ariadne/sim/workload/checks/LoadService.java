package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.check.GenericCheck;
import dev.ariadne.sim.check.OperationFailures;
import dev.ariadne.sim.effects.rows.Disturbance;
import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Operation.Attempt;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.effects.rows.Request;
import dev.ariadne.sim.effects.rows.Service;
import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.workload.load.Harness;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.OperationIds;
import dev.ariadne.sim.workload.load.Phase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lets the test's thread send the requests of a load, on that load's machine. */
final class LoadService implements Service {
    /** A followed statement waits longer than one interval of {@link Harness#poll}, so that the data before it is seen. */
    private static final Duration HOLD = Duration.ofMillis(11);

    /** Each followed statement costs one reading of all data. A lower limit misses the late states of a request that a fault can leave. */
    private static final int FOLLOWED_STATEMENTS_MAX = 100;

    private final Load load;
    private final Harness harness;
    private final List<Machine> restartable;
    private final Map<String, String> idsByUuid = new HashMap<>();
    private final Function<Acknowledgements, RequestSender> sender;
    private final List<Request> requests;
    private final Set<String> completed;

    final Acknowledgements acknowledgements;

    /** Selects the operations whose failed assertions count. None does while the service is being learned. */
    private Predicate<Operation> countsAssertion = any -> false;

    /** The steps whose latest attempt in the script's order has failed. */
    private final Set<Integer> failingSteps = new TreeSet<>();

    private int running;

    /**
     * @param sender returns the sender of the load's current process
     * @param restartable the servers that the test's faults can restart
     * @param completed receives the IDs of the operations whose requests were all acknowledged
     */
    LoadService(
            Load load,
            Function<Acknowledgements, RequestSender> sender,
            List<Machine> restartable,
            Set<String> completed) {
        this.load = load;
        this.sender = sender;
        this.completed = completed;
        acknowledgements = new Acknowledgements(load);
        requests = sender().requests();
        this.restartable = restartable;
        harness = load.harness();
    }

    List<Request> requests() {
        return requests;
    }

    RequestSender sender() {
        return sender.apply(acknowledgements);
    }

    void countAssertionsOf(Predicate<Operation> operations) {
        countsAssertion = operations;
    }

    boolean hasFailingStep() {
        return !failingSteps.isEmpty();
    }

    @Override
    public Operation newOperation() {
        return new Operation(load.newId());
    }

    @Override
    public Map<String, String> idsByUuid() {
        load.ids().attempted().stream()
                .skip(idsByUuid.size())
                .forEach(id -> idsByUuid.put(OperationIds.uuidOf(id), id));
        return idsByUuid;
    }

    /** Sends a request on the current simulated thread, and adds it to the tail. */
    void attempt(Operation operation, int step) throws Exception {
        Attempt attempt = new Attempt(step, load.now());
        boolean isInOrder = SimThread.simulate(() -> {
            List<Attempt> earlier = operation.attempts();
            operation.tail.add(attempt);
            return !operation.isRace
                    && earlier.size() == step
                    && Orders.upTo(step).stream()
                            .allMatch(i ->
                                    earlier.get(i).step == i && earlier.get(i).isAcknowledged());
        });
        try {
            sender().send(operation, attempt, isInOrder);
        } finally {
            SimThread.simulate(() -> {
                acknowledgements.ended(operation, attempt);
                long steps = operation.attempts().stream()
                        .filter(Attempt::isAcknowledged)
                        .map(each -> each.step)
                        .distinct()
                        .count();
                if (attempt.isAcknowledged() && steps == requests.size()) {
                    completed.add(operation.id);
                }
                if (isInOrder && attempt.isAcknowledged()) {
                    failingSteps.remove(step);
                } else if (isInOrder) {
                    failingSteps.add(step);
                }
            });
        }
    }

    /** Like {@link #attempt}, but returns the text of a failure. */
    Optional<String> tryOnce(Operation operation, int step) {
        try {
            RunningProcess.runOperation(operation.id, () -> attempt(operation, step));
            return Optional.empty();
        } catch (AssertionError e) {
            boolean counts = SimThread.simulate(() -> countsAssertion.test(operation));
            if (counts && load.isTestAssertion(e)) {
                OperationFailures.assertionFailed(e);
            }
            return Optional.of(e.toString());
        } catch (Exception e) {
            return Optional.of(e.toString());
        }
    }

    @Override
    public Optional<String> advance(Operation operation, List<Integer> steps) {
        List<String> failures = new ArrayList<>();
        runTogether(() -> {
            for (int i = 0; i < steps.size() && failures.isEmpty(); i++) {
                tryOnce(operation, steps.get(i))
                        .ifPresentOrElse(failures::add, () -> SimThread.simulate(operation::extendPrefix));
            }
        });
        return failures.stream().findFirst();
    }

    @Override
    public void send(Operation operation, List<Integer> steps) {
        runTogether(() -> steps.forEach(step -> tryOnce(operation, step)));
    }

    @Override
    public Attempt read(Operation operation, int step) {
        Attempt attempt = new Attempt(step, load.now());
        runTogether(() -> tryToRead(operation, attempt));
        return attempt;
    }

    /** Like {@link #read}, on the current simulated thread. */
    void tryToRead(Operation operation, Attempt attempt) {
        try {
            RunningProcess.runOperation(operation.id, () -> sender().read(operation, attempt));
        } catch (Exception | AssertionError e) {
            // The attempt has no response, so it is not compared.
        }
        SimThread.simulate(() -> acknowledgements.ended(operation, attempt));
    }

    @Override
    public void follow(Operation operation, int step, Duration wait, Runnable listener) {
        int[] statements = {0};
        int[] seen = {0};
        Runnable look = () -> {
            if (seen[0] < statements[0]) {
                seen[0] = statements[0];
                listener.run();
            }
        };
        delayStatements(() -> {
            statements[0] = Math.min(statements[0] + 1, FOLLOWED_STATEMENTS_MAX);
            return statements[0] < FOLLOWED_STATEMENTS_MAX ? HOLD.toNanos() : 0;
        });
        start(() ->
                tryOnce(operation, step).ifPresentOrElse(any -> {}, () -> SimThread.simulate(operation::extendPrefix)));
        awaitTasks(look);
        // The held statements delay the background work too.
        long end = load.now() + wait.toNanos();
        harness.poll(wait.plus(HOLD.multipliedBy(FOLLOWED_STATEMENTS_MAX)), () -> {
            look.run();
            return load.now() >= end + (wait.isZero() ? 0 : statements[0] * HOLD.toNanos());
        });
        delayStatements(() -> 0);
        listener.run();
    }

    /** Delays each statement of all instances by the supplied nanoseconds. */
    void delayStatements(LongSupplier nanos) {
        harness.machines().stream()
                .flatMap(machine -> RunningProcess.of(machine).stream())
                .filter(RunningProcess::isUnderTest)
                .forEach(process -> process.delayRequests(nanos));
    }

    @Override
    public <T> T unplanned(Supplier<T> work) {
        return load.harness().asReference(work);
    }

    @Override
    public Disturbance disturbance() {
        boolean hasClockFault = harness.faults().begun().stream()
                .anyMatch(each ->
                        FaultVariants.groupOf(FaultVariants.immediate(each.fault())) == FaultVariants.Group.CLOCK);
        return hasClockFault || harness.hasUnlistedFaults()
                ? Disturbance.FAULTS_OF_CLOCKS
                : harness.isUndisturbed() ? Disturbance.NONE : Disturbance.FAULTS;
    }

    /** Runs each task in a thread of the load's machine, and waits for all of them. */
    void runTogether(Task... tasks) {
        start(tasks);
        awaitTasks(() -> {});
    }

    private void start(Task... tasks) {
        harness.awaitReady();
        running = tasks.length;
        for (int i = 0; i < tasks.length; i++) {
            Task task = tasks[i];
            Services.startThread(load.machine(), load.name() + "-request-" + (i + 1), () -> {
                try {
                    task.run();
                } finally {
                    running--;
                }
            });
        }
    }

    private void awaitTasks(Runnable meanwhile) {
        BooleanSupplier haveEnded = () -> {
            meanwhile.run();
            return running == 0 || !load.isOpen();
        };
        if (!harness.poll(Recovery.ENDLESS, haveEnded)) {
            harness.alarms()
                    .raiseFatal(
                            GenericCheck.UNFINISHED_OPERATION,
                            "A retried or racing operation of " + load.name() + " has been running for "
                                    + Recovery.ENDLESS.toMinutes() + " minutes without faults.\n"
                                    + Services.state(load.machine()));
        }
    }

    @Override
    public void idle(Duration time) {
        harness.idle(time);
    }

    @Override
    public long events() {
        return harness.world().steps();
    }

    @Override
    public void hasLearned(double share) {
        harness.enter(new Phase("learning", share));
    }

    @Override
    public void restart() {
        restartable.forEach(Machine::kill);
        restartable.forEach(Machine::start);
        // A service may report a lost session with the status 200. The learner also sees the data that a login changes.
        runTogether(() -> sender().logInAgain());
    }
}
