package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.process.SimProcess;
import dev.ariadne.sim.process.Supervisor;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Restarts an event-driven client in some runs, usually with an empty disk. Operators keep the disks of servers, but start a client in any
 * directory, so a client that numbers its requests by its incarnation reuses those numbers.
 *
 * <p>The restarts of a run hit one client in a row. A short incarnation has used few numbers, so its successor soon reuses them, while their
 * responses can still be in flight.
 */
final class ClientRestarts {
    /** A higher share leaves fewer runs in which every client keeps what it has learned, which bugs of stale configurations need. */
    private static final double SHARE_OF_RUNS = 1.0 / 3;

    private static final double EMPTY_DISK_CHANCE = 0.75;
    private static final int RESTARTS_MAX = 4;

    /** An outage or an incarnation lasts between the longest outage and this power of a half of it. */
    private static final int DURATION_OCTAVES = 12;

    private final World world;
    private final Supervisor supervisor;
    private final Faults faults;
    private final BooleanSupplier mayGenerate;
    private final Consumer<TimedFault> inject;
    private final Draws draws;

    ClientRestarts(
            World world,
            Supervisor supervisor,
            Faults faults,
            BooleanSupplier mayGenerate,
            Consumer<TimedFault> inject) {
        this.world = world;
        this.supervisor = supervisor;
        this.faults = faults;
        this.mayGenerate = mayGenerate;
        this.inject = inject;
        draws = world.draws("faults.client-restarts", world.now());
    }

    void start(List<Integer> clients, long endNanos) {
        if (!clients.isEmpty() && endNanos > world.now() && draws.chance(SHARE_OF_RUNS)) {
            int client = clients.get(draws.nextInt(clients.size()));
            restartAt(draws.nextLong(world.now(), endNanos), client, 1 + draws.nextInt(RESTARTS_MAX));
        }
    }

    private void restartAt(long time, int client, int restarts) {
        world.schedule(time, () -> {
            if (!mayGenerate.getAsBoolean() || supervisor.process(client).state() == SimProcess.State.DOWN) {
                return;
            }
            long down = duration();
            Fault fault = draws.chance(EMPTY_DISK_CHANCE)
                    ? new Fault.Wipe(client, down)
                    : new Fault.Crash(client, draws.nextBoolean() ? Crash.PROCESS_KILL : Crash.POWER_FAILURE, down);
            inject.accept(new TimedFault(time + 1, fault));
            if (restarts > 1) {
                restartAt(time + 1 + down + duration(), client, restarts - 1);
            }
        });
    }

    private long duration() {
        return 1 + draws.nextLong(1 + (faults.outageMaxNanos() >> draws.nextInt(DURATION_OCTAVES + 1)));
    }
}
