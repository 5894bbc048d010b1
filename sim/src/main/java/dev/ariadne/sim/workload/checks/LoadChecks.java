package dev.ariadne.sim.workload.checks;

import dev.ariadne.sim.workload.load.Load;
import dev.ariadne.sim.workload.load.LoadCheck;
import java.util.function.Function;

/** The checks that watch every load. They receive each event in this order, and the first alarm of a run is its failure, so add a new check at the end. */
public enum LoadChecks {
    TIME_LIMIT(TimeLimitCheck::of),
    ERROR_RULE(ErrorRule::new);

    @SuppressWarnings("ImmutableEnumChecker") // the factories have no state
    private final Function<Load, LoadCheck> factory;

    LoadChecks(Function<Load, LoadCheck> factory) {
        this.factory = factory;
    }

    public static void addAllTo(Load load) {
        for (LoadChecks check : values()) {
            load.add(check.factory.apply(load));
        }
    }
}
