package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state of the detector that the threads of one run share, and the limits on its cost. Only the thread that has the turn uses it. */
public final class Detector {
    /** A busy loop must not use up the accesses of the whole run. A dense run passes a site of its operation about 500 times. */
    private static final int PASSES_MAX = 5_000;

    /** The detector stops at this limit, so that it adds a bounded time to a long run. */
    private static final int ACCESSES_MAX = 5_000_000;

    /** After a race, the earlier site records this many stacks, so that a repetition of the race has both exact stacks. */
    private static final int STACKS_AFTER_RACE = 50;

    private final Consumer<Race> listener;
    private @Nullable SiteState[] sites = new SiteState[0];
    private int accesses;

    final Clocks clocks = new Clocks(() -> {});

    public Detector(Consumer<Race> listener) {
        this.listener = listener;
    }

    public void close() {
        clocks.close();
        sites = new SiteState[0];
    }

    public boolean isExhausted() {
        return accesses >= ACCESSES_MAX || clocks.isExhausted();
    }

    boolean admitsEvent() {
        return accesses < ACCESSES_MAX && clocks.admitsEvent();
    }

    boolean admitsAccess(SiteState site) {
        boolean isAdmitted = site.passes++ < PASSES_MAX;
        accesses += isAdmitted ? 1 : 0;
        return isAdmitted;
    }

    /** Orders everything that has happened so far before everything that follows. */
    public void barrier() {
        clocks.barrier();
    }

    SiteState site(int index) {
        if (index >= sites.length) {
            sites = Arrays.copyOf(sites, 2 * index + 1);
        }
        SiteState site = sites[index];
        if (site == null) {
            site = new SiteState(CheckedSite.at(index));
            sites[index] = site;
        }
        return site;
    }

    /** Reports the first race between two sites, and a later one only if it adds a possible corruption or the stack of the earlier access. */
    void report(Shadow.Access earlier, ThreadAccesses thread, SiteState site, boolean mayCorrupt) {
        SiteState other = earlier.site();
        boolean isExact = earlier.stack() != null;
        int rank = (mayCorrupt ? 2 : 0) + (isExact ? 1 : 0);
        if (rank > site.reported.getOrDefault(other, -1)) {
            site.reported.put(other, rank);
            other.wantedStacks = isExact ? other.wantedStacks : STACKS_AFTER_RACE;
            Throwable stack = Objects.requireNonNull(isExact ? earlier.stack() : other.latestStack);
            listener.accept(new Race(
                    site.unsafeType,
                    Race.Side.of(other, earlier.thread(), stack),
                    Race.Side.of(site, thread, new Throwable()),
                    isExact,
                    mayCorrupt));
        }
    }
}
