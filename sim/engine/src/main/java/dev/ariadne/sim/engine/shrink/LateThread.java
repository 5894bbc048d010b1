package dev.ariadne.sim.engine.shrink;

import com.google.common.collect.Lists;
import dev.ariadne.sim.engine.run.RunResult.Ended;
import dev.ariadne.sim.harness.Simulator;
import dev.ariadne.sim.nemesis.Fault.Hold;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.Switches;
import dev.ariadne.sim.schedule.SiteCoverage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the race in a run that fails without any thread switch, because another thread has not had its turn yet. It first holds the failing thread
 * until the run passes. It then holds a step that only the passing run has reached, until the run fails again.
 */
final class LateThread {
    private static final long HEAD_START_NANOS = 500_000;
    private static final long DELAY_NANOS = 2_000_000;
    private static final int CANDIDATES_MAX = 12;

    private LateThread() {}

    /**
     * Returns a run that fails in the same way, and whose last hold delays the late step.
     *
     * @param failed a failed run whose plan has no switches
     */
    static Optional<Ended> find(Variants variants, Ended failed) {
        for (SiteCoverage site :
                Lists.reverse(ownSites(failed)).stream().limit(CANDIDATES_MAX).toList()) {
            TimedFault headStart = hold(site, site.passes(), HEAD_START_NANOS);
            Ended passing = variants.perform(Switches.withOnly(failed.plan(), List.of(headStart)));
            if (passing != null && passing.hasPassed()) {
                return delayLateStep(variants, failed, headStart, passing);
            }
        }
        return Optional.empty();
    }

    private static Optional<Ended> delayLateStep(Variants variants, Ended failed, TimedFault headStart, Ended passing) {
        Map<String, Long> reached = ownSites(failed).stream()
                .collect(Collectors.toMap(SiteCoverage::site, SiteCoverage::passes, Math::max));
        List<SiteCoverage> late = ownSites(passing).stream()
                .filter(site -> site.passes() > reached.getOrDefault(site.site(), 0L))
                .limit(CANDIDATES_MAX)
                .toList();
        for (SiteCoverage site : late) {
            Plan plan = Switches.withOnly(
                    failed.plan(),
                    List.of(headStart, hold(site, reached.getOrDefault(site.site(), 0L) + 1, DELAY_NANOS)));
            Ended delayed = variants.failingLike(failed, plan);
            if (delayed != null) {
                return HoldNarrowing.narrowLast(variants, delayed);
            }
        }
        return Optional.empty();
    }

    private static List<SiteCoverage> ownSites(Ended run) {
        return Simulator.of(run.sim()).schedule().coverage().stream()
                .filter(SiteCoverage::isOwn)
                .toList();
    }

    private static TimedFault hold(SiteCoverage site, long nth, long nanos) {
        return new TimedFault(0, new Hold(site.machine(), site.site(), nth, nanos));
    }
}
