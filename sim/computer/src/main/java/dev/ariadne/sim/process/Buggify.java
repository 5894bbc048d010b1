package dev.ariadne.sim.process;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ariadne.sim.world.Draws;
import dev.ariadne.sim.world.World;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a named point in the code under test takes a rare but legal path, such as sending less data or giving up early. Each
 * run enables a random subset of the points in each process, and an enabled (live) point fires at random calls. A run therefore exercises
 * a few rare paths often.
 */
@Internal
public final class Buggify {
    private static final double LIVE = 0.25;
    private static final double FIRING = 0.25;

    private final long seed;

    /** The source of random streams that follow reseeds; null if the streams depend only on the seed. */
    private @Nullable World world;

    private final double live;
    private final double firing;
    private long stoppedAt = Long.MAX_VALUE;

    private final NameCounts fired = new NameCounts();
    private final Map<Site, Boolean> liveIn = new LinkedHashMap<>();
    private final Map<Caller, Draws> draws = new LinkedHashMap<>();

    /** Enables each point with probability 1/4, and fires an enabled point with probability 1/4. */
    public Buggify(long seed) {
        this(seed, LIVE, FIRING);
    }

    /** Like {@link #Buggify(long)} with the world's seed. A reseed changes when points fire, but not which points are enabled. */
    public Buggify(World world) {
        this(world.seed());
        this.world = world;
    }

    /**
     * @param live the probability that a point is enabled in a process
     * @param firing the probability that an enabled point fires at a call
     */
    public Buggify(long seed, double live, double firing) {
        checkArgument(live >= 0 && live <= 1, "live must be from 0 to 1, but is %s", live);
        checkArgument(firing >= 0 && firing <= 1, "firing must be from 0 to 1, but is %s", firing);
        this.seed = seed;
        this.live = live;
        this.firing = firing;
    }

    /** Returns an instance that records the points but never fires. */
    public static Buggify off() {
        return new Buggify(0, 0, 0);
    }

    /**
     * Returns whether a point fires.
     *
     * @param worker the caller within the process; concurrent workers have separate random streams
     * @param begun the simulated time in nanoseconds at which the worker's job began, even if its code runs later
     */
    public boolean fires(String point, int process, int incarnation, String worker, long begun) {
        boolean fires = begun < stoppedAt
                && isLive(point, process)
                && drawsOf(new Caller(point, process, incarnation, worker)).chance(firing);
        fired.count(point, fires);
        return fires;
    }

    /** Disables all points in jobs that begin at or after the given time, so that the system can settle at the end of a run. */
    public void stop(long at) {
        stoppedAt = Math.min(stoppedAt, at);
    }

    /** Enables the points again after {@link #stop}. */
    public void resume() {
        stoppedAt = Long.MAX_VALUE;
    }

    /** Returns how often each point fired. The count is zero for a point that was called but never fired. */
    public SortedMap<String, Long> fired() {
        return fired.byName();
    }

    private boolean isLive(String point, int process) {
        return live > 0
                && liveIn.computeIfAbsent(
                        new Site(point, process),
                        site -> Draws.of(seed, "buggify.live." + point, process).chance(live));
    }

    private Draws drawsOf(Caller caller) {
        return draws.computeIfAbsent(caller, a -> {
            String label = "buggify.fires." + a.point() + "." + a.worker();
            return world == null
                    ? Draws.of(seed, label, a.process(), a.incarnation())
                    : world.draws(label, a.process(), a.incarnation());
        });
    }

    private record Site(String point, int process) {}

    private record Caller(String point, int process, int incarnation, String worker) {}
}
