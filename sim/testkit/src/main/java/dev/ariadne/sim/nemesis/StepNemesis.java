package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.schedule.LineTable;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Step;
import dev.ariadne.sim.schedule.Steps;
import dev.ariadne.sim.world.World;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts the faults of the plan lines that wait for a {@link Step}. Such a line leaves no trace until its step is passed, so a run has the same hash
 * as a replay of only the lines that took effect.
 */
final class StepNemesis {
    private final World world;
    private final Agenda agenda;
    private final Steps steps;
    private final LineTable table;

    /** The machines of the open fault window, or null if there is none. */
    private @Nullable FaultScope scope;

    private Consumer<TimedFault> onBegin = line -> {};
    private long deadline = Long.MAX_VALUE;

    StepNemesis(World world, Agenda agenda, Schedule schedule) {
        this.world = world;
        this.agenda = agenda;
        steps = schedule.steps();
        table = schedule.lines();
    }

    /** @param listener receives each line that takes effect */
    void openWindow(FaultScope machines, Consumer<TimedFault> listener) {
        scope = machines;
        onBegin = listener;
        deadline = Long.MAX_VALUE;
    }

    /** Lets no fault begin after the given time. */
    void expireAt(long time) {
        deadline = time;
    }

    void closeWindow() {
        scope = null;
        onBegin = line -> {};
        deadline = Long.MAX_VALUE;
        steps.cancelFaults();
    }

    /** @param begin receives the line for the machine that has passed the step */
    void schedule(TimedFault line, Consumer<Fault.AtSite> begin) {
        Fault.AtSite aimed = (Fault.AtSite) line.fault();
        Step.Name name = Step.Name.parse(aimed.site());
        steps.expectFaults();
        agenda.at(
                line.at(),
                () -> steps.trigger(
                        name.id(),
                        (machine, peer) -> world.now() <= deadline && matches(aimed.node(), name, machine, peer),
                        aimed.nth(),
                        (machine, peer) -> {
                            onBegin.accept(line);
                            begin.accept(resolved(aimed, name, machine, peer));
                        }));
    }

    void offerPassesTo(Predicate<Steps.Pass> series) {
        steps.offerPassesTo(series);
    }

    /** Starts a line now if the pass is one that it waits for, and returns whether it has. The pass must be one of the line's step. */
    boolean tryToBegin(TimedFault line, Steps.Pass pass, Consumer<Fault.AtSite> begin) {
        Fault.AtSite aimed = (Fault.AtSite) line.fault();
        Step.Name name = Step.Name.parse(aimed.site());
        if (world.now() < line.at()
                || world.now() > deadline
                || !matches(aimed.node(), name, pass.machine(), pass.peer())) {
            return false;
        }
        onBegin.accept(line);
        begin.accept(resolved(aimed, name, pass.machine(), pass.peer()));
        return true;
    }

    private boolean matches(int node, Step.Name name, int machine, int peer) {
        FaultScope window = scope;
        if (machine == node) {
            return name.peer() == Step.NO_PEER
                    || peer == name.peer()
                    || (name.isOfRole() && window != null && window.areInterchangeableClients(peer, name.peer()));
        }
        return name.isOfRole()
                && window != null
                && window.areInterchangeable(machine, node)
                && window.areInterchangeable(peer, name.peer());
    }

    /** Returns the line that waits for the next pass of the machine that has been hit, which may have taken over the role of the planned one. */
    private Fault.AtSite resolved(Fault.AtSite aimed, Step.Name name, int machine, int peer) {
        Fault fault = FaultVariants.swapNodes(aimed.fault(), aimed.node(), machine);
        int plannedPeer = name.peer() == machine ? aimed.node() : name.peer();
        // A report must show the current lines. Otherwise the text stays as it is, because the run's hash includes it.
        Step.Name actual = table.hasMovedLines()
                ? steps.step(name.id()).name(peer, false)
                : new Step.Name(name.lines(), name.id(), peer, false);
        return new Fault.AtSite(
                machine,
                actual.toString(),
                1,
                name.peer() == Step.NO_PEER ? fault : FaultVariants.swapNodes(fault, plannedPeer, peer));
    }
}
