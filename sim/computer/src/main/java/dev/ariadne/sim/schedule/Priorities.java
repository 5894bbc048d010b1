package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.Map;
import java.util.TreeMap;

/**
 * Gives each thread a random priority, and holds a thread while one with a higher priority can run. At a few passes, the running thread drops to the
 * lowest priority, as in PCT (Burckhardt et al., ASPLOS 2010). Threads with equal priorities preempt each other, so a consumer can fall far behind
 * several interleaved producers.
 */
final class Priorities implements Strategy {
    private static final int LEVELS = 3;

    /** A thread that has been held for this long gets the highest priority, because the others may be spinning. A test can sleep for a millisecond. */
    private static final long STARVATION_NANOS = 800_000;

    /** This is the time of two turns. A hold grows from this duration until the other threads have blocked. */
    private static final long FIRST_HOLD_NANOS = 2_000;

    /** All holds together last at most this long, so that they break no sleep of a test. */
    private static final long BUDGET_NANOS = 900_000;

    /** If a test limits its holds to less than this, its limit replaces the budget. */
    private static final long USUAL_HOLD_NANOS = 200_000;

    private final Schedule schedule;
    private final World world;
    private final Draws draws;
    private final Map<Long, Integer> levels = new TreeMap<>();

    /** The nth contested pass changes a priority with a chance of this number divided by n, because the length of the run is unknown. */
    private final double changes;

    private long passes;
    private int lowest;
    private int highest = LEVELS;
    private long heldBefore;

    Priorities(World world, Schedule schedule) {
        this.world = world;
        this.schedule = schedule;
        draws = world.draws("schedule.priorities");
        changes = 0.25 * (1 << draws.nextInt(4));
    }

    private static long key(int machine, int thread) {
        return ((long) machine << Integer.SIZE) + thread;
    }

    private int levelOf(int machine, int thread) {
        return levels.computeIfAbsent(
                key(machine, thread),
                any -> world.draws("schedule.priority", machine, thread, 0).nextInt(LEVELS));
    }

    @Override
    public long atPoint(Pass pass) {
        if (!pass.isContested() || !schedule.generatesHolds() || nanosLeft() < FIRST_HOLD_NANOS) {
            return Schedule.NO_HOLD;
        }
        int machine = pass.site().machine;
        int thread = pass.thread();
        if (draws.chance(Math.min(0.1, changes / ++passes))) {
            levels.put(key(machine, thread), --lowest);
        }
        if (!mustYield(pass, machine, thread)) {
            return Schedule.NO_HOLD;
        }
        long since = world.now();
        pass.extendWith(() -> {
            long held = world.now() - since;
            if (held >= STARVATION_NANOS) {
                levels.put(key(machine, thread), highest++);
            }
            return mustYield(pass, machine, thread) && nanosLeft() >= FIRST_HOLD_NANOS
                    ? Math.min(nanosLeft(), Math.max(FIRST_HOLD_NANOS, held / 4))
                    : Schedule.NO_HOLD;
        });
        return FIRST_HOLD_NANOS;
    }

    private long nanosLeft() {
        long longest = schedule.longestHoldNanos();
        return (longest < USUAL_HOLD_NANOS ? longest : BUDGET_NANOS)
                - (schedule.heldTime().nanos() - heldBefore);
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
        heldBefore = schedule.heldTime().nanos();
    }
}
