package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.nemesis.FaultSpace;

/**
 * A fault window as the run without faults has shown it.
 *
 * @param window its position in the run, from 0
 * @param length the nanoseconds for which it was open
 */
record Phase(int window, FaultSpace space, long length, Durations durations) {
    /** Returns whether the clients finish before the window ends. An outage then postpones their remaining work. */
    boolean endsEarly() {
        return length < space.timing().window();
    }

    /** Returns the time in which a fault can begin. */
    long usableLength() {
        return Math.min(length, space.timing().window());
    }

    /** Returns how long the first fault of a run should wait, so that the program has data to lose. */
    long warmUp() {
        return endsEarly()
                ? Math.min(space.timing().window() / 15, length / 4)
                : space.timing().window() / 15;
    }

    /** Returns the time for recovery between two faults. It is shorter for a short workload, so that several faults fit into it. */
    long gap() {
        return endsEarly()
                ? Math.min(space.timing().gap(), length / 10)
                : space.timing().gap();
    }

    /** Returns whether outages may follow each other beyond the usual window. They may if the test has a fixed amount of work, and has declared no limit. */
    boolean isOpenEnded() {
        return endsEarly() && space.timing().isUnlimited();
    }

    /** The queue hashes the phase of each trial for each run, and the position suffices for that. */
    @Override
    public int hashCode() {
        return window;
    }
}
