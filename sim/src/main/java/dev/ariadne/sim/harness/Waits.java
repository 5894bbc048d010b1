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
import org.jspecify.annotations.Nullable;

/** Waits in simulated time, and explains a wait that times out. */
final class Waits {
    /** The interval between attempts. Failing assertions are too expensive to run after every event. */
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

    static void await(Sim sim, String description, Duration timeout, BooleanSupplier condition) {
        if (!sim.simulator.runUntil(condition, timeout)) {
            throw timedOut(sim, "Timed out after " + seconds(timeout) + " waiting until " + description + ".", null);
        }
    }

    static void eventually(Sim sim, Duration timeout, Runnable assertions) {
        AssertionError[] last = new AssertionError[1];
        boolean passed = poll(sim, timeout, () -> {
            try {
                assertions.run();
                return true;
            } catch (AssertionError e) {
                last[0] = e;
                return false;
            }
        });
        if (!passed) {
            String message = String.valueOf(last[0].getMessage()).strip();
            throw timedOut(sim, "The assertion still failed after " + seconds(timeout) + ": " + message, last[0]);
        }
    }

    private static AssertionError timedOut(Sim sim, String message, @Nullable AssertionError cause) {
        return new AssertionError(message + states(sim.simulator.added) + sim.simulator.denials(), cause);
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
