package dev.ariadne.sim.search.strategy;

import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.search.Sweep;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** Chooses the runs of a costly test one at a time, while their generation is already running. Random seeds wait until the first stage is complete. */
final class CostlyGenerations {
    /**
     * A costly test chooses each run when the run this many places earlier has ended, so that its threads rarely wait for each other. A higher value
     * uses more threads, but more runs then end early at a failure that an earlier run has already found. The value grows with each generation.
     */
    private static final int LOOKAHEAD_MIN = 4;

    private static final int LOOKAHEAD_MAX = 256;

    /** The size of a costly test's generation, as a multiple of its lookahead. */
    private static final int LOOKAHEADS_PER_GENERATION = 5;

    private final Sweep sweep;
    private final WaitingSeeds waiting;

    /** The leading seeds that have not started. */
    private final Queue<Branch> postponed;

    private Branch[] generation = {};
    private int chosen;

    /** The chosen runs that have not ended, without the knobs of findings. */
    private final Queue<Branch> unfinished = new ArrayDeque<>();

    private int lookahead;

    CostlyGenerations(Sweep sweep, WaitingSeeds waiting) {
        this.sweep = sweep;
        this.waiting = waiting;
        postponed = new ArrayDeque<>(waiting.take(WaitingSeeds.LEADING));
    }

    /** Returns a generation of which only the first {@link #lookahead} runs are chosen. {@link #chooseRun} adds the others. */
    List<Branch> next(long finished, Map<String, String> findings) {
        lookahead = (int) Math.min(LOOKAHEAD_MAX, Math.max(LOOKAHEAD_MIN, finished / 2));
        int size = sweep.needsSteps() ? 1 : LOOKAHEADS_PER_GENERATION * lookahead;
        generation = new Branch[(int) Math.min(size, (long) waiting.size() + postponed.size())];
        chosen = 0;
        for (int i = 0; i < lookahead; i++) {
            chooseRun(findings);
        }
        return Arrays.asList(generation);
    }

    /** Chooses a further run, unless the generation is full. */
    void chooseRun(Map<String, String> findings) {
        if (chosen == generation.length) {
            return;
        }
        boolean isRandom = waiting.size() == 0
                || (!sweep.isInFirstStage() && (!postponed.isEmpty() || waiting.nextTurnIsRandom(sweep)));
        Optional<Branch.Swept> swept = isRandom ? Optional.empty() : sweep.next(waiting.nextSeed());
        Branch seed = swept.isEmpty() && !postponed.isEmpty()
                ? postponed.remove()
                : waiting.take(1).get(0);
        Branch run = swept.isPresent() ? swept.get() : seed;
        unfinished.add(run);
        generation[chosen++] = run.withKnobs(findings);
    }

    Branch removeOldestRun() {
        return unfinished.remove();
    }

    int lookahead() {
        return lookahead;
    }
}
