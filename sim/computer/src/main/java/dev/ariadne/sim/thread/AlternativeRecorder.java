package dev.ariadne.sim.thread;

import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.schedule.Alternatives;
import dev.ariadne.sim.schedule.Site;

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
            SimThread.simulate(() ->
                    alternatives.step(access.site, thread, access.target, access.part, threads.isAnyReady(), wasHeld));
        }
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
