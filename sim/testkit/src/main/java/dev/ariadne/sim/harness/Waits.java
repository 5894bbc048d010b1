package dev.ariadne.sim.harness;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.RunningProcess;
import dev.ariadne.sim.machine.Services;
import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Waits in simulated time, and explains a wait that times out. */
final class Waits {
    static final String SERVER_NOT_READY = "Server not ready";
    static final String UNFINISHED_CLIENT = "Client did not finish";

    /** The interval between two checks of a polled condition. */
    private static final Duration POLL = Duration.ofMillis(10);

    private Waits() {}

    /** Runs the simulation until a condition holds or the time is up, and returns whether it holds. */
    static boolean poll(Sim sim, Duration timeout, BooleanSupplier condition) {
        long end = Math.addExact(sim.world().now(), timeout.toNanos());
        while (!condition.getAsBoolean()) {
            long left = end - sim.world().now();
            if (left <= 0) {
                return false;
            }
            sim.runFor(Duration.ofNanos(Math.min(left, POLL.toNanos())));
        }
        return true;
    }

    /** Like {@link #poll}, but faster, for a condition that has no side effects and that any thread may evaluate. */
    static boolean pollAnywhere(Sim sim, Duration timeout, BooleanSupplier condition) {
        long end = Math.addExact(sim.world().now(), timeout.toNanos());
        // Only the driver can start servers.
        BooleanSupplier needsDriver = () -> sim.simulator.participants.hasPendingStarts() || condition.getAsBoolean();
        if (sim.simulator.testMachine == null && end > sim.world().now() && !needsDriver.getAsBoolean()) {
            sim.world().polling(POLL.toNanos(), needsDriver, () -> sim.runFor(timeout));
        }
        return poll(sim, Duration.ofNanos(end - sim.world().now()), condition);
    }

    static void await(Sim sim, String description, Duration timeout, BooleanSupplier condition) {
        if (!sim.simulator.runUntil(condition, timeout)) {
            throw new AssertionError("Timed out after " + seconds(timeout) + " waiting until " + description + "."
                    + states(sim.simulator.added) + sim.simulator.denials());
        }
    }

    /** Returns a line about each machine, for the end of a message. */
    static String states(List<Machine> machines) {
        return machines.stream().map(machine -> "\n" + Services.state(machine)).collect(Collectors.joining());
    }

    /** Returns a hint for the end of a message if a thread of the machines waits for its peer without a timeout. */
    static String noteOnReads(List<Machine> machines) {
        boolean isReading = threadsOf(machines)
                .filter(thread -> !thread.blockedWithoutTimeout().isZero())
                .flatMap(thread -> Stream.of(Stacks.of(thread.thread())).takeWhile(frame -> !Stacks.isOfProgram(frame)))
                .anyMatch(frame -> (frame.getClassName() + "." + frame.getMethodName())
                        .matches(".*(Socket.*\\.read|HttpClient.*\\.send)"));
        return isReading ? "\nNote that a read without a timeout waits forever if its peer loses power." : "";
    }

    /** Returns whether every thread of the machines waits for another thread, so that more time cannot help. */
    static boolean areDeadlocked(List<Machine> machines) {
        return threadsOf(machines).allMatch(SimThread::waitsForOtherThread);
    }

    private static Stream<SimThread> threadsOf(List<Machine> machines) {
        return machines.stream()
                .flatMap(machine -> RunningProcess.of(machine).stream())
                .flatMap(process -> process.threads().stream());
    }

    static String seconds(Duration time) {
        return BigDecimal.valueOf(time.toNanos(), 9).stripTrailingZeros().toPlainString() + " s";
    }
}
