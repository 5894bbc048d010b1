package dev.ariadne.sim.linux.server;

import dev.ariadne.sim.harness.ServerHarness;
import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.linux.Linux;
import dev.ariadne.sim.option.SimOption;
import java.util.Optional;

/**
 * Decides whether PostgreSQL and Redis must run in lockstep with the simulation, outside their machines. That is the fallback for computers that
 * cannot run a Linux program on a machine, such as those with Arm processors or a container's default restrictions.
 */
public final class Fallback {
    private static final class Probe {
        static final Optional<String> OBSTACLE = Linux.whyUnavailable("/bin/sh");
    }

    private Fallback() {}

    public static boolean isUsed() {
        return reason().isPresent();
    }

    private static Optional<String> reason() {
        return SimOption.SERVERS_FALLBACK
                        .value()
                        .filter(value -> !value.equals("false"))
                        .isPresent()
                ? Optional.of("-D" + SimOption.SERVERS_FALLBACK.property + " requests that.")
                : Probe.OBSTACLE;
    }

    /** Lists the fallback as not checked, because faults and seeds then have other effects. */
    public static void notChecked(Sim sim, String server) {
        ServerHarness.of(sim)
                .notChecked(server
                        + " runs in the fallback mode, in which disk faults have no effect and seeds give other runs. "
                        + reason().orElseThrow());
    }

    /** Ends the run if the fallback is used, because it lacks a feature. */
    public static void reject(Sim sim, String feature) {
        reason().ifPresent(why -> {
            throw ServerHarness.of(sim).fail(feature + " is not available in the fallback mode. " + why);
        });
    }
}
