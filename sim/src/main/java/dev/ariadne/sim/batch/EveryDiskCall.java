package dev.ariadne.sim.batch;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.story.Sentences;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Runs each seed without faults, and then again with one crash at each of that run's disk calls. */
final class EveryDiskCall implements Strategy {
    private static final int CALLS_MAX = 5_000;
    private static final long DOWN_NANOS = 100_000_000;

    /**
     * The crash positions within a call, in thousandths: before the call has any effect, halfway through, and before the program acts on its result.
     */
    private static final int[] POSITIONS = {0, 500, 1_000};

    private final String option;
    private final Iterator<Long> seeds;
    private final List<Branch> crashes = new ArrayList<>();
    private long calls;

    /** @param option the option that selected this strategy, for error messages */
    EveryDiskCall(String option, List<Long> seeds) {
        this.option = option;
        this.seeds = seeds.iterator();
    }

    @Override
    public List<Branch> nextGeneration(long finished) {
        List<Branch> generation = new ArrayList<>(crashes);
        crashes.clear();
        if (generation.isEmpty() && seeds.hasNext()) {
            generation.add(Branch.withoutFaults(seeds.next()));
        }
        return generation;
    }

    @Override
    public void ended(Branch branch, RunResult run) {
        if (!branch.given().faults().isEmpty() || !run.hasPassed()) {
            return;
        }
        List<DiskCallLog.Call> all = run.diskCalls();
        if (all.isEmpty()) {
            throw new BadSettingException(option + ": no server used its disk while faults were allowed in seed "
                    + run.plan().seed()
                    + ". Let the clients work inside sim.run(Faults.of(CRASH)).");
        } else if (all.size() > CALLS_MAX) {
            throw new BadSettingException(option + ": seed " + run.plan().seed() + " makes " + all.size()
                    + " disk calls, but the limit is " + CALLS_MAX + ". Shorten the workload, or use a guided search.");
        }
        calls += all.size();
        all.forEach(call -> addCrashes(run.plan(), call));
    }

    private void addCrashes(Plan base, DiskCallLog.Call call) {
        for (int position : POSITIONS) {
            // Only writes and syncs can take effect in part.
            if (position != POSITIONS[1] || call.kind() != DiskCall.META) {
                for (Crash kind : Crash.values()) {
                    Fault crash =
                            new Fault.CrashInCall(call.node(), call.kind(), call.count(), position, kind, DOWN_NANOS);
                    crashes.add(Branch.replaying(base.withFaults(List.of(new TimedFault(call.from(), crash)))));
                }
            }
        }
    }

    @Override
    public String finish() {
        return "Crashed at every disk call: " + Sentences.count(calls, "call");
    }
}
