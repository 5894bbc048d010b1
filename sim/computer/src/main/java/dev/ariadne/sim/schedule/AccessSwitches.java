package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a search for data races preempts a thread at an access site, such as a plain field or a step inside a {@code HashMap}, and when a
 * read is stale.
 *
 * <p>A stress test passes such sites millions of times, and a thread switch costs as much as a thousand passes. The chance of a preemption
 * therefore falls with the passes of the site, so that a site gets a number of preemptions that is logarithmic in its passes. Only the passes count
 * at which another thread is ready, and each test of a run counts from zero.
 *
 * <p>A large service has thousands of sites in its libraries, so those sites share one such count.
 */
final class AccessSwitches {
    /** The chance at a site has halved after this many passes. A higher value finds rarer races, and makes every run slower. */
    private static final int HALVING_PASSES = 16;

    private static final int LIBRARY_HALVING_PASSES = 64;

    /** The mean distance between two choices is at most this number of passes, so that a long test is also disturbed near its end. */
    private static final int DISTANCE_MAX = 4_096;

    /** While no other thread is ready, only a hold can reorder accesses. Only this many first passes of a site are choices then. */
    private static final int UNCONTESTED_PASSES = 64;

    private final Draws draws;

    /** One in this many choices is a preemption. Some races need the other thread to get far without being preempted itself. */
    private final int rarity;

    /** Null in half of the runs, so that those find the races that need no stale read. */
    private final @Nullable Draws staleReads;

    private int round = 1;
    private long libraryPasses;
    private long quietLibraryPasses;

    AccessSwitches(World world) {
        draws = world.draws("schedule.accesses");
        rarity = 2 << Math.floorMod(world.seed() / 2, 3);
        Draws memory = world.draws("schedule.stale-reads");
        staleReads = memory.chance(0.5) ? memory : null;
    }

    /** Raises the chances to their initial values, because the program is about to run new code. */
    void restart() {
        round++;
        libraryPasses = 0;
        quietLibraryPasses = 0;
    }

    /** Returns whether the seed chooses a hold or a preemption at this pass. Most passes only count down, which needs no random number. */
    boolean isChoice(Site site, boolean isContested) {
        if (!site.isOwn) {
            return isContested && quietLibraryPasses-- <= 0 && beginQuietLibraryPasses();
        } else if (!isContested) {
            return site.passes <= UNCONTESTED_PASSES;
        } else if (site.round != round) {
            site.round = round;
            site.contestedPasses = 0;
        } else if (site.quietPasses-- > 0) {
            return false;
        }
        site.quietPasses = draws.nextLong(1 + 2 * Math.min(DISTANCE_MAX, site.contestedPasses / HALVING_PASSES));
        site.contestedPasses += 1 + site.quietPasses;
        return true;
    }

    private boolean beginQuietLibraryPasses() {
        quietLibraryPasses = draws.nextLong(1 + 2 * Math.min(DISTANCE_MAX, libraryPasses / LIBRARY_HALVING_PASSES));
        libraryPasses += 1 + quietLibraryPasses;
        return true;
    }

    /** Returns whether a read is stale, or a weak compare-and-set fails. The chance falls with the number of such choices at the site. */
    boolean hasWeakOutcome(Site site) {
        return staleReads != null && staleReads.nextInt(2 + site.staleChoices++ / HALVING_PASSES) == 0;
    }

    boolean preempts() {
        return draws.nextInt(rarity) == 0;
    }
}
