package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.FaultDescription;
import dev.ariadne.sim.nemesis.FaultVariants;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.observe.ScriptedFault;
import dev.ariadne.sim.world.Activity;
import dev.ariadne.sim.world.Activity.Category;
import dev.ariadne.sim.world.Chronicle;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A fault as it happened in a traced run.
 *
 * @param time the time at which it took effect, which is later than the time in the plan if the fault waited for a call or a code site
 * @param victims the machines that it hit; empty for a network fault
 * @param subject begins a sentence, as in "The crash of db"
 */
@Internal
public record InjectedFault(FaultVariants.Group group, long time, List<Integer> victims, String subject) {
    public static InjectedFault of(TimedFault line, Chronicle run) {
        Fault fault = FaultVariants.immediate(line.fault());
        FaultVariants.Group group = FaultVariants.groupOf(fault);
        List<Integer> named = FaultVariants.nodeOf(fault).stream().boxed().toList();
        List<Event> later =
                run.events().stream().filter(event -> event.time() >= line.at()).toList();
        boolean waitsForStep = FaultVariants.waitsForStep(line.fault());
        Fault traced = waitsForStep ? line.fault() : fault;
        long time = fault.equals(line.fault())
                ? line.at()
                : later.stream()
                        .filter(event -> (group == FaultVariants.Group.CRASH && !waitsForStep)
                                ? event.is(EventKind.CRASH) && named.contains((int) event.subject())
                                : traced.equals(event.value()))
                        .mapToLong(Event::time)
                        .findFirst()
                        .orElse(line.at());
        List<Integer> victims = !named.isEmpty()
                ? named
                : later.stream()
                        .filter(event -> event.time() == time && event.is(EventKind.CRASH))
                        .map(event -> (int) event.subject())
                        .toList();
        String names = victims.stream().map(run::nameOf).collect(Collectors.joining(" and "));
        boolean losesPower = group == FaultVariants.Group.CRASH
                && later.stream().anyMatch(event -> event.time() == time && event.isPowerLoss());
        String subject = switch (group) {
            case CRASH ->
                fault instanceof Fault.Wipe
                        ? "The loss of the disk of "
                        : losesPower ? "The power loss on " : "The crash of ";
            case STOP -> "The restart of ";
            case PAUSE -> "The pause of ";
            case CLOCK -> "The clock fault on ";
            case DISK -> "The disk fault on ";
            case NETWORK, OTHER -> "The fault on ";
        };
        return new InjectedFault(
                group,
                time,
                victims,
                group == FaultVariants.Group.NETWORK
                        ? FaultDescription.networkSubject(fault, run::nameOf)
                        : names.isEmpty() ? "The fault" : subject + names);
    }

    public static InjectedFault of(ScriptedFault fault) {
        return new InjectedFault(
                FaultVariants.Group.OTHER, fault.time(), List.of(fault.machine()), "The scripted fault");
    }

    public boolean endsProcess() {
        return group == FaultVariants.Group.CRASH || group == FaultVariants.Group.STOP;
    }

    /** Returns the activities of a run whose order relative to this fault can matter, in order of time. */
    public List<Activity> affectedIn(Chronicle run) {
        return run.activities().stream()
                .filter(activity -> !activity.origin().frames().isEmpty() && mayAffect(activity))
                .sorted(Comparator.comparingLong(Activity::time))
                .toList();
    }

    private boolean mayAffect(Activity activity) {
        Category category = activity.kind().category();
        return switch (group) {
            case NETWORK -> category == Category.NETWORK;
            case DISK -> category == Category.FILE && victims.contains(activity.machine());
            default ->
                (category == Category.FILE || category == Category.NETWORK || category == Category.LOG)
                        && (victims.isEmpty() || victims.contains(activity.machine()));
        };
    }
}
