package dev.ariadne.sim.nemesis;

import static dev.ariadne.sim.nemesis.FaultDescription.lasting;

import dev.ariadne.sim.nemesis.FaultVariants.Group;
import dev.ariadne.sim.schedule.Step;
import java.util.List;
import java.util.function.LongFunction;

/** The plan lines that wait for a place in a program's code. A test cannot request them, so they have no kinds. */
final class SiteFamily implements FaultFamily {
    @Override
    public List<FaultForm> forms() {
        return List.of(
                new FaultForm("at-step", Group.OTHER, Fault.AtStep.class, "node step nth inject"),
                new FaultForm("hold", Group.OTHER, Fault.Hold.class, "node site nth for"),
                new FaultForm("wake-up", Group.OTHER, Fault.WakeUp.class, "node site nth"),
                new FaultForm("stale-read", Group.OTHER, Fault.StaleRead.class, "node site nth"),
                new FaultForm("failed-swap", Group.OTHER, Fault.FailedSwap.class, "node site nth"),
                new FaultForm("at-site", Group.OTHER, Fault.AtSite.class, "node site nth inject"));
    }

    @Override
    public String describe(Fault fault, LongFunction<String> names) {
        if (fault instanceof Fault.AtSite f && FaultVariants.waitsForStep(f)) {
            return "when " + names.apply(f.node()) + step(Step.Name.parse(f.site()), names) + ": "
                    + FaultDescription.of(f.fault(), names);
        } else if (fault instanceof Fault.AtSite f) {
            return "when " + names.apply(f.node()) + " reaches " + site(f.site(), f.nth()) + ": "
                    + FaultDescription.of(f.fault(), names);
        } else if (fault instanceof Fault.AtStep f) {
            return "during the startup of " + names.apply(f.node()) + ", after "
                    + f.step().replaceFirst(":", " ") + (f.nth() == 1 ? "" : " (number " + f.nth() + ")") + ": "
                    + FaultDescription.of(f.fault(), names);
        } else if (fault instanceof Fault.Hold f) {
            String stop = f.nanos() == 0 ? " is preempted" : " is held" + lasting(f.nanos());
            return "a thread of " + names.apply(f.node()) + stop + " at " + site(f.site(), f.nth());
        } else if (fault instanceof Fault.WakeUp f) {
            return "a thread of " + names.apply(f.node()) + " wakes up spuriously at " + site(f.site(), f.nth());
        } else if (fault instanceof Fault.StaleRead f) {
            return "a thread of " + names.apply(f.node()) + " misses an earlier write at " + site(f.site(), f.nth());
        } else if (fault instanceof Fault.FailedSwap f) {
            return "a weak compare-and-set of " + names.apply(f.node()) + " fails at " + site(f.site(), f.nth());
        }
        throw new AssertionError(fault);
    }

    private static String step(Step.Name step, LongFunction<String> names) {
        return (step.peer() == Step.NO_PEER ? " uses its disk" : " is about to send to " + names.apply(step.peer()))
                + (step.lines().isEmpty() ? "" : " at " + String.join(", called from ", step.lines()));
    }

    /** Shortens the name of a site by omitting its package, its number within the line, and the hash of its callers. */
    private static String site(String name, long nth) {
        return name.replaceFirst("^.*\\.([^.]+\\.[^.]+:)", "$1").replaceFirst("(\\.\\d+)?(~\\w+)?$", "")
                + (nth == 1 ? "" : " (pass " + nth + ")");
    }
}
