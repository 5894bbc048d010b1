package dev.ariadne.sim.schedule;

import dev.ariadne.sim.world.World;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The {@linkplain Strategy strategies} of one run. The first strategy that wants a switch at a pass decides. */
public final class Strategies {
    /** A strategy that aims at rare moments precedes one that can hold a thread anywhere. */
    private static final List<Class<?>> ORDER = List.of(
            LagGenerator.class,
            FileHoldGenerator.class,
            Priorities.class,
            LateThreads.class,
            DenseSchedule.class,
            HoldGenerator.class);

    private final World world;
    private final Schedule schedule;
    private final FileHoldGenerator fileHolds;
    private Strategy[] all = {};
    private @Nullable AccessSwitches accesses;

    /** Null unless waits can end spuriously. */
    private @Nullable HoldGenerator wakeUps;

    private boolean permitsWakeUps = true;

    Strategies(World world, Schedule schedule) {
        this.world = world;
        this.schedule = schedule;
        fileHolds = new FileHoldGenerator(world, schedule);
        // Every third seed, starting with seed 1, is a baseline that uses only preemptions.
        if (Math.floorMod(world.seed(), 3) != 1) {
            wakeUps = new HoldGenerator(world, schedule);
            add(wakeUps);
            add(fileHolds);
        }
    }

    private void add(Strategy strategy) {
        all = Stream.concat(
                        Arrays.stream(all).filter(other -> other.getClass() != strategy.getClass()),
                        Stream.of(strategy))
                .sorted(Comparator.comparingInt(each -> ORDER.indexOf(each.getClass())))
                .toArray(Strategy[]::new);
    }

    /** Generates neither random holds nor spurious wake-ups, regardless of the seed and the test's settings. */
    public void onlyPreempt() {
        all = Arrays.stream(all)
                .filter(each -> !(each instanceof HoldGenerator || each instanceof FileHoldGenerator))
                .toArray(Strategy[]::new);
        wakeUps = null;
    }

    void useDense(DenseSchedule dense) {
        onlyPreempt();
        add(dense);
    }

    /** Replaces the random holds with {@link Priorities}. */
    public void usePriorities() {
        onlyPreempt();
        add(new Priorities(world, schedule));
    }

    /** Replaces the random holds with {@link LateThreads}. */
    public void useLateThreads() {
        onlyPreempt();
        add(new LateThreads(world, schedule));
    }

    /** Also generates holds that last until the sleeping threads have woken up; see {@link LagGenerator}. */
    public void lagBehindSleepers() {
        add(new LagGenerator(world, schedule));
    }

    /** Generates no spurious wake-ups. The wake-ups that a plan lists still happen. */
    public void omitWakeUps() {
        permitsWakeUps = false;
    }

    /** Lets the holds before file changes last longer than the other holds. */
    public void longestFileHold(Duration time) {
        fileHolds.longestNanos = time.toNanos();
    }

    /**
     * Also switches threads at access sites: at plain fields, at array elements and inside the JDK's objects. This method must be called before the
     * first machine is added.
     */
    public void searchDataRaces() {
        accesses = new AccessSwitches(world);
    }

    public boolean searchesDataRaces() {
        return accesses != null;
    }

    boolean permitsWakeUps() {
        return permitsWakeUps && schedule.longestHoldNanos() > 0;
    }

    void limitHolds(long nanos) {
        if (wakeUps != null) {
            wakeUps.longest(nanos);
        }
    }

    void restart() {
        Arrays.stream(all).forEach(Strategy::restart);
        if (accesses != null) {
            accesses.restart();
        }
    }

    /** Returns the duration of a hold at a switch point whose pass has just been counted, or {@link Schedule#NO_HOLD}. */
    public long atPoint(Pass pass) {
        long nanos = Schedule.NO_HOLD;
        for (int i = 0; i < all.length && nanos == Schedule.NO_HOLD; i++) {
            nanos = all[i].atPoint(pass);
        }
        return nanos;
    }

    /** Returns whether {@link #atAccess} must decide about the pass of an access site that has just been counted. This method allocates nothing. */
    public boolean choosesAt(Site access, boolean isContested) {
        return accesses != null
                && accesses.isChoice(access, isContested)
                && schedule.currentScheduling() == Scheduling.RANDOM;
    }

    /** Like {@link #atPoint}, but can also return 0 for a preemption. */
    public long atAccess(Pass pass) {
        long nanos = Schedule.NO_HOLD;
        for (int i = 0; i < all.length && nanos == Schedule.NO_HOLD; i++) {
            nanos = all[i].atAccess(pass);
        }
        return nanos == Schedule.NO_HOLD && accesses != null && pass.isContested() && accesses.preempts() ? 0 : nanos;
    }

    /** Like {@link #atPoint}, for the start of a thread, a bind or a connect. */
    public long atStep(Pass pass) {
        long nanos = Schedule.NO_HOLD;
        for (int i = 0; i < all.length && nanos == Schedule.NO_HOLD; i++) {
            nanos = all[i].atStep(pass);
        }
        return nanos;
    }

    boolean wakesUpAt(Site site) {
        return permitsWakeUps && wakeUps != null && schedule.generatesHolds() && wakeUps.wakesUpAt(site);
    }

    boolean hasWeakOutcomeAt(Site site) {
        return accesses != null && schedule.disturbs() && accesses.hasWeakOutcome(site);
    }
}
