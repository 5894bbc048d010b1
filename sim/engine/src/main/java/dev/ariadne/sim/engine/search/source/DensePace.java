package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.schedule.DenseStyle;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Decides by experiment whether the pace of the dense runs makes their operations fail, as a rate limit or a bounded queue does.
 *
 * <p>At first, a dense run tolerates a failure without a fault. Probes then show whether such failures are common at that pace. A rare failure needs a
 * particular interleaving, so its run is repeated exactly and reports it. After a common failure, all rounds get pauses and tolerate nothing. A limit
 * then rejects nothing, whereas a common race happens again. The type and the message of an exception play no part, so a limit does not hide a race
 * that ends with the same exception. Assertions, programming errors, wrong data and hangs are findings in all these runs.
 */
final class DensePace {
    /** A queue may overflow only while its consumer is held, so these probes follow if the probe without holds has no failure. */
    private static final int PROBES_WITH_HOLDS = 4;

    /** A higher value reports more overflows as findings. A lower value leaves rarer races to the runs with pauses, which may miss them. */
    private static final int FAILED_PROBES_MIN = 2;

    /** These further runs with pauses must find a common race again, even if no other dense run is left. */
    private static final int PAUSED_RUNS = 4;

    private enum State {
        /** No operation has failed. */
        UNKNOWN,
        /** The probes are running. */
        PROBING,
        /** Failures are rare, so the pace does not explain them. */
        FULL,
        PAUSED,
    }

    private final List<Long> seeds;
    private final Queue<RunSpec> due = new ArrayDeque<>();
    private final List<RunSpec> running = new ArrayList<>();
    private final List<RunSpec> runningProbes = new ArrayList<>();

    /** The replays of the runs whose failures wait for the decision. */
    private final List<RunSpec> suspects = new ArrayList<>();

    private State state = State.UNKNOWN;
    private int failedProbes;
    private int furtherSeeds;

    DensePace(List<Long> seeds) {
        this.seeds = seeds;
    }

    /** Returns a new dense run with the pace that suits the test so far. */
    RunSpec applyTo(RunSpec dense) {
        return switch (state) {
            case UNKNOWN, PROBING -> dense.toleratingFailures();
            case FULL -> dense;
            case PAUSED -> dense.withPausedRounds();
        };
    }

    boolean hasNext() {
        return !due.isEmpty();
    }

    /** Returns whether a tolerated failure may still become a finding. */
    boolean isUndecided() {
        return hasNext() || !running.isEmpty();
    }

    RunSpec next() {
        running.add(due.element());
        return due.remove();
    }

    /** @param failed replays the run, if it has tolerated a failure */
    void ended(RunSpec run, Optional<RunSpec> failed) {
        running.remove(run);
        if (!run.toleratesFailures()) {
            return;
        }
        if (run.denseStyle() != DenseStyle.PLAIN) {
            failed.ifPresent(suspects::add);
        }
        if (runningProbes.remove(run)) {
            probeEnded(run.denseStyle(), failed.isPresent());
        } else if (failed.isPresent() && state == State.UNKNOWN) {
            state = State.PROBING;
            addProbe(RunSpec.dense(run.seed(), DenseStyle.PLAIN));
        }
        if (state == State.FULL || state == State.PAUSED) {
            suspects.forEach(suspect -> due.add(
                    state == State.FULL
                            ? suspect.reportingFailures()
                            : applyTo(RunSpec.dense(suspect.seed(), suspect.denseStyle()))));
            suspects.clear();
        }
    }

    private void probeEnded(DenseStyle style, boolean hasFailed) {
        if (style == DenseStyle.PLAIN && !hasFailed) {
            for (int i = 0; i < PROBES_WITH_HOLDS; i++) {
                addProbe(furtherRun());
            }
            return;
        }
        failedProbes += hasFailed ? 1 : 0;
        if (!runningProbes.isEmpty()) {
            return;
        }
        state = style == DenseStyle.PLAIN || failedProbes >= FAILED_PROBES_MIN ? State.PAUSED : State.FULL;
        for (int i = 0; state == State.PAUSED && i < PAUSED_RUNS; i++) {
            due.add(applyTo(furtherRun()));
        }
    }

    private void addProbe(RunSpec dense) {
        runningProbes.add(applyTo(dense));
        due.add(applyTo(dense));
    }

    /** Begins with the batch's last seed, because the other dense runs begin with its first one. */
    private RunSpec furtherRun() {
        return RunSpec.dense(seeds.get(Math.floorMod(- ++furtherSeeds, seeds.size())), DenseStyle.HOLDS);
    }
}
