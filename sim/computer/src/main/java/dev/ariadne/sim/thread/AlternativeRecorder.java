package dev.ariadne.sim.thread;

import dev.ariadne.sim.agent.CodeSite;
import dev.ariadne.sim.hook.thread.SiteHooks;
import dev.ariadne.sim.race.StaleRead;
import dev.ariadne.sim.schedule.Alternatives;
import dev.ariadne.sim.schedule.Event;
import dev.ariadne.sim.schedule.Site;
import dev.ariadne.sim.schedule.Switch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** Fills the {@link Alternatives} of a run from the accesses of one process. */
final class AlternativeRecorder implements AccessListener {
    /** Whether the objects of a class have state in the JDK. The methods of any other class report their own accesses. */
    private static final ClassValue<Boolean> HAS_STATE_IN_JDK = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            Class<?> parent = type.getSuperclass();
            return (type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader())
                    ? type != Object.class && type != Enum.class && type != Record.class && !type.isHidden()
                    : parent != null && get(parent);
        }
    };

    /** The target of the calls on all locks, executors and futures, because each of them can block a call on another object. */
    private static final Object BLOCKING = new Object();

    private final Alternatives alternatives;

    /** The numbers of the exclusive locks of {@code java.util.concurrent} that each thread holds. */
    private final Map<Integer, List<Integer>> locks = new LinkedHashMap<>();

    /** The latest event of each thread. */
    private final Map<Integer, Event> latest = new LinkedHashMap<>();

    AlternativeRecorder(Alternatives alternatives) {
        this.alternatives = alternatives;
    }

    @Override
    public void passed(Access access) {
        add(access, /* wasHeld= */ false);
    }

    @Override
    public void held(Access access, Site before, long nanos) {
        SimThread.simulate(() -> alternatives.holds(access.thread.number()));
    }

    @Override
    public void resumed(Access access) {
        add(access, /* wasHeld= */ true);
    }

    /** A library's static initializers have many steps, and no other thread can use their classes yet. */
    private void add(Access access, boolean wasHeld) {
        SimThread thread = access.thread;
        Threads threads = thread.threads;
        if (threads.started() > 1
                && (thread.initializerDepth == 0 || access.site.isOwn())
                && alternatives.admits(access.site, thread.number(), threads.isAnyReady())) {
            SimThread.simulate(() -> record(access, wasHeld));
        } else if (isExclusiveLock(access) && access.site.code().releasesLock()) {
            SimThread.simulate(() -> countLock(access));
        }
    }

    private void record(Access access, boolean wasHeld) {
        Threads threads = access.thread.threads;
        CodeSite code = access.site.code();
        Object target = access.target;
        if (isExclusiveLock(access) && code.releasesLock()) {
            countLock(access);
        }
        Event event = new Event(access.site, access.thread.number(), threads.host.worldNow());
        latest.put(access.thread.number(), event);
        event.part = access.part;
        event.runnable = threads.runnableWithin(Alternatives.HOLD_NANOS);
        event.started = threads.started();
        event.locks = locksOf(access.thread);

        boolean isCall = !code.called().isEmpty() && code.kind() != CodeSite.Kind.INSIDE_CALL && !code.isStep();
        boolean blocks = isCall
                && access.part == 0
                && (target instanceof Lock
                        || target instanceof Condition
                        || target instanceof Executor
                        || target instanceof Future)
                && HAS_STATE_IN_JDK.get(target.getClass());
        // A call on a ReadWriteLock only returns one of its locks.
        boolean hasVariable = target != null
                && (!isCall
                        || access.isOfAnyPart()
                        || (access.part < SiteHooks.NAMED_PARTS
                                && HAS_STATE_IN_JDK.get(target.getClass())
                                && !(target instanceof ReadWriteLock)));
        event.writes = blocks || access.writes();
        alternatives.add(event, target != null && hasVariable ? alternatives.numberOf(target) : 0, wasHeld);
        if (blocks && hasVariable && !code.releasesLock()) {
            alternatives.addTarget(event, alternatives.numberOf(BLOCKING));
        }
        if (isExclusiveLock(access)
                && (code.called().equals("lock") || code.called().equals("lockInterruptibly"))) {
            countLock(access);
        }
    }

    private static boolean isExclusiveLock(Access access) {
        return access.target instanceof ReentrantLock || access.target instanceof ReentrantReadWriteLock.WriteLock;
    }

    private void countLock(Access access) {
        List<Integer> held = locks.computeIfAbsent(access.thread.number(), any -> new ArrayList<>());
        Integer lock = alternatives.numberOf(Objects.requireNonNull(access.target));
        if (access.site.code().releasesLock()) {
            held.remove(lock);
        } else {
            held.add(lock);
        }
    }

    /** The negative numbers stand for the monitors of their objects. */
    private int[] locksOf(SimThread thread) {
        List<Object> monitors = thread.heldMonitors();
        List<Integer> explicit = locks.getOrDefault(thread.number(), List.of());
        int[] all = new int[monitors.size() + explicit.size()];
        for (int i = 0; i < all.length; i++) {
            all[i] = i < monitors.size() ? -alternatives.numberOf(monitors.get(i)) : explicit.get(i - monitors.size());
        }
        return all;
    }

    @Override
    public void waits(SimThread thread, Site site, boolean wakesSpuriously) {
        SimThread.simulate(() -> {
            if (wakesSpuriously) {
                alternatives.switched(site);
            } else {
                alternatives.waits(site);
            }
        });
    }

    @Override
    public void reads(SimThread thread, Site site, long nth, StaleRead read, boolean isStale) {
        addOutcome(site, nth, Switch.STALE_READ, isStale);
    }

    @Override
    public void swaps(SimThread thread, Site site, long nth, boolean fails) {
        addOutcome(site, nth, Switch.FAILED_SWAP, fails);
    }

    private void addOutcome(Site site, long nth, long kind, boolean isWeak) {
        if (isWeak) {
            alternatives.switched(site);
        } else {
            alternatives.mayBeWeak(site, nth, kind);
        }
    }

    @Override
    public @Nullable Runnable holdAtLatestSite(SimThread thread) {
        Event event = latest.get(thread.number());
        return event == null ? null : () -> alternatives.hidesStaleRead(event);
    }
}
