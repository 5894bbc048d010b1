package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Generates the holds and stalls of a dense run, in which the workloads run in rounds without pauses.
 *
 * <p>Every site gets about the same number of them, because a race is as likely at a rare site as at a hot one. The chance at a site is therefore
 * inversely proportional to its passes for each operation so far. The chance depends only on this run, so that the run replays alone.
 */
public final class DenseSchedule implements Strategy {
    /** A longer hold of a dense run is a stall. */
    public static final long LONGEST_HOLD_NANOS = 16_000_000;

    /** This equals the usual outage. Longer stalls would reach more timers, but systems that poll would make them expensive. */
    private static final long LONGEST_STALL_NANOS = 10_000_000_000L;

    private static final double STALLS_PER_OPERATION = 0.5;

    /** A site must often be passed without a delay too, so that one thread can overtake another there. */
    private static final double HOLD_CHANCE_MAX = 0.5;

    private static final double STALL_CHANCE_MAX = 0.1;

    /** All sites of libraries together get this many delays for each delay in the user's code. */
    private static final double LIBRARY_SHARE = 0.5;

    private final World world;
    private final Schedule schedule;
    private final DenseStyle style;
    private final int randomRounds;
    private final Draws draws;

    /** From 1/4 to 2. Some races need two holds, and others need an undisturbed second thread. */
    private final double holdsPerOperation;

    private long longestStallNanos = LONGEST_STALL_NANOS;
    private int round;
    private boolean isInRounds;
    private long operations;

    /** The sites of each machine that the rounds have reached. Each machine gets its own delays, so that a large client does not take those of a small server. */
    private final Map<Integer, Integer> ownSites = new TreeMap<>();

    private final Map<Integer, Integer> librarySites = new TreeMap<>();

    /** @param randomRounds the number of first rounds whose switches the seed generates, even in a planned schedule */
    DenseSchedule(World world, Schedule schedule, DenseStyle style, OptionalInt randomRounds) {
        this.world = world;
        this.schedule = schedule;
        this.style = style;
        this.randomRounds = randomRounds.orElse(-1);
        draws = world.draws("schedule.dense");
        holdsPerOperation = 0.25 * (1 << draws.nextInt(4));
    }

    /** Returns the number of the latest round. The setup counts as round 0. */
    public int round() {
        return round;
    }

    public void beginRound(int operationsInRound) {
        round++;
        isInRounds = true;
        operations += operationsInRound;
    }

    public void endRounds() {
        isInRounds = false;
    }

    /** Returns whether the run is outside its rounds, where no thread may be stalled. */
    public boolean isCalm() {
        return !isInRounds;
    }

    boolean isInRandomRounds() {
        return round <= randomRounds;
    }

    /** Lowers the longest duration of a stall. */
    public void limitStalls(long nanos) {
        longestStallNanos = Math.min(longestStallNanos, nanos);
    }

    @Override
    public long atPoint(Pass pass) {
        Site site = pass.site();
        if (!pass.isDense() || !pass.hasRivals() || !schedule.generatesHolds()) {
            return Schedule.NO_HOLD;
        } else if (style == DenseStyle.STALLS && chooses(site, STALLS_PER_OPERATION, STALL_CHANCE_MAX)) {
            Stall stall =
                    new Stall(world.draws("schedule.stall", site.machine, site.key, site.passes), longestStallNanos);
            long nanos = stall.nextPart(pass.timers());
            if (nanos != Schedule.NO_HOLD) {
                pass.extendWith(() -> stall.nextPart(pass.timers()));
            }
            return nanos;
        }
        return style == DenseStyle.HOLDS && chooses(site, holdsPerOperation, HOLD_CHANCE_MAX)
                ? HoldGenerator.randomDuration(draws, Math.min(schedule.longestHoldNanos(), LONGEST_HOLD_NANOS))
                : Schedule.NO_HOLD;
    }

    @Override
    public long atAccess(Pass pass) {
        return atPoint(pass);
    }

    private boolean chooses(Site site, double perOperation, double chanceMax) {
        if (round == 0 || isCalm()) {
            return false;
        }
        Map<Integer, Integer> sites = site.isOwn ? ownSites : librarySites;
        if (site.densePasses++ == 0) {
            sites.put(site.machine, sites.getOrDefault(site.machine, 0) + 1);
        }
        double share = (site.isOwn ? 1 : LIBRARY_SHARE) / sites.getOrDefault(site.machine, 1);
        return draws.chance(Math.min(chanceMax, share * perOperation * operations / site.densePasses));
    }
}
