package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.RunSpec;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/** Replays the findings of the previous job before anything else, so that new seeds cannot hide them. */
public final class SavedFindings implements Scheduler.Source {
    private final Queue<Plan> waiting;
    private final List<Plan> unrepeated;

    /** @param isAllowed returns whether this job's options permit a run. The other plans are kept for a later job. */
    public SavedFindings(List<Plan> plans, Predicate<RunSpec> isAllowed) {
        unrepeated = new ArrayList<>(plans);
        waiting = new ArrayDeque<>(plans);
        waiting.removeIf(plan -> !isAllowed.test(RunSpec.replaying(plan)));
    }

    @Override
    public double weight() {
        return FIRST;
    }

    @Override
    public boolean isAdditional() {
        return true;
    }

    @Override
    public Optional<RunSpec> next() {
        return Optional.ofNullable(waiting.poll()).map(RunSpec::replaying);
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        unrepeated.removeIf(plan -> RunSpec.replaying(plan).equals(spec));
    }

    public List<Plan> unrepeated() {
        return unrepeated;
    }
}
