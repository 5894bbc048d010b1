package dev.ariadne.sim.thread;

import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.schedule.Alternatives;
import dev.ariadne.sim.schedule.Site;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Fills the {@link Alternatives} of a run from the accesses of one process. */
final class AlternativeRecorder implements AccessListener {
    private final Alternatives alternatives;

    AlternativeRecorder(Alternatives alternatives) {
        this.alternatives = alternatives;
    }

    @Override
    public void passed(Access access) {
        add(access, /* wasHeld= */ false);
    }

    @Override
    public void held(Access access, Site before, long nanos) {
        alternatives.switched(null);
    }

    @Override
    public void resumed(Access access) {
        add(access, /* wasHeld= */ true);
    }

    private void add(Access access, boolean wasHeld) {
        Threads threads = access.thread.threads;
        int thread = access.thread.number();
        if (threads.started() > 1 && alternatives.admits(access.site, thread)) {
            SimThread.simulate(() -> alternatives.step(
                    access.site, thread, targetOf(access), access.part, threads.isAnyReady(), wasHeld));
        }
    }

    /** A call on a {@code ReadWriteLock} only returns one of its locks. */
    private static @Nullable Object targetOf(Access access) {
        Object target = access.target;
        boolean blocks = target instanceof Lock
                || target instanceof Condition
                || target instanceof Executor
                || target instanceof Future;
        if (access.part == 0 && blocks) {
            return Alternatives.BLOCKING;
        }
        return access.part == 0 && target instanceof ReadWriteLock ? null : target;
    }

    @Override
    public void waits(SimThread thread, Site site, boolean wakesSpuriously) {
        if (wakesSpuriously) {
            alternatives.switched(site);
        } else {
            SimThread.simulate(() -> alternatives.waits(site));
        }
    }

    @Override
    public void reads(SimThread thread, Site site, long nth, StaleRead read, boolean isStale) {
        if (isStale) {
            alternatives.switched(site);
        } else {
            alternatives.read(site, nth);
        }
    }
}
