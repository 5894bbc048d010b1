package dev.ariadne.sim.thread;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes the threads of a process that has not ended in time because of a loop. */
public final class LoopingThreads {
    private static final int THREADS_MAX = 20;

    private LoopingThreads() {}

    /** Names each thread that has work to do, with its line. The result is empty if no thread is in a long loop. */
    public static Optional<String> describe(Threads threads) {
        List<SimThread> looping = threads.alive().stream()
                .filter(thread -> thread.computation.loops.isLooping())
                .toList();
        if (looping.isEmpty()) {
            return Optional.empty();
        }
        List<SimThread> shown = threads.alive().stream()
                .filter(thread ->
                        looping.contains(thread) || (!thread.thread().isDaemon() && !Stacks.isIdle(thread.thread())))
                .sorted(Comparator.comparing(thread -> !looping.contains(thread)))
                .toList();
        // A daemon may spin while the other threads wait for an unrelated reason.
        boolean isLivelock = looping.stream().allMatch(thread -> thread.computation.loops.isFutile())
                && shown.stream().allMatch(thread -> looping.contains(thread) || thread.waitsForOtherThread());
        return Optional.of((isLivelock ? "livelock on " : "on ") + threads.owner.name() + ": "
                + shown.stream()
                        .limit(THREADS_MAX)
                        .map(LoopingThreads::describe)
                        .collect(Collectors.joining(", "))
                + (shown.size() > THREADS_MAX ? ", and " + (shown.size() - THREADS_MAX) + " more threads" : ""));
    }

    private static String describe(SimThread thread) {
        LoopWatch loops = thread.computation.loops;
        String verb = loops.isFutile() ? "spins" : loops.isLooping() ? "loops" : thread.isWaiting() ? "waits" : "runs";
        return thread + " " + verb + " at " + Stacks.place(thread.thread());
    }
}
