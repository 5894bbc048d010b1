package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;

/**
 * A fault that replaces the responses to some of a server's commits.
 *
 * <p>Faults mostly begin while a service is idle or has just received a request, so the next commit is nearly always the first one of a request. A
 * fault therefore hits commits at random intervals. The intervals double, so that a long fault reaches several kinds of transactions without
 * stopping the service.
 */
@Internal
public final class IntermittentFault implements MachineFault {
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

    private final String product;
    private final String kind;
    private final World world;
    private final Machine machine;
    private final List<Active> active = new ArrayList<>();

    /** The product and the kind determine the random choices, so saved plans depend on them. */
    public IntermittentFault(String product, String kind, World world, Machine machine) {
        this.product = product;
        this.kind = kind;
        this.world = world;
        this.machine = machine;
    }

    /** The name includes the machine, so that a test can have this fault on two servers. */
    @Override
    public String name() {
        return kind + "." + machine.name();
    }

    @Override
    public Machine machine() {
        return machine;
    }

    @Override
    public void begin(Runnable onEffect) {
        // The choices depend only on the time, so they stay the same when shrinking removes other faults.
        active.add(new Active(onEffect, world.draws(product + "." + kind, machine.id(), world.now())));
    }

    @Override
    public void end(Runnable onEffect) {
        active.removeIf(fault -> fault.onEffect.equals(onEffect));
    }

    /** Returns whether the response to the commit that has just succeeded must be lost. */
    public boolean strikes() {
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
