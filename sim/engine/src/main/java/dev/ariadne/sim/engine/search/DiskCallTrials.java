package dev.ariadne.sim.engine.search;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.disk.DiskCall;
import dev.ariadne.sim.engine.search.Trial.Exact;
import dev.ariadne.sim.engine.search.Trial.Group;
import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultKind;
import dev.ariadne.sim.nemesis.FaultSpace;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Rule;
import dev.ariadne.sim.nemesis.Script.Line;
import dev.ariadne.sim.nemesis.StepFaults;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lists the crashes at the numbered disk calls of a run. They need no steps, so they also reach native servers and {@code Host} programs. The
 * {@link Sweep} tries a sample on each machine whose steps it cannot see, and a crash test tries all of them.
 */
public final class DiskCallTrials {
    private static final long DOWN_NANOS = 100_000_000;

    /**
     * The crash positions within a call, in thousandths: before the call has any effect, halfway through, and before the program acts on its result.
     */
    private static final int[] POSITIONS = {0, 500, 1_000};

    /** The number of crashes that one round of an ordinary sweep tries on a machine. */
    private static final int SAMPLE_SIZE = 12;

    private DiskCallTrials() {}

    /** Returns every kind of crash at every position of the calls. */
    public static List<TimedFault> crashesAt(List<DiskCallLog.Call> calls) {
        return crashesAt(calls, List.of(Crash.values()));
    }

    private static List<TimedFault> crashesAt(List<DiskCallLog.Call> calls, List<Crash> kinds) {
        List<TimedFault> crashes = new ArrayList<>();
        for (DiskCallLog.Call call : calls) {
            for (int position : POSITIONS) {
                // Only writes and syncs can take effect in part.
                if (position != POSITIONS[1] || call.kind() != DiskCall.META) {
                    for (Crash kind : kinds) {
                        crashes.add(new TimedFault(
                                call.from(),
                                new Fault.CrashInCall(
                                        call.node(), call.kind(), call.count(), position, kind, DOWN_NANOS)));
                    }
                }
            }
        }
        return crashes;
    }

    /**
     * Returns a random sample of the crashes that the test has requested.
     *
     * @param calls the calls of one machine in the phase's window
     * @param seed the seed of the run that has made the calls
     */
    static List<Trial> sample(Phase phase, List<DiskCallLog.Call> calls, long seed, Draws draws) {
        FaultSpace space = phase.space();
        Optional<FaultKind> kind = Stream.of(FaultKind.CRASH_IN_CALL, FaultKind.CRASH, FaultKind.KILL)
                .filter(space::has)
                .findFirst();
        List<Trial> trials = new ArrayList<>();
        while (kind.isPresent()
                && !calls.isEmpty()
                && space.timing().outageLimit() >= DOWN_NANOS
                && trials.size() < SAMPLE_SIZE) {
            DiskCallLog.Call call = calls.get(draws.nextInt(calls.size()));
            List<TimedFault> crashes = crashesAt(
                    List.of(call),
                    kind.get() == FaultKind.KILL ? List.of(Crash.PROCESS_KILL) : List.of(Crash.values()));
            Fault crash = crashes.get(draws.nextInt(crashes.size())).fault();
            List<Line> lines = List.of(new Line(0, kind.get().name(), crash));
            Group group = Group.of(phase, call.node(), "crash at a disk call");
            int rank = StepFaults.EARLY + trials.size() / Ranks.DISK_CALLS_PER_RANK;
            trials.add(Trial.inExactRun(Rule.DISK_CALL, group, rank, lines, DOWN_NANOS, new Exact(seed, lines)));
        }
        return trials;
    }
}
