package dev.ariadne.sim.nemesis;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * The faults that a test permits in one fault window. Times are nanoseconds, and machines are process IDs.
 *
 * @param kinds the names of the requested {@linkplain FaultKind kinds} and custom faults
 * @param customKinds those of the names that belong to custom faults, which may equal the name of a kind that the test has not requested
 * @param customMachines the only machine that a custom fault can hit, for the custom faults that have one
 * @param victims the servers and clients at which faults are aimed
 * @param pausableClients the clients that a pause can hit although they are not victims
 * @param allowsTotalPowerLoss whether a {@link Fault.PowerLoss} would hit only victims
 * @param isStartup whether the window covers the first start of the servers, and not the work of the clients
 */
@Internal
public record FaultSpace(
        List<String> kinds,
        List<String> customKinds,
        SortedMap<String, Integer> customMachines,
        List<Integer> servers,
        List<Integer> clients,
        List<Integer> victims,
        List<Integer> pausableClients,
        boolean allowsTotalPowerLoss,
        boolean isStartup,
        Timing timing) {
    /**
     * The time limits of a window.
     *
     * @param window the time in which faults may begin
     * @param outage the longest outage that a random seed generates
     * @param outageLimit the longest outage that the sweep may choose
     * @param gap the time that the system gets to recover between two faults of the sweep
     * @param mayOverrun whether the window stays open until its outages have ended
     */
    public record Timing(long window, long outage, long outageLimit, long gap, boolean mayOverrun) {
        /** Returns whether the test has limited neither the window nor its outages. */
        public boolean isUnlimited() {
            return outageLimit > outage;
        }
    }

    /** Returns the space of a scenario that aims its faults at all its servers. */
    public static FaultSpace ofServers(
            List<FaultKind> kinds, List<Integer> servers, int client, long window, long outage) {
        return ofServers(
                kinds, servers, client, new Timing(window, outage, outage, Math.min(window / 10, outage / 8), true));
    }

    public static FaultSpace ofServers(List<FaultKind> kinds, List<Integer> servers, int client, Timing timing) {
        return new FaultSpace(
                kinds.stream().map(FaultKind::name).toList(),
                List.of(),
                new TreeMap<>(),
                servers,
                List.of(client),
                servers,
                List.of(),
                true,
                false,
                timing);
    }

    public boolean has(FaultKind kind) {
        return kinds.contains(kind.name()) && !customKinds.contains(kind.name());
    }

    public boolean canCrash(int machine) {
        return victims.contains(machine) && servers.contains(machine);
    }

    public boolean takesPart(int machine) {
        return servers.contains(machine) || clients.contains(machine);
    }
}
