package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.race.ThreadMemory;
import org.jspecify.annotations.Nullable;

/** Makes the choices of the memory model for one thread. */
record MemoryOwner(SimThread thread) implements ThreadMemory.Owner {
    @Override
    public long now() {
        return thread.threads.host.worldNow();
    }

    @Override
    public boolean isAlone() {
        return !thread.threads.areSeveral();
    }

    @Override
    public boolean choosesToFail(CodeSite code) {
        return thread.passes.choosesToFail(code);
    }

    @Override
    public @Nullable Runnable holdAtLatestSite() {
        return thread.threads.accesses == null ? null : thread.threads.accesses.holdAtLatestSite(thread);
    }

    @Override
    public boolean choosesToMiss(StaleRead read) {
        return thread.passes.choosesToMiss(read);
    }
}
