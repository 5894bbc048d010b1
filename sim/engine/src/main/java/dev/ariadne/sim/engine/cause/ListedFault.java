package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A fault as the text report and the JSON results list it.
 *
 * @param time nanoseconds of simulated time; for a fault at a step, the time at which the machine reached the step
 * @param planned null for a fault that the test scripted
 */
@Internal
public record ListedFault(
        long time, String description, @Nullable TimedFault planned) {
    /** Returns the given faults together with the run's scripted faults, in order of time. */
    public static List<ListedFault> allOf(List<TimedFault> faults, Chronicle run) {
        return Stream.concat(
                        faults.stream().map(fault -> of(fault, run)),
                        scriptedIn(run).stream().map(ListedFault::of))
                .sorted(Comparator.comparingLong(ListedFault::time))
                .toList();
    }

    /** Returns the scripted faults of a run, except for the calls with which a custom fault begins. */
    public static List<ScriptedFault> scriptedIn(Chronicle run) {
        List<Long> ofCustomFaults = run.events().stream()
                .filter(event -> event.value() instanceof Fault.Custom)
                .map(Event::time)
                .toList();
        return run.attachments(ScriptedFault.class).stream()
                .filter(fault -> !ofCustomFaults.contains(fault.time()))
                .toList();
    }

    public static ListedFault of(ScriptedFault fault) {
        return new ListedFault(fault.time(), fault.description(), null);
    }

    public static ListedFault of(TimedFault fault, Chronicle run) {
        long time = FaultVariants.waitsForStep(fault.fault()) || fault.fault() instanceof Fault.AtHandler
                ? InjectedFault.of(fault, run).time()
                : fault.at();
        return new ListedFault(time, FaultDescription.of(fault, run), fault);
    }
}
