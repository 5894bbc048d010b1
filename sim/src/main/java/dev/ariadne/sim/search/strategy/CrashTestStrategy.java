package dev.ariadne.sim.search.strategy;

import dev.ariadne.sim.nemesis.Branch;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.run.RunResult.Ended;
import dev.ariadne.sim.run.Strategy;
import dev.ariadne.sim.search.DiskCallTrials;
import dev.ariadne.sim.settings.BadSettingException;
import dev.ariadne.sim.text.Quantities;
import java.util.Iterator;
import java.util.List;

/** Runs each seed without faults, and then again with each of that run's {@link DiskCallTrials}. */
public final class CrashTestStrategy implements Strategy {
    private static final int CALLS_MAX = 5_000;

    private final String option;
    private final Iterator<Long> seeds;
    private List<Branch> crashes = List.of();
    private long calls;

    /** @param option the option that selected this strategy, for error messages */
    public CrashTestStrategy(String option, List<Long> seeds) {
        this.option = option;
        this.seeds = seeds.iterator();
    }

    @Override
    public List<Branch> nextGeneration(long finished) {
        List<Branch> generation = crashes;
        crashes = List.of();
        return generation.isEmpty() && seeds.hasNext() ? List.of(Branch.withoutFaults(seeds.next())) : generation;
    }

    @Override
    public void ended(Branch branch, Ended run) {
        if (!branch.given().faults().isEmpty() || !run.hasPassed()) {
            return;
        }
        List<DiskCallLog.Call> all = run.diskCalls();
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
        crashes = DiskCallTrials.crashesAt(all).stream()
                .map(crash -> Branch.replaying(run.plan().withFaults(List.of(crash))))
                .toList();
    }

    @Override
    public String finish() {
        return "Crashed at every disk call: " + Quantities.count(calls, "call");
    }
}
