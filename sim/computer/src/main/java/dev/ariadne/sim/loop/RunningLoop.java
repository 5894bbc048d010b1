package dev.ariadne.sim.loop;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The loops of one invocation of a method, which share a counter. This class decides when to examine them. The intervals double, so an examination
 * costs a small share of a loop's own work.
 */
public final class RunningLoop {
    /** A loop that polls shared state is examined for repetition after this many iterations. A lower value changes the hashes of more runs. */
    private static final int POLLING_ITERATIONS = 1 << 14;

    /** The same for any other loop, whose iterations are much cheaper. */
    private static final int OTHER_ITERATIONS = 1 << 18;

    /** A probe may last for the iterations so far divided by this number, and may read as many values. */
    private static final int PROBE_SHARE = 16;

    /** A busy wait is examined for progress after each such number of iterations, because a later loop of the same method may do useful work. */
    private static final int BUSY_ITERATIONS = 1 << 13;

    private static final int REPORTS_MIN = 64;
    private static final int VALUES_MIN = 1 << 13;
    private static final int VALUES_MAX = 1 << 20;

    private final LoopCode.Cache cache;
    private long iterations;
    private long nextProgressProbe;
    private long nextRepetitionProbe;
    private boolean makesProgress;

    /** Null unless the latest probe has found a repetition. */
    private @Nullable LoopInputs repeating;

    private long repetitions;

    private @Nullable Probe probe;
    private long probeEnd;

    /** The head that the probe examines, or −1 before its first sample. */
    private int jump = -1;

    private Optional<LoopCode> code = Optional.empty();
    private boolean hasReadInput;

    public RunningLoop(LoopCode.Cache cache) {
        this.cache = cache;
    }

    public long iterations() {
        return iterations;
    }

    public boolean makesProgress() {
        return makesProgress;
    }

    /** Returns the inputs of the loop if it is futile, and otherwise null. */
    public @Nullable LoopInputs repeating() {
        return repeating;
    }

    /** Returns how many probes have found a repetition. */
    public long repetitions() {
        return repetitions;
    }

    /** Requests a new probe for repetition after at most the given number of iterations. */
    public void confirmAfter(long count) {
        nextRepetitionProbe = Math.min(nextRepetitionProbe, iterations + count);
    }

    /** Must be called when the thread reads a clock or generates a random number. */
    public void readsInput() {
        hasReadInput = true;
        if (repeating != null) {
            endRepetitionProbe(null);
        }
    }

    /**
     * Counts iterations, and returns whether the loop must report a sample.
     *
     * @param polls whether the iterations have read shared state
     * @param isNearlyBusyWait whether the loop will soon be charged as a busy wait, unless it makes progress
     */
    public boolean iterated(int count, boolean polls, boolean isNearlyBusyWait) {
        iterations += count;
        if (probe != null && iterations > probeEnd) {
            end(Probe.Answer.NO);
        }
        if (probe == null && isNearlyBusyWait && iterations >= nextProgressProbe) {
            begin(new ProgressProbe(), (long) REPORTS_MIN * count);
        } else if (probe == null
                && iterations >= nextRepetitionProbe
                && iterations >= (polls || repeating != null ? POLLING_ITERATIONS : OTHER_ITERATIONS)) {
            long share = iterations / PROBE_SHARE;
            begin(
                    new RepetitionProbe(Math.min(Math.max(share, VALUES_MIN), VALUES_MAX)),
                    Math.max(share, (long) REPORTS_MIN * count));
        }
        return probe != null;
    }

    private void begin(Probe next, long length) {
        probe = next;
        probeEnd = iterations + length;
        jump = -1;
    }

    /** Must be called on the loop's thread, directly from the hook of the loop. */
    public void add(LoopSample sample) {
        if (jump < 0) {
            jump = sample.jump();
            code = cache.find(sample);
        }
        if (probe != null && sample.jump() == jump) {
            Probe.Answer answer = answer(probe, sample);
            hasReadInput = false;
            if (answer != Probe.Answer.OPEN) {
                end(answer);
            }
        }
    }

    private Probe.Answer answer(Probe running, LoopSample sample) {
        try {
            return code.map(known -> running.add(known, sample, hasReadInput)).orElse(Probe.Answer.NO);
        } catch (LinkageError missingClass) {
            code = Optional.empty();
            return Probe.Answer.NO;
        }
    }

    private void end(Probe.Answer answer) {
        if (probe instanceof ProgressProbe) {
            makesProgress = answer == Probe.Answer.YES;
            nextProgressProbe = iterations + (makesProgress ? Math.max(iterations, BUSY_ITERATIONS) : BUSY_ITERATIONS);
        } else {
            endRepetitionProbe(
                    answer == Probe.Answer.YES ? code.orElseThrow().effects.inputs() : null);
        }
        probe = null;
    }

    private void endRepetitionProbe(@Nullable LoopInputs found) {
        repeating = found;
        repetitions += found == null ? 0 : 1;
        nextRepetitionProbe = 2 * iterations;
    }
}
