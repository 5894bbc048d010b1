package dev.ariadne.sim.workload.load;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Longs;
import dev.ariadne.sim.nemesis.FaultHistory.Begun;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.thread.SimThread;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * The pace of a default load in the sweep's runs, if operations are costly. An aimed fault needs only one operation that reaches its step. The threads
 * therefore take turns in pairs, and each runs one operation in its turn. Times are nanoseconds.
 */
final class LightLoad implements Pace {
    /** A fault window has this many turns, unless they would be shorter or longer than the limits. */
    private static final int TURNS_PER_WINDOW = 15;

    /** While a window waits, one in this many turns takes place. The number is odd, so that the pairs still alternate. */
    private static final int WAITING_ONE_IN = 5;

    private static final long TURN_MIN = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long TURN_MAX = TimeUnit.SECONDS.toNanos(2);

    private final Load load;
    private final Harness harness;
    private final int pairs;
    private final long turn;
    private final FaultSpace.Timing timing;

    LightLoad(Load load) {
        this.load = load;
        harness = load.harness();
        timing = Objects.requireNonNull(Iterables.getLast(harness.faults().windows()))
                .space()
                .timing();
        pairs = (load.settings().threads() + 1) / 2;
        turn = Longs.constrainToRange(timing.window() / TURNS_PER_WINDOW, TURN_MIN, TURN_MAX);
    }

    /** Returns false if the run or the test needs the full rate of a load that starts now. */
    static boolean suits(Load load) {
        return load.settings().allowsLightLoad()
                && load.harness().requestsLightLoad()
                && load.harness().faultsAreActive();
    }

    /** Returns the time between two turns of one thread. */
    long period() {
        return pairs * turn;
    }

    @Override
    public int operationsPerTurn() {
        return 1;
    }

    @Override
    public void awaitTurn(Load.Worker worker) {
        int pair = SimThread.simulate(() -> load.workers.indexOf(worker)) / 2;
        long period = period();
        long atLeast = load.intervalOf(worker) - load.settings().interval().toNanos();
        do {
            load.await(atLeast + period - Math.floorMod(load.now() + atLeast - load.startedAt - pair * turn, period));
            atLeast = 0;
        } while (SimThread.simulate(this::omitsTurn));
    }

    /** Returns whether to omit the current turn. An outage of the usual length gets only its last turn, by which the most timeouts have expired. A window that is open beyond its usual end, and only waits for a rare step, gets few turns. */
    private boolean omitsTurn() {
        Begun latest = Iterables.getLast(harness.faults().begun(), null);
        long now = harness.world().now();
        if (latest == null || !harness.faultsAreActive()) {
            return false;
        }
        boolean isInOutage = latest.end() - latest.time() <= timing.outage() && latest.end() > now + turn;
        boolean isWaiting = now > load.startedAt + timing.window() && now > latest.end() + WAITING_ONE_IN * turn;
        return isInOutage || (isWaiting && (now - load.startedAt) / turn % WAITING_ONE_IN != 0);
    }
}
