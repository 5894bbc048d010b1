package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.machine.SharedVariables;
import dev.ariadne.sim.network.SimNetwork;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * Decides whether a fault can have affected a machine. The effect of a fault spreads only through messages, through their absence, or through
 * the test's variables. It therefore stays among the machines that exchange messages at any time of the run or share a variable, directly or through others.
 */
@Internal
public final class FaultReach {
    private final SimNetwork network;
    private final List<Integer> connected = new ArrayList<>();

    /** @param all the machines that can share variables */
    public FaultReach(SimNetwork network, Machine machine, List<Machine> all) {
        this.network = network;
        connected.add(machine.id());
        for (int next = 0; next < connected.size(); next++) {
            int id = connected.get(next);
            Stream<Integer> partners = all.stream()
                    .filter(each -> each.id() == id)
                    .flatMap(each -> SharedVariables.partnersOf(each, all))
                    .map(Machine::id);
            Stream.concat(network.peersOf(id).stream(), partners)
                    .filter(peer -> !connected.contains(peer))
                    .forEach(connected::add);
        }
    }

    public boolean includes(Fault line) {
        Fault fault = FaultVariants.immediate(line);
        List<Object> parts = FaultForm.find(fault, FaultForm.NODE_KEYS).toList();
        if (parts.isEmpty() || fault instanceof Fault.Custom) {
            return true; // it hits all machines, or its victim depends on the run
        } else if (fault instanceof Fault.Partition partition) {
            return partition.sides().stream()
                    .anyMatch(side -> partition.sides().stream()
                            .filter(other -> !other.equals(side))
                            .flatMap(List::stream)
                            .anyMatch(other -> side.stream().anyMatch(one -> includesLink(one, other))));
        } else if (parts.size() == 2 && parts.get(0) instanceof Integer one && parts.get(1) instanceof Integer other) {
            return includesLink(one, other);
        }
        return parts.stream().anyMatch(this::includesPart);
    }

    private boolean includesPart(Object part) {
        if (part instanceof List<?> list) {
            return list.stream().anyMatch(this::includesPart);
        }
        return part instanceof Fault.Direction link
                ? includesLink(link.from(), link.to())
                : connected.contains((Integer) part);
    }

    private boolean includesLink(int one, int other) {
        return connected.contains(one) && (one == other || network.peersOf(one).contains(other));
    }
}
