package dev.ariadne.sim.postgres;

import dev.ariadne.sim.machine.Machine;
import dev.ariadne.sim.nemesis.MachineFault;
import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * The fault of {@link Postgres#lostCommitResponse}. Each instance of the fault affects at most one commit.
 *
 * <p>A fault lets a random number of commits pass first. Faults mostly begin while a service is idle or has just received a request, so the next
 * commit is nearly always the first one of a request.
 */
final class LostCommitResponse implements MachineFault {
    /** A fault skips fewer than 2^n commits, where n is a random number below this constant. */
    private static final int SKIP_OCTAVES = 4;

    /** @param commit the number of the commit whose response is to be lost */
    private record Armed(Runnable onEffect, long commit) {}

    private final World world;
    private final Machine machine;

    /** The faults that have begun, and have neither ended nor affected a commit. */
    private final List<Armed> armed = new ArrayList<>();

    private long commits;

    LostCommitResponse(World world, Machine machine) {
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
        // The choice depends only on the time, so it stays the same when shrinking removes other faults.
        Draws draws = world.draws("postgres.lost-commit-response", machine.id(), world.now());
        armed.add(new Armed(onEffect, commits + 1 + draws.nextInt(1 << draws.nextInt(SKIP_OCTAVES))));
    }

    @Override
    public void end(Runnable onEffect) {
        armed.removeIf(fault -> fault.onEffect.equals(onEffect));
    }

    /** Returns whether the response to the commit that has just succeeded must be lost. */
    boolean strikes() {
        commits++;
        for (int i = 0; i < armed.size(); i++) {
            if (armed.get(i).commit <= commits) {
                armed.remove(i).onEffect.run();
                return true;
            }
        }
        return false;
    }
}
