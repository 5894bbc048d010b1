package dev.ariadne.sim.postgres.common;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.MachineFault;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * The fault of {@code Postgres.lostCommitResponse}.
 *
 * <p>Faults mostly begin while a service is idle or has just received a request, so the next commit is nearly always the first one of a request. A
 * fault therefore hits commits at random intervals. The intervals double, so that a long fault reaches several kinds of transactions without
 * stopping the service.
 */
public final class LostCommitResponse implements MachineFault {
    /** A fault that has begun and not ended. */
    private static final class Active {
        final Runnable onEffect;
        final Draws draws;
        long intervalMax = 1;
        long commitsUntilLoss;

        Active(Runnable onEffect, Draws draws) {
            this.onEffect = onEffect;
            this.draws = draws;
            chooseNextLoss();
        }

        void chooseNextLoss() {
            intervalMax *= 2;
            commitsUntilLoss = 1 + draws.nextLong(intervalMax);
        }
    }

    private final World world;
    private final Machine machine;
    private final List<Active> active = new ArrayList<>();

    public LostCommitResponse(World world, Machine machine) {
        this.world = world;
        this.machine = machine;
    }

    /** The name includes the machine, so that a test can have this fault on two databases. */
    @Override
    public String name() {
        return "lost-commit-response." + machine.name();
    }

    @Override
    public Machine machine() {
        return machine;
    }

    @Override
    public void begin(Runnable onEffect) {
        // The choices depend only on the time, so they stay the same when shrinking removes other faults.
        active.add(new Active(onEffect, world.draws("postgres.lost-commit-response", machine.id(), world.now())));
    }

    @Override
    public void end(Runnable onEffect) {
        active.removeIf(fault -> fault.onEffect.equals(onEffect));
    }

    /** Returns whether the response to the commit that has just succeeded must be lost. */
    boolean strikes() {
        boolean isLost = false;
        for (Active fault : active) {
            if (--fault.commitsUntilLoss == 0) {
                fault.chooseNextLoss();
                fault.onEffect.run();
                isLost = true;
            }
        }
        return isLost;
    }
}
