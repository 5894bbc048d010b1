package dev.ariadne.sim.nemesis;

import java.util.List;
import java.util.stream.Stream;

/**
 * The processes that take part in a {@link FaultWindow}, by id.
 *
 * @param servers the running processes that are not clients
 * @param victims the servers and clients at which faults are aimed
 * @param pausableClients the clients that a pause can hit although they are not victims
 * @param exposed the processes that a {@link Fault.PowerLoss} would hit and restart, including any that the test keeps down
 * @param programs the victims that are event-driven programs, and not machines
 */
record FaultScope(
        List<Integer> servers,
        List<Integer> clients,
        List<Integer> victims,
        List<Integer> pausableClients,
        List<Integer> exposed,
        List<Integer> programs) {
    /** Returns this scope with only one victim. */
    FaultScope aimedAt(int node) {
        return new FaultScope(
                servers,
                clients,
                List.of(node),
                List.of(),
                exposed,
                programs.contains(node) ? List.of(node) : List.of());
    }

    /** Returns the servers and the clients. */
    List<Integer> all() {
        return Stream.concat(servers.stream(), clients.stream()).toList();
    }

    /** Returns whether every fault that may hit one machine may also hit the other. */
    boolean areInterchangeable(int one, int other) {
        return servers.contains(one) == servers.contains(other)
                && clients.contains(one) == clients.contains(other)
                && victims.contains(one) == victims.contains(other);
    }

    boolean areInterchangeableClients(int one, int other) {
        return clients.contains(one) && areInterchangeable(one, other);
    }

    boolean coversAll(List<Integer> nodes) {
        return nodes.containsAll(exposed);
    }
}
