package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.effects.rows.Operation;
import dev.ariadne.sim.effects.rows.Orders;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Task;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.WaitingThreads;
import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.Phase;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** A cache goes wrong if one request runs just before the other's commit or last query, so a race with a read needs few rounds. */
    private enum ReadRound {
        WRITE_HELD_AT_END,
        READ_HELD_AT_END,
        WRITE_HELD_ANYWHERE,
        TOGETHER
    }

    private final Load load;
    private final LoadService service;
    private final List<Orders.Race> ofWrites;
    private final List<Orders.Race> withReads;
    private final Draws draws;
    private final List<Operation> operations = new ArrayList<>();
    private final Map<Integer, Integer> statementsOfStep = new HashMap<>();
    private final WaitingThreads gate = new WaitingThreads();
    private int statements;
    private boolean isGateOpen;

    RequestRaces(Load load, LoadService service, List<Orders.Race> ofWrites, List<Orders.Race> withReads) {
        this.ofWrites = ofWrites;
        this.withReads = withReads;
        this.load = load;
        this.service = service;
        draws = load.harness().world().draws("workload.races");
    }

    /** Runs all races on the test's thread, and returns their operations. */
    List<Operation> run() {
        countStatements();
        load.harness().schedule().restart();
        int rounds = Math.max(ROUNDS_MIN, TOTAL_MIN / Math.max(1, ofWrites.size()));
        int total = rounds * ofWrites.size() + ReadRound.values().length * withReads.size();
        for (Orders.Race race : ofWrites) {
            for (int round = 0; round < rounds; round++) {
                List<Integer> steps =
                        round % 2 == 0 ? List.of(race.first(), race.second()) : List.of(race.second(), race.first());
                int turn = round / 2;
                begin(race, total).ifPresent(operation -> raceWrites(operation, steps, turn, (rounds + 1) / 2));
            }
        }
        for (Orders.Race race : withReads) {
            for (ReadRound round : ReadRound.values()) {
                begin(race, total).ifPresent(operation -> raceWithRead(operation, race.first(), race.second(), round));
            }
        }
        return operations;
    }

    /** Returns a new operation that has sent the prefix of a race, unless that has failed. */
    private Optional<Operation> begin(Orders.Race race, int total) {
        load.harness().enter(new Phase("races", (double) operations.size() / total));
        Operation operation = service.newOperation();
        operations.add(operation);
        operation.isRace = service.advance(operation, race.prefix()).isEmpty();
        return Optional.of(operation).filter(any -> operation.isRace);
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
    private void raceWrites(Operation operation, List<Integer> steps, int turn, int turns) {
        int ofFirst = statementsOf(steps.get(0));
        if (turn == 0 || ofFirst == 1) { // only the thread schedule can vary a request without statements
            startTogether();
        } else {
            int held = Math.min(ofFirst, 2 + (int) ((turn - 1 + draws.nextDouble()) / (turns - 1) * (ofFirst - 1)));
            int alsoHeld = draws.nextInt(3) == 0 ? held + 2 + draws.nextInt(statementsOf(steps.get(1))) : 0;
            hold(steps, held, alsoHeld);
        }
        runRound(() -> service.tryOnce(operation, steps.get(0)), () -> service.tryOnce(operation, steps.get(1)));
    }

    private void raceWithRead(Operation operation, int write, int read, ReadRound round) {
        operation.racingRead = read;
        List<Integer> steps = round == ReadRound.READ_HELD_AT_END ? List.of(read, write) : List.of(write, read);
        int ofFirst = statementsOf(steps.get(0));
        if (round == ReadRound.TOGETHER || ofFirst == 1) {
            startTogether();
        } else {
            hold(steps, round == ReadRound.WRITE_HELD_ANYWHERE ? 2 + draws.nextInt(ofFirst - 1) : ofFirst, 0);
        }
        Task writing = () -> service.tryOnce(operation, write);
        Task reading = () -> service.tryToRead(operation, new Operation.Attempt(read, load.now()));
        if (round == ReadRound.READ_HELD_AT_END) {
            runRound(reading, writing);
        } else {
            runRound(writing, reading);
        }
    }

    private int statementsOf(int step) {
        return statementsOfStep.getOrDefault(step, 1);
    }

    private void startTogether() {
        isGateOpen = true;
        boolean hasJitter = operations.size() % 2 == 0;
        delayStatements(
                any -> hasJitter && draws.nextInt(JITTER_ONE_IN) == 0 ? draws.nextLong(2 * HOLD_PER_STATEMENT) : 0);
    }

    /** Starts the second request when the first one is held at a statement. If {@code alsoHeld} is 0, no further statement is held. */
    private void hold(List<Integer> steps, int held, int alsoHeld) {
        int longest = Math.max(statementsOf(steps.get(0)), statementsOf(steps.get(1)));
        long hold = Math.min(HOLD_MAX, HOLD_MIN + HOLD_PER_STATEMENT * longest);
        isGateOpen = false;
        delayStatements(number -> {
            if (number == held) {
                openGate();
            }
            return number == held ? hold : number == alsoHeld ? 2 * hold : 0;
        });
    }

    private void runRound(Task first, Task second) {
        service.runTogether(
                () -> {
                    first.run();
                    SimThread.simulate(this::openGate);
                },
                () -> {
                    while (!isGateOpen) {
                        SimThread.simulate(() -> gate.await(RunningProcess.currentThread()));
                    }
                    second.run();
                });
        delayStatements(any -> 0);
    }

    private void openGate() {
        isGateOpen = true;
        gate.wakeAll();
    }

    /** Numbers the statements of all instances from 1, and delays each by the function's result. */
    private void delayStatements(IntToLongFunction delay) {
        statements = 0;
        service.delayStatements(() -> delay.applyAsLong(++statements));
    }
}
