package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.effects.Operation;
import dev.ariadne.sim.effects.Orders;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Phase;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntToLongFunction;

/**
 * Sends two requests for one entity at once, and varies the order of their statements. A <em>statement</em> is any request that the program under
 * test sends, such as an SQL statement or a commit. Times are nanoseconds.
 */
final class RequestRaces {
    /** A run has this many rounds of each race, and more if it would otherwise have fewer than the total. */
    private static final int ROUNDS_MIN = 8;

    private static final int TOTAL_MIN = 32;

    /** A statement takes about a quarter of this time, so a held request usually lets the other one finish. */
    private static final long HOLD_PER_STATEMENT = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long HOLD_MIN = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long HOLD_MAX = TimeUnit.MILLISECONDS.toNanos(400);
    private static final int JITTER_ONE_IN = 4;

    private final Load load;
    private final LoadService service;
    private final Draws draws;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Integer, Integer> statementsOfStep = new HashMap<>();
    private final WaitingThreads gate = new WaitingThreads();
    private int statements;
    private boolean isGateOpen;

    RequestRaces(Load load, LoadService service) {
        this.load = load;
        this.service = service;
        draws = load.harness().world().draws("workload.races");
    }

    /** Runs all races on the test's thread, and returns their operations. */
    List<Operation> run() {
        countStatements();
        load.harness().schedule().restart();
        List<Orders.Race> races = Orders.races(service.requests());
        for (Orders.Race race : races) {
            int rounds = Math.max(ROUNDS_MIN, TOTAL_MIN / races.size());
            for (int round = 0; round < rounds; round++) {
                load.harness().enter(new Phase("races", (double) operations.size() / (rounds * races.size())));
                Operation operation = service.newOperation();
                operations.add(operation);
                if (service.advance(operation, race.prefix()).isEmpty()) {
                    operation.isRace = true;
                    runRound(
                            operation,
                            round % 2 == 0
                                    ? List.of(race.first(), race.second())
                                    : List.of(race.second(), race.first()),
                            round / 2,
                            (rounds + 1) / 2);
                    delayStatements(any -> 0);
                }
            }
        }
        return operations;
    }

    private void countStatements() {
        Operation operation = service.newOperation();
        operations.add(operation);
        for (int step = 0; step < service.requests().size() && operation.tail.isEmpty(); step++) {
            delayStatements(any -> 0);
            service.advance(operation, List.of(step));
            statementsOfStep.put(step, Math.max(1, statements));
        }
    }

    /**
     * In the first turn, both requests start together. Each later turn holds the first request in another part of its statements, and starts the
     * second one there. Sometimes it holds the second request too, so that the first one finishes before it.
     */
    private void runRound(Operation operation, List<Integer> steps, int turn, int turns) {
        int ofFirst = statementsOfStep.getOrDefault(steps.get(0), 1);
        int ofSecond = statementsOfStep.getOrDefault(steps.get(1), 1);
        long hold = Math.min(HOLD_MAX, HOLD_MIN + HOLD_PER_STATEMENT * Math.max(ofFirst, ofSecond));
        isGateOpen = turn == 0 || ofFirst == 1; // only the thread schedule can vary a request without statements
        if (isGateOpen) {
            boolean hasJitter = operations.size() % 2 == 0;
            delayStatements(
                    any -> hasJitter && draws.nextInt(JITTER_ONE_IN) == 0 ? draws.nextLong(2 * HOLD_PER_STATEMENT) : 0);
        } else {
            int held = Math.min(ofFirst, 2 + (int) ((turn - 1 + draws.nextDouble()) / (turns - 1) * (ofFirst - 1)));
            int alsoHeld = draws.nextInt(3) == 0 ? held + 2 + draws.nextInt(ofSecond) : 0;
            delayStatements(number -> {
                if (number == held) {
                    openGate();
                }
                return number == held ? hold : number == alsoHeld ? 2 * hold : 0;
            });
        }
        service.runTogether(
                () -> {
                    service.tryOnce(operation, steps.get(0));
                    SimThread.simulate(this::openGate);
                },
                () -> {
                    while (!isGateOpen) {
                        SimThread.simulate(() -> gate.await(RunningProcess.currentThread()));
                    }
                    service.tryOnce(operation, steps.get(1));
                });
    }

    private void openGate() {
        isGateOpen = true;
        gate.wakeAll();
    }

    /** Numbers the statements of all instances from 1, and delays each by the function's result. */
    private void delayStatements(IntToLongFunction delay) {
        statements = 0;
        load.harness().machines().stream()
                .flatMap(machine -> RunningProcess.of(machine).stream())
                .filter(RunningProcess::isUnderTest)
                .forEach(process -> process.delayRequests(() -> delay.applyAsLong(++statements)));
    }
}
