package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Injects the faults that a test has defined with {@link Faults#plus}. */
final class CustomNemesis {
    private final Agenda agenda;
    private final Map<String, CustomFault> defined = new TreeMap<>();
    private final Map<Integer, Machine> machines = new TreeMap<>();

    /** The actions that end the currently active faults. */
    private final List<Runnable> endings = new ArrayList<>();

    CustomNemesis(Agenda agenda) {
        this.agenda = agenda;
    }

    void define(String name, CustomFault fault, List<Machine> targets) {
        defined.put(name, fault);
        targets.forEach(machine -> machines.put(machine.id(), machine));
    }

    /** If the fault is a custom fault, begins it and returns true. Otherwise returns false. */
    boolean begin(FaultCase it) {
        if (!(it.fault instanceof Fault.Custom f)) {
            return false;
        }
        CustomFault fault = defined.get(f.name());
        checkArgument(
                fault != null,
                "The plan has the custom fault '%s', which the test does not define with Faults.plus.",
                f.name());
        if (fault instanceof CustomFault.OfProgram program) {
            it.feel(true);
            run(f, () -> program.begin().accept(f.node()), () -> program.end().accept(f.node()));
            return true;
        }
        Machine machine = machines.get(f.node());
        checkArgument(
                machine != null, "The custom fault '%s' names node %s, which is not a machine.", f.name(), f.node());
        if (fault instanceof CustomFault.OfServer server) {
            it.feel(true);
            run(f, () -> server.begin().accept(machine), () -> server.end().accept(machine));
        } else if (fault instanceof CustomFault.OfOneMachine own) {
            Runnable onEffect = () -> it.feel(true);
            run(f, () -> own.fault().begin(onEffect), () -> own.fault().end(onEffect));
        }
        return true;
    }

    private void run(Fault.Custom line, Runnable begin, Runnable ending) {
        endings.add(ending);
        agenda.after(line.nanos(), () -> {
            endings.remove(ending);
            ending.run();
        });
        begin.run();
    }

    void endAll() {
        while (!endings.isEmpty()) {
            endings.remove(0).run();
        }
    }
}
