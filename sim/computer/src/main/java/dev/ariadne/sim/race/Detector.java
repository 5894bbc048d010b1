package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.hook.RaceHooks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The state that the threads of one run share, and the limits on its cost. Only the thread that has the turn uses it. */
public final class Detector {
    /** A busy loop must not use up the accesses of the whole run. A dense run passes a site of its operation about 500 times. */
    private static final int PASSES_MAX = 5_000;

    /** The detector stops at either limit, so that it adds a bounded time to a long run. */
    private static final int ACCESSES_MAX = 5_000_000;

    private static final int EVENTS_MAX = 50_000_000;

    /** Either limit causes a barrier. Higher values need more memory, and find races between more distant accesses. */
    private static final int SHADOWS_MAX = 200_000;

    private static final int SLOTS_MAX = 128;

    /** After a race, the earlier site records this many stacks, so that a repetition of the race has both exact stacks. */
    private static final int STACKS_AFTER_RACE = 50;

    private final Consumer<Race> listener;
    private final List<ThreadClock> slots = new ArrayList<>();
    private @Nullable SiteState[] sites = new SiteState[0];
    private int accesses;
    private int events;
    private Shadow network = new Shadow(this);

    ShadowTable shadows = new ShadowTable();

    final WriteHistories histories = new WriteHistories();
    final List<ThreadMemory.EndlessLoop> endlessLoops = new ArrayList<>();

    int barriers;

    /** The sum of the published times of all threads. A clock with this sum has nothing to acquire. */
    int ticks;

    public Detector(Consumer<Race> listener) {
        this.listener = listener;
        // A hook can run inside a class loader, where it must not load the detector's classes.
        var unused = shadows.variableOf(shadows.of(this), 0);
        new ThreadClock(this, this, "", /* runsTestCode= */ false).on(RaceHooks.Event.ACQUIRE, null, 0, 0);
        RaceHooks.countDetectors(1);
    }

    public void close() {
        RaceHooks.countDetectors(-1);
        barrier();
        events = EVENTS_MAX;
        sites = new SiteState[0];
    }

    public List<ThreadMemory.EndlessLoop> endlessLoops() {
        return List.copyOf(endlessLoops);
    }

    public boolean isExhausted() {
        return accesses >= ACCESSES_MAX || events >= EVENTS_MAX;
    }

    boolean admitsEvent() {
        if (isExhausted()) {
            return false;
        } else if (shadows.created >= SHADOWS_MAX || slots.size() >= SLOTS_MAX) {
            barrier();
        }
        events++;
        return true;
    }

    boolean admitsAccess(SiteState site) {
        boolean isAdmitted = site.passes++ < PASSES_MAX;
        accesses += isAdmitted ? 1 : 0;
        return isAdmitted;
    }

    public void barrier() {
        if (shadows.created > 0 || !slots.isEmpty()) {
            histories.clear();
            shadows = new ShadowTable();
            network = new Shadow(this);
            slots.clear();
            ticks = 0;
            barriers++;
        }
    }

    void send(int connection, VectorClock clock) {
        network.ofAllFields = network.ofAllFields.join(clock);
        if (connection != RaceHooks.ANY) {
            Shadow.Variable sent = shadows.variableOf(network, connection);
            sent.released = sent.released.join(clock);
        }
    }

    /** An unknown sender may have learned anything that has been sent. */
    VectorClock sentOn(int connection) {
        Shadow.Variable sent = network.find(connection);
        return sent == null ? network.ofAllFields : sent.released;
    }

    int newSlot(ThreadClock thread) {
        slots.add(thread);
        return slots.size() - 1;
    }

    VectorClock publishAll() {
        VectorClock all = VectorClock.ZERO;
        for (int slot = 0; slot < slots.size(); slot++) {
            all = all.join(slots.get(slot).publish());
        }
        return all;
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
    void report(Shadow.Access earlier, ThreadClock thread, SiteState site, boolean mayCorrupt) {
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
