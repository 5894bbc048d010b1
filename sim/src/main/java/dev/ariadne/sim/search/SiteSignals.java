package dev.ariadne.sim.search;

import dev.ariadne.sim.schedule.SiteCoverage;
import dev.ariadne.sim.schedule.SiteCoverage.Use;
import dev.ariadne.sim.world.Signals;
import dev.ariadne.sim.world.Signals.IoSite;
import java.util.Comparator;
import java.util.List;

/** Adds the code sites that a run has passed to its signals. */
public final class SiteSignals {
    /** A disk site has a separate variant for each chain of callers, but only for this many initial passes. */
    private static final int PASSES_WITH_CALLERS = 100;

    private SiteSignals() {}

    public static void add(List<SiteCoverage> coverage, Signals signals) {
        coverage.stream()
                .sorted(Comparator.comparingLong(SiteCoverage::firstNanos))
                .forEach(site -> {
                    signals.reach(site.firstNanos(), "site " + site.site());
                    boolean isCoveredByVariants = site.use() == Use.DISK
                            && !site.site().contains("~")
                            && site.passes() <= PASSES_WITH_CALLERS;
                    if (site.use() != Use.MEMORY && !isCoveredByVariants) {
                        signals.add(new IoSite(site.machine(), site.site(), site.use() == Use.DISK, site.called()));
                    }
                });
    }
}
