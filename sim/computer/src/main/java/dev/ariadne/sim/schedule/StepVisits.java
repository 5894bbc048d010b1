package dev.ariadne.sim.schedule;

import dev.ariadne.sim.disk.DiskCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The times at which one machine has passed a step with one peer, during one fault window. */
public final class StepVisits {
    /** A frequent step keeps a sample of its times, which has between half this size and this size. */
    private static final int TIMES_MAX = 128;

    private final int window;
    private final int machine;
    private final Step step;
    private final int peer;
    private final List<Long> times = new ArrayList<>();
    final Set<DiskCall> calls = EnumSet.noneOf(DiskCall.class);
    final Map<StepVisits, Long> successors = new LinkedHashMap<>();
    private boolean isDecoded;
    private boolean hasCommitted;
    private long passes;
    private long sampleEvery = 1;

    StepVisits(int window, int machine, Step step, int peer) {
        this.window = window;
        this.machine = machine;
        this.step = step;
        this.peer = peer;
    }

    void add(long time) {
        if (passes++ % sampleEvery == 0) {
            times.add(time);
        }
        if (times.size() == TIMES_MAX) {
            for (int i = 0; i < TIMES_MAX / 2; i++) {
                times.set(i, times.get(2 * i));
            }
            times.subList(TIMES_MAX / 2, TIMES_MAX).clear();
            sampleEvery *= 2;
        }
    }

    /** Returns the position of the window among those of the run, from 0. */
    public int window() {
        return window;
    }

    public int machine() {
        return machine;
    }

    public Step step() {
        return step;
    }

    /** Returns the receiver of a send, or {@link Step#NO_PEER}. */
    public int peer() {
        return peer;
    }

    /** Returns the simulated times of the first pass and of some or all later passes. */
    public List<Long> times() {
        return Collections.unmodifiableList(times);
    }

    /** Returns whether a pass has made a disk call of the given kind. */
    public boolean makes(DiskCall call) {
        return calls.contains(call);
    }

    /** Returns the machine's sends and file changes that have directly followed this file change, each with the first time at which it did. */
    public Map<StepVisits, Long> successors() {
        return Collections.unmodifiableMap(successors);
    }

    public long passes() {
        return passes;
    }

    /** Records that this step sends to a server with a known protocol, and whether that server has responded with a commit. */
    public void decoded(boolean isCommit) {
        isDecoded = true;
        hasCommitted |= isCommit;
    }

    /**
     * Returns whether the step makes an effect durable or visible. A sync and any change of a file do. So does every send, except for a request to a
     * database that commits nothing.
     */
    public boolean hasEffect() {
        return step.isDisk()
                ? makes(DiskCall.WRITE) || makes(DiskCall.SYNC) || makes(DiskCall.META)
                : !isDecoded || hasCommitted;
    }
}
