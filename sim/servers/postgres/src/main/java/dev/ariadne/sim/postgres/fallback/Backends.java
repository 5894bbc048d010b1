package dev.ariadne.sim.postgres.fallback;

import dev.ariadne.sim.lockstep.RealServer;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Schedules the backends of a cluster. One runs at a time, and the seed chooses among those that have work. */
final class Backends {
    /** The postmaster and its helpers have smaller simulated process IDs. */
    private static final int FIRST_PID = 1001;

    /** The test's session has its own process IDs, so that the clients' IDs do not depend on when the test runs a query. */
    private static final int FIRST_TEST_PID = 1_000_001;

    private final String serverName;
    private final Cluster cluster;
    private final Supplier<ServerClock> clock;
    private final RandomGenerator random;
    private final TreeMap<Integer, Backend> running = new TreeMap<>();
    private int nextPid = FIRST_PID;
    private int nextTestPid = FIRST_TEST_PID;

    Backends(String serverName, Cluster cluster, Supplier<ServerClock> clock, RandomGenerator random) {
        this.serverName = serverName;
        this.cluster = cluster;
        this.clock = clock;
        this.random = random;
    }

    String superuser() {
        return cluster.initdb.superuser();
    }

    /** Starts a backend, which then waits for a startup message. */
    Backend open(Backend.Owner owner) throws IOException {
        return open(owner, nextPid++, random.nextLong());
    }

    /** Starts a backend without affecting the process IDs and random numbers of the other backends. */
    Backend openForTest(Backend.Owner owner, long seed) throws IOException {
        return open(owner, nextTestPid++, seed);
    }

    private Backend open(Backend.Owner owner, int pid, long seed) throws IOException {
        Backend backend = new Backend(serverName, cluster, pid, owner);
        running.put(pid, backend);
        backend.start(seed, clock.get(), this::wake);
        return backend;
    }

    /** Runs the backends in turns until all of them are waiting. */
    void settle() throws IOException {
        settle(true);
    }

    /** Also lets the preempted backends finish their requests, for a caller that cannot let simulated time pass. */
    void settleWithoutPreemption() throws IOException {
        running.values().stream().filter(Backend::isPreempted).forEach(Backend::wake);
        settle(false);
    }

    private void settle(boolean mayPreempt) throws IOException {
        while (true) {
            running.values().removeIf(Backend::hasExited);
            List<Backend> due = running.values().stream().filter(Backend::isDue).toList();
            if (due.isEmpty()) {
                return;
            }
            due.get(due.size() == 1 ? 0 : random.nextInt(due.size())).takeTurn(clock.get(), mayPreempt, this::wake);
        }
    }

    private void wake(int pid) {
        Backend backend = running.get(pid);
        if (backend != null) {
            backend.wake();
        }
    }

    long deadline() {
        return running.values().stream().mapToLong(Backend::deadline).min().orElse(RealServer.NEVER);
    }

    /**
     * Runs the timers that are due, in the order of their deadlines. When two backends are deadlocked, PostgreSQL aborts the one whose timer expires
     * first.
     */
    void runTimers() throws IOException {
        for (long next = deadline(); next <= clock.get().monotonicMicros(); next = deadline()) {
            for (Backend backend : running.values()) {
                if (backend.deadline() == next) {
                    backend.wake();
                }
            }
            settle();
        }
    }

    /** Ends all sessions as a fast shutdown does, and then shuts the cluster down. */
    void stop() throws IOException {
        running.values().forEach(backend -> backend.signal(Backend.SIGTERM));
        settleWithoutPreemption();
        cluster.stop();
    }

    /** Kills the cluster's processes. The owners of the backends are not notified. */
    void kill() throws IOException {
        try {
            cluster.kill();
        } finally {
            for (Backend backend : running.values()) {
                backend.close();
            }
            running.clear();
        }
    }
}
