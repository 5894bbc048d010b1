package dev.ariadne.sim.suite.verdict;

import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import java.util.List;

/** Measures how long threads must be held for a failure, by repeating its run with shorter holds. */
final class NeededDelay {
    private static final long MILLISECOND = 1_000_000;

    private NeededDelay() {}

    /**
     * Returns the shortest limit for each hold with which the run still fails, rounded up to milliseconds.
     *
     * @param failed a run whose plan lists its holds
     */
    static long millis(Runner runner, RunResult failed) {
        long longest = failed.plan().faults().stream()
                .mapToLong(line -> line.fault() instanceof Fault.Hold hold ? hold.nanos() : 0)
                .max()
                .orElse(0);
        long passes = 0;
        long fails = (longest + MILLISECOND - 1) / MILLISECOND;
        while (fails - passes > 1) {
            long limit = (passes + fails) / 2;
            if (runner.run(failed.seed(), limited(failed.plan(), limit * MILLISECOND))
                    .failsLike(failed)) {
                fails = limit;
            } else {
                passes = limit;
            }
        }
        return fails;
    }

    private static Plan limited(Plan plan, long nanos) {
        List<TimedFault> lines = plan.faults().stream()
                .map(line -> line.fault() instanceof Fault.Hold hold && hold.nanos() > nanos
                        ? new TimedFault(line.at(), new Fault.Hold(hold.node(), hold.site(), hold.nth(), nanos))
                        : line)
                .toList();
        return plan.withFaults(lines);
    }
}
