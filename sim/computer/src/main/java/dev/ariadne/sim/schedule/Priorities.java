package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives each thread a random priority, and holds a thread while one with a higher priority can run. At a few passes, the running thread drops to the
 * lowest priority, as in PCT (Burckhardt et al., ASPLOS 2010). Threads with equal priorities preempt each other.
 */
final class Priorities implements Strategy {
    private static final int LEVELS = 3;

    /** A thread that has been held for this long gets the highest priority, because the others may be spinning. A test can sleep for a millisecond. */
    private static final long STARVATION_NANOS = 800_000;

    private final YieldingHolds holds;
    private final World world;
    private final Draws draws;
    private final Map<Long, Integer> levels = new TreeMap<>();

    /** The nth contested pass changes a priority with a chance of this number divided by n, because the length of the run is unknown. */
    private final double changes;

    private long passes;
    private int lowest;
    private int highest = LEVELS;

    Priorities(World world, Schedule schedule) {
        this.world = world;
        holds = new YieldingHolds(schedule);
        draws = world.draws("schedule.priorities");
        changes = 0.25 * (1 << draws.nextInt(4));
    }

    private int levelOf(int machine, int thread) {
        return levels.computeIfAbsent(
                Pass.key(machine, thread),
                any -> world.draws("schedule.priority", machine, thread, 0).nextInt(LEVELS));
    }

    @Override
    public long atPoint(Pass pass) {
        if (!pass.isContested() || !holds.arePossible()) {
            return Schedule.NO_HOLD;
        }
        int machine = pass.site().machine;
        int thread = pass.thread();
        if (draws.chance(Math.min(0.1, changes / ++passes))) {
            levels.put(Pass.key(machine, thread), --lowest);
        }
        if (!mustYield(pass, machine, thread)) {
            return Schedule.NO_HOLD;
        }
        long since = world.now();
        return holds.holdWhile(pass, () -> {
            if (world.now() - since >= STARVATION_NANOS) {
                levels.put(Pass.key(machine, thread), highest++);
            }
            return mustYield(pass, machine, thread);
        });
    }

    private boolean mustYield(Pass pass, int machine, int thread) {
        int level = levelOf(machine, thread);
        return pass.isAnyRunnable(other -> levelOf(machine, other) > level);
    }

    @Override
    public long atAccess(Pass pass) {
        return atPoint(pass);
    }

    @Override
    public void restart() {
        passes = 0;
        holds.restart();
    }
}
