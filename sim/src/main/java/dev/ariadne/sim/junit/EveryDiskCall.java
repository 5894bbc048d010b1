package dev.ariadne.sim.junit;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.search.Branch;
import dev.ariadne.sim.story.Sentences;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Runs each seed without faults, and then again with one crash at each of that run's disk calls; see {@link SimTest#crashAtEveryDiskCall}. */
final class EveryDiskCall implements Strategy {
    private static final int CALLS_MAX = 5_000;
    private static final long DOWN_NANOS = 100_000_000;

    /**
     * The crash positions within a call, in thousandths: before the call has any effect, halfway through, and before the program acts on its result.
     */
    private static final int[] POSITIONS = {0, 500, 1_000};

    private final ArrayDeque<Long> seeds;
    private final List<Branch> crashes = new ArrayList<>();
    private long calls;

    EveryDiskCall(List<Long> seeds) {
        this.seeds = new ArrayDeque<>(seeds);
    }

    @Override
    public List<Branch> nextGeneration() {
        List<Branch> generation = new ArrayList<>(crashes);
        crashes.clear();
        if (generation.isEmpty() && !seeds.isEmpty()) {
            generation.add(Branch.withoutFaults(seeds.remove()));
        }
        return generation;
    }

    @Override
    public void ended(Branch branch, Sim sim) {
        if (!branch.given().faults().isEmpty() || sim.violation() != null) {
            return;
        }
        List<DiskCallLog.Call> all = sim.nemesis().diskCalls().calls();
        if (all.isEmpty()) {
            throw new BadSettingException(
                    "crashAtEveryDiskCall: no server used its disk while faults were allowed in seed " + sim.seed()
                            + ". Let the clients work inside sim.run(Faults.of(CRASH)), or after sim.faults.");
        } else if (all.size() > CALLS_MAX) {
            throw new BadSettingException("crashAtEveryDiskCall: seed " + sim.seed() + " makes " + all.size()
                    + " disk calls, but the limit is " + CALLS_MAX + ". Shorten the workload, or use guided = true.");
        }
        calls += all.size();
        all.forEach(call -> addCrashes(sim.plan(), call));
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
