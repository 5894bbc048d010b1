package dev.ariadne.sim.thread;

import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.List;

/**
 * Records each thread switch of one process, and what other threads do while a thread is held. It is used only in traced runs with a planned
 * schedule.
 */
final class SwitchRecorder {
    /** The number of steps of each kind that are recorded during one hold. */
    private static final int STEPS_MAX = 6;

    private final ThreadedHost host;
    private final List<Hold> active = new ArrayList<>();

    private static final class Hold {
        final SimThread thread;
        final Site site;
        final Site before;
        int conflicts;
        int others;

        Hold(SimThread thread, Site site, Site before) {
            this.thread = thread;
            this.site = site;
            this.before = before;
        }

        boolean conflictsWith(Site other) {
            String subject = other.code().subject();
            return subject.equals(site.code().subject())
                    || subject.equals(before.code().subject());
        }
    }

    SwitchRecorder(ThreadedHost host) {
        this.host = host;
    }

    void held(SimThread thread, Site site, Site before, long nanos) {
        if (!before.equals(site)) {
            add(Kind.STEP, thread, before, 0);
        }
        add(Kind.HOLD, thread, site, nanos);
        active.add(new Hold(thread, site, before));
    }

    void resumed(SimThread thread, Site site) {
        active.removeIf(hold -> hold.thread.equals(thread));
        add(Kind.STEP, thread, site, 0);
    }

    void passed(SimThread thread, Site site) {
        boolean isOfInterest = false;
        for (Hold hold : active) {
            if (hold.conflictsWith(site)) {
                isOfInterest |= hold.conflicts++ < STEPS_MAX;
            } else if (site.isOwn()) {
                isOfInterest |= hold.others++ < STEPS_MAX;
            }
        }
        if (isOfInterest) {
            add(Kind.STEP, thread, site, 0);
        }
    }

    void wakesSpuriously(SimThread thread, Site site) {
        add(Kind.SPURIOUS_WAKE_UP, thread, site, 0);
    }

    private void add(Kind kind, SimThread thread, Site site, long nanos) {
        SimThread.simulate(() -> {
            Origin origin = new Origin(thread.name(), List.of(site.code().frame()), false);
            String subject = site.code().subject();
            host.trace()
                    .add(
                            host.worldNow(),
                            host.id(),
                            origin,
                            kind,
                            subject,
                            0,
                            thread.number(),
                            nanos,
                            0,
                            site.code().action());
        });
    }
}
