package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.world.HoldProbe;
import org.jspecify.annotations.Nullable;

/** Fills the {@link HoldProbe} of a run from the accesses of one process. */
final class ProbeRecorder implements AccessListener {
    private static final StackWalker WALKER = StackWalker.getInstance();

    private final ThreadedHost host;
    private final HoldProbe probe;

    /** The thread that has made the probed pass without a hold. */
    private @Nullable SimThread followed;

    private int firstMonitors;

    /** The calls of {@code lock} minus the calls of {@code unlock} since the probed pass. */
    private int explicitLocks;

    /** The probed access, while its thread is held. */
    private @Nullable Access delayed;

    private long heldSince;

    ProbeRecorder(ThreadedHost host, HoldProbe probe) {
        this.host = host;
        this.probe = probe;
    }

    private boolean isProbed(Site site) {
        return probe.isAt(host.id(), site.name(), site.passes());
    }

    @Override
    public void passed(Access access) {
        if (isProbed(access.site)) {
            followed = access.thread;
            firstMonitors = monitors(access.thread);
            addStep(access);
        } else if (isFollowed(access) && access.hasTarget()) {
            addStep(access);
        }
        performs(access);
    }

    private void addStep(Access access) {
        CodeSite code = access.site.code();
        int locks = monitors(access.thread) - firstMonitors + explicitLocks;
        long depth = SimThread.simulate(() -> WALKER.walk(
                frames -> frames.filter(frame -> !frame.getClassName().startsWith("dev.ariadne.sim."))
                        .count()));
        probe.addStep(new HoldProbe.Step(
                access.site.name(), access.site.passes(), !code.called().isEmpty(), locks, depth));
    }

    private boolean isFollowed(Access access) {
        return access.thread.equals(followed) && probe.steps().size() < HoldProbe.STEPS_MAX;
    }

    private void performs(Access access) {
        if (isFollowed(access)) {
            explicitLocks += switch (access.site.code().called()) {
                case "lock", "lockInterruptibly", "tryLock" -> 1;
                case "unlock" -> -1;
                default -> 0;
            };
        } else if (delayed != null && delayed.conflictsWith(access)) {
            probe.addConflict(host.worldNow() - heldSince);
        }
    }

    private static int monitors(SimThread thread) {
        return SimThread.simulate(() -> thread.threads.monitors.heldBy(thread).size());
    }

    @Override
    public void held(Access access, Site before, long nanos) {
        if (isProbed(access.site)) {
            delayed = access;
            heldSince = host.worldNow();
        }
    }

    @Override
    public void resumed(Access access) {
        if (access.equals(delayed)) {
            delayed = null;
        }
        performs(access);
    }
}
