package dev.ariadne.sim.machine;

import dev.ariadne.sim.thread.SimThread;
import dev.ariadne.sim.thread.Stacks;
import dev.ariadne.sim.thread.Threads;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Selects the threads for the report of a process that is blocked permanently. */
final class BlockedThreads {
    /** A process can have thousands of virtual threads, so a deadlock report shows only the oldest. */
    private static final int REPORTED_VIRTUAL_THREADS = 20;

    private BlockedThreads() {}

    /**
     * If all threads are blocked permanently, returns the non-daemon threads that still have work to do, and the virtual threads that they may be
     * waiting for. Otherwise returns an empty list.
     */
    static List<SimThread> of(Threads threads) {
        if (!threads.isStuck()) {
            return List.of();
        }
        List<SimThread> waiting = threads.alive().stream()
                .filter(thread -> !thread.thread().isDaemon() && !Stacks.isIdle(thread.thread()))
                .sorted(Comparator.comparing(
                        thread -> !thread.awaitedTasks.areFinished())) // tasks precede their callers
                .toList();
        Stream<SimThread> virtual = threads.alive().stream()
                .filter(thread -> thread.isVirtual() && !Stacks.isIdle(thread.thread()))
                .limit(REPORTED_VIRTUAL_THREADS);
        return waiting.isEmpty()
                ? waiting
                : Stream.concat(waiting.stream(), virtual).toList();
    }
}
