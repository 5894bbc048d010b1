package dev.ariadne.sim.engine.search.source;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.search.DiskCallTrials;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.RunSpec;
import dev.ariadne.sim.text.Quantities;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Predicate;

/** Runs each seed without faults, and then again with each of that run's {@link DiskCallTrials}. */
public final class DiskCallCrashes implements Scheduler.Source {
    private static final int CALLS_MAX = 5_000;

    private final String option;
    private final SeedSupply seeds;
    private final Predicate<RunResult> isAccepted;
    private final Queue<RunSpec> crashes = new ArrayDeque<>();
    private boolean awaitsCalls;
    private long runs;
    private long calls;
    private long planned;
    private long tried;

    /** The crashes whose runs have begun and have no result yet. */
    private final List<RunSpec> running = new ArrayList<>();

    /** @param option the option that selected this source, for error messages */
    public DiskCallCrashes(String option, SeedSupply seeds, Predicate<RunResult> isAccepted) {
        this.isAccepted = isAccepted;
        this.option = option;
        this.seeds = seeds;
    }

    @Override
    public Optional<RunSpec> next() {
        if (!crashes.isEmpty() || awaitsCalls || !seeds.hasNext()) {
            Optional<RunSpec> crash = Optional.ofNullable(crashes.poll());
            crash.ifPresent(running::add);
            return crash;
        }
        awaitsCalls = true;
        return Optional.of(RunSpec.withoutFaults(seeds.take()));
    }

    @Override
    public void ended(RunSpec spec, RunResult run) {
        if (running.remove(spec) && !(run instanceof RunResult.Skipped)) {
            tried++;
        }
        if (!(spec.branch() instanceof Branch.Calm) || spec.hasRaces()) {
            return;
        }
        awaitsCalls = false;
        if (!run.hasPassed() && !isAccepted.test(run)) {
            return;
        }
        List<DiskCallLog.Call> all = run.asEnded().sim().nemesis().diskCalls().calls();
        if (all.isEmpty()) {
            throw new BadSettingException(option + ": no server used its disk while faults were allowed in seed "
                    + run.plan().seed()
                    + ". Let the clients work inside sim.run(Faults.of(CRASH)).");
        } else if (all.size() > CALLS_MAX) {
            throw new BadSettingException(
                    option + ": seed " + run.plan().seed() + " makes " + all.size() + " disk calls, but the limit is "
                            + CALLS_MAX + ". Shorten the workload, or use the default search.");
        }
        calls += all.size();
        DiskCallTrials.crashesAt(all).stream()
                .map(crash -> RunSpec.replaying(run.plan().withFaults(List.of(crash))))
                .forEach(crashes::add);
        planned += crashes.size();
        runs += 1 + crashes.size();
    }

    /** Returns the number of runs that are known so far. */
    public long runs() {
        return runs;
    }

    public String summary() {
        if (tried < planned || planned == 0) {
            return "The crash test ended early, after " + tried + " of " + planned + " crashes at "
                    + Quantities.count(calls, "disk call");
        } else if (awaitsCalls || seeds.hasNext()) {
            return "The crash test ended before its last seed, after " + Quantities.count(calls, "disk call");
        }
        return "Crashed at every disk call: " + Quantities.count(calls, "call");
    }
}
