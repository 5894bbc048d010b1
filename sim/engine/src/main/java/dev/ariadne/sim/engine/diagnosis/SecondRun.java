package dev.ariadne.sim.engine.diagnosis;

import com.google.common.primitives.Longs;
import dev.ariadne.sim.engine.report.TracedRun;
import dev.ariadne.sim.engine.run.RunResult;
import dev.ariadne.sim.engine.run.Runner;
import dev.ariadne.sim.engine.settings.BadSettingException;
import dev.ariadne.sim.engine.settings.Options;
import dev.ariadne.sim.engine.shrink.Variants;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.nemesis.PlanText;
import dev.ariadne.sim.option.SimOption;
import dev.ariadne.sim.story.Sentences;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Objects;

/** Adds the run that {@code -Dsim.without} or {@code -Dsim.beside} requests to the page of another run. */
public final class SecondRun {
    private SecondRun() {}

    static boolean isRequested(Options options) {
        return options.get(SimOption.BESIDE).isPresent()
                || options.get(SimOption.WITHOUT).isPresent();
    }

    /** Has no effect unless an option requests a second run. */
    public static void addTo(TracedRun traced, Runner runner, Options options) {
        String beside = options.get(SimOption.BESIDE).orElse(null);
        long seed = traced.result().seed();
        Plan other;
        String title;
        if (options.get(SimOption.WITHOUT).isPresent()) {
            Plan plan = traced.result().plan();
            if (plan.faults().isEmpty()) {
                throw new BadSettingException(options.name(SimOption.WITHOUT) + " omits a fault, but the run has none");
            }
            TimedFault fault = plan.faults()
                    .get(options.number(SimOption.WITHOUT, plan.faults().size(), 1) - 1);
            other = Variants.replace(plan, fault, List.of());
            title = "Without " + Sentences.fault(PlanText.write(fault.fault()));
        } else if (beside != null) {
            Long number = Longs.tryParse(beside);
            other = number == null ? options.plan(SimOption.BESIDE, beside) : null;
            seed = number == null ? Objects.requireNonNull(other).seed() : number;
            title = number == null ? beside : "Seed " + seed;
        } else {
            return;
        }
        Chronicle chronicle = new Chronicle();
        RunResult run = runner.runTraced(seed, other, new Trace(chronicle));
        traced.page().beside("The run", title + ": " + (run.failure() == null ? "passed" : run.headline()), chronicle);
    }
}
