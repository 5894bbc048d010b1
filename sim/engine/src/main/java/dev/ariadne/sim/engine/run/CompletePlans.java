package dev.ariadne.sim.engine.run;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.option.SimOption;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Plans that are the whole input of a run, including its operations and settings. Shrinking can remove any part of them. */
public final class CompletePlans extends Plans {
    private static final ImmutableSet<SimOption> UNSUPPORTED = Sets.immutableEnumSet(
            SimOption.DENSE, SimOption.VARY, SimOption.DATA_RACES, SimOption.FAULTS, SimOption.VERIFY);

    private final Function<Plan, List<Plan>> simplifications;

    /** @param simplifications returns variants of a plan that are likely to shrink further, the best first */
    public CompletePlans(Function<Plan, List<Plan>> simplifications) {
        this.simplifications = simplifications;
    }

    @Override
    public Plan toSave(RunResult run) {
        return run instanceof RunResult.Hung ? super.toSave(run) : run.plan();
    }

    @Override
    public boolean support(SimOption option) {
        return !UNSUPPORTED.contains(option);
    }

    @Override
    public boolean allowExperiments() {
        return false;
    }

    @Override
    public Plan shrink(Plan whole, Plan early, Reduction reduction) {
        Plan start = Stream.concat(simplifications.apply(early).stream(), Stream.of(early))
                .distinct()
                .filter(plan -> plan.equals(whole) || reduction.fails(plan))
                .findFirst()
                .orElse(whole);
        return reduction.minimize(start, UnaryOperator.identity(), Integer.MAX_VALUE);
    }
}
