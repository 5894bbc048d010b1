package dev.ariadne.sim.race;

import dev.ariadne.sim.hook.RaceHooks;
import org.jspecify.annotations.Nullable;

/** Passes the events of one thread to the detector and to the model of stale reads. A run can have either of them, or both. */
public final class ThreadEvents implements RaceHooks.Listener {
    private final @Nullable ThreadAccesses accesses;

    /** Null unless the run permits stale reads. */
    public final @Nullable ThreadMemory memory;

    /** The simulated thread. */
    public record Identity(Object process, String name, boolean runsTestCode, ThreadMemory.Owner owner) {}

    /**
     * Supplies the listener of each new thread, or null if the run needs none. A lambda of this type would load the hooks before the agent is
     * installed.
     */
    public interface Source {
        @Nullable
        ThreadEvents eventsOf(Identity thread);
    }

    public ThreadEvents(Identity thread, @Nullable Detector detector, @Nullable Memory model) {
        accesses = detector == null ? null : new ThreadAccesses(detector, thread);
        memory = model == null ? null : new ThreadMemory(model, thread);
    }

    @Override
    public void on(RaceHooks.Event event, @Nullable Object target, int key, int site) {
        if (accesses != null) {
            accesses.on(event, target, key, site);
        }
        if (memory != null) {
            memory.synchronizes(event, target, key);
        }
    }

    /** Orders this thread after the past of another thread, or of all threads if the other one is unknown. */
    public void follow(@Nullable ThreadEvents other) {
        if (accesses != null) {
            accesses.clock.follow(other == null || other.accesses == null ? null : other.accesses.clock);
        }
        if (memory != null) {
            memory.follow(other == null ? null : other.memory);
        }
    }
}
