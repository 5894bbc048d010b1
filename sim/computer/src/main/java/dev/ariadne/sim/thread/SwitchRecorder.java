package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.observe.HeldPass;
import dev.ariadne.sim.observe.MissedWrite;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.schedule.Schedule;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.world.Activity.Kind;
import dev.ariadne.sim.world.Frames;
import dev.ariadne.sim.world.Origin;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Records each thread switch of one process, and what other threads do while a thread is held. It is used only in traced runs with a planned
 * schedule.
 */
final class SwitchRecorder implements AccessListener {
    /** The number of steps that are recorded during one hold if they conflict with the delayed step. */
    private static final int CONFLICTS_MAX = 256;

    /** The number of other switch points in the user's code that are recorded during one hold. */
    private static final int OTHERS_MAX = 6;

    private static final int FRAMES_MAX = 8;

    private final ThreadedHost host;
    private final Schedule schedule;
    private final List<Hold> active = new ArrayList<>();

    /** The numbers of the threads that have a recorded step at their latest switch point or after it. */
    private final BitSet hasRecentStep = new BitSet();

    private static final class Hold {
        final Access delayed;
        int conflicts;
        int others;

        Hold(Access delayed) {
            this.delayed = delayed;
        }
    }

    SwitchRecorder(ThreadedHost host, Schedule schedule) {
        this.host = host;
        this.schedule = schedule;
    }

    @Override
    public void held(Access access, Site before, long nanos) {
        if (!before.equals(access.site) && !hasRecentStep.get(access.thread.number())) {
            add(Kind.STEP, access.thread, before, false, 0);
        }
        int activity = add(Kind.HOLD, access.thread, access.site, true, nanos);
        SimThread.simulate(() -> host.trace().attach(new HeldPass(activity, access.site.name(), access.site.passes())));
        active.add(new Hold(access));
    }

    @Override
    public void resumed(Access access) {
        active.removeIf(hold -> hold.delayed.equals(access));
        if (!addConflicts(access)) {
            add(Kind.STEP, access.thread, access.site, true, 0);
        }
    }

    @Override
    public void passed(Access access) {
        if (!access.site.code().isAccess()) {
            hasRecentStep.clear(access.thread.number());
        }
        if (active.isEmpty()
                || addConflicts(access)
                || !access.site.isOwn()
                || access.site.code().isAccess()) {
            return;
        }
        boolean isOfInterest = false;
        for (Hold hold : active) {
            isOfInterest |= hold.others++ < OTHERS_MAX;
        }
        if (isOfInterest) {
            add(Kind.STEP, access.thread, access.site, true, 0);
        }
    }

    /** Records a step once for each delayed step that it conflicts with. Returns whether it was recorded. */
    private boolean addConflicts(Access access) {
        boolean isAdded = false;
        for (Hold hold : active) {
            if (hold.conflicts < CONFLICTS_MAX && hold.delayed.conflictsWith(access)) {
                hold.conflicts++;
                add(Kind.STEP, access.thread, access.site, true, hold.delayed.thread.number());
                isAdded = true;
            }
        }
        return isAdded;
    }

    @Override
    public void waits(SimThread thread, Site site, boolean wakesSpuriously) {
        if (wakesSpuriously) {
            add(Kind.SPURIOUS_WAKE_UP, thread, site, true, 0);
        }
    }

    @Override
    public void reads(SimThread thread, Site site, long nth, StaleRead read, boolean isStale) {
        if (isStale) {
            host.trace().attach(new MissedWrite(add(Kind.STALE_READ, thread, site, true, 0), read));
        }
    }

    @Override
    public void swaps(SimThread thread, Site site, long nth, boolean fails) {
        if (fails) {
            add(Kind.FAILED_SWAP, thread, site, true, 0);
        }
    }

    /**
     * Returns the number of the new activity.
     *
     * @param isCurrent whether the thread is still at the site, so that its stack shows the callers
     */
    private int add(Kind kind, SimThread thread, Site site, boolean isCurrent, long position) {
        hasRecentStep.set(thread.number());
        return SimThread.simulate(() -> {
            List<StackTraceElement> callers = isCurrent ? ownFrames(thread) : List.of();
            boolean hasLeft = hasLeftCall(site, callers);
            return host.trace()
                    .add(
                            host.worldNow(),
                            host.id(),
                            hasLeft ? new Origin(thread.name(), callers, false) : origin(thread, site.code(), callers),
                            kind,
                            site.code().subject(),
                            0,
                            thread.number(),
                            position,
                            0,
                            hasLeft
                                    ? "continues inside a method of "
                                            + site.code().subject()
                                    : actionAt(site));
        });
    }

    /** A step inside the JDK has the site that has used its object last. A stream or an assertion can use that object after the call has returned. */
    private static boolean hasLeftCall(Site site, List<StackTraceElement> callers) {
        StackTraceElement call = site.code().frame();
        return site.code().kind() == CodeSite.Kind.INSIDE_CALL
                && site.isOwn()
                && !callers.isEmpty()
                && !isAccessor(call)
                && !Frames.isOfMethodReference(call)
                && callers.stream()
                        .noneMatch(frame -> frame.getLineNumber() == call.getLineNumber()
                                && frame.getClassName().equals(call.getClassName()));
    }

    /** The switch point of a file operation follows its effect. */
    private String actionAt(Site site) {
        String action = site.code().action();
        return schedule.switchesAfterDiskCall(site) ? action.replaceFirst("^calls ", "returns from ") : action;
    }

    private Origin origin(SimThread thread, CodeSite code, List<StackTraceElement> callers) {
        StackTraceElement site = code.frame();
        // A constructor that binds or connects a socket has no site, so the step belongs to an earlier site.
        if (!callers.isEmpty() && (isAccessor(site) || code.isStep() || code.equals(CodeSite.UNKNOWN))) {
            return new Origin(thread.name(), callers, false);
        } else if (!callers.isEmpty() && !thread.threads.isOwn(site.getClassName())) {
            return new Origin(thread.name(), callers, false, site);
        }
        // The site of a synchronized method has no line, and the site of a new thread belongs to the thread that
        // started it.
        return new Origin(
                thread.name(),
                Stream.concat(Stream.of(site), callers.stream()).distinct().toList(),
                false);
    }

    private static List<StackTraceElement> ownFrames(SimThread thread) {
        return Arrays.stream(Stacks.plain(new Throwable().getStackTrace()))
                .filter(frame -> Stacks.isOfProgram(frame) && thread.threads.isOwn(frame.getClassName()))
                .filter(frame -> !isAccessor(frame))
                .limit(FRAMES_MAX)
                .toList();
    }

    /** Before Java 11, a nested class uses a private field through a generated method, whose line is that of the class declaration. */
    private static boolean isAccessor(StackTraceElement frame) {
        return frame.getMethodName().startsWith("access$");
    }
}
