package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.hook.RaceHooks;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/** Applies the events of one thread to its vector clock. */
public final class ThreadClock implements RaceHooks.Listener {
    private static final int NO_SLOT = -1;

    private final Detector detector;
    final Object process;
    final String name;
    final boolean runsTestCode;

    /** The state below is valid only until the detector's next barrier. */
    private int barriers;

    private VectorClock clock = VectorClock.ZERO;

    /** The writes of references that this thread has read in a race. */
    private VectorClock seenInRaces = VectorClock.ZERO;

    private int slot = NO_SLOT;
    private boolean hasUnreleasedAccess;

    /** The latest call of each site that may still change the structure of its collection. */
    private final Map<Integer, Call> openCalls = new HashMap<>();

    /** The call that this thread has just begun, if it was checked. */
    private @Nullable Call latest;

    /** The entry of a map whose value this thread has read most recently. */
    private Shadow.@Nullable Variable lookedUp;

    /** Null unless the run permits stale reads. */
    private @Nullable ThreadMemory memory;

    private int initializers;
    private boolean readsOptimistically;

    /** @param structure is empty unless the call may change the structure of a collection */
    private record Call(Shadow collection, Shadow.Variable variable, Shadow.Access start, OptionalLong structure) {}

    /**
     * Supplies the clock of each new thread, or null if the run has no detector. A lambda of this type would load the hooks before the agent is
     * installed.
     */
    public interface Source {
        @Nullable
        ThreadClock clockFor(Object process, String thread, boolean runsTestCode);
    }

    public ThreadClock(Detector detector, Object process, String name, boolean runsTestCode) {
        this.detector = detector;
        this.process = process;
        this.name = name;
        this.runsTestCode = runsTestCode;
    }

    /** Lets the thread's reads return older values. */
    public ThreadMemory permitStaleReads(ThreadMemory.Owner owner) {
        memory = new ThreadMemory(this, detector, owner);
        return memory;
    }

    @Override
    public void on(RaceHooks.Event event, @Nullable Object target, int key, int site) {
        // Two events belong to an access in progress, so they must neither be dropped nor cause a barrier.
        if (event != RaceHooks.Event.ACCESSED && event != RaceHooks.Event.STATIC_HOLDER) {
            if (detector.admitsEvent()) {
                apply(event, target, key, site);
            }
        } else if (memory != null && event == RaceHooks.Event.ACCESSED) {
            memory.after();
        } else if (memory != null) {
            memory.nextStaticIsIn((Class<?>) target);
        }
    }

    private void apply(RaceHooks.Event event, @Nullable Object target, int key, int site) {
        catchUp();
        switch (event) {
            case ACQUIRE -> acquire(target, key);
            case RELEASE -> release(target, key);
            case ACCESS -> access(target, key, site);
            case ESCAPE -> detector.histories.forgetElements(Objects.requireNonNull(target));
            case ENTRY -> accessEntry(target);
            case RETURN -> endCall(openCalls.remove(site));
            case SEND -> detector.send(key, publish());
            case RECEIVE -> clock = clock.join(detector.sentOn(key));
            case BEGIN_INITIALIZER -> initializers++;
            case END_INITIALIZER -> {
                initializers--;
                release(((Class<?>) Objects.requireNonNull(target)).getName().intern(), RaceHooks.INITIALIZED);
            }
            case BARRIER -> detector.barrier();
            default -> throw new AssertionError(event);
        }
    }

    /** Orders this thread after the past of another thread, or of all threads if the other one is unknown. */
    public void follow(@Nullable ThreadClock other) {
        catchUp();
        VectorClock past = other == null || other.detector != detector ? detector.publishAll() : other.publish();
        clock = clock.join(past);
    }

    void follow(VectorClock past) {
        clock = clock.join(past);
    }

    /** Returns the time of an access that the thread makes now. */
    Shadow.Access stamp(SiteState site) {
        catchUp();
        slot = slot == NO_SLOT ? detector.newSlot(this) : slot;
        hasUnreleasedAccess = true;
        return new Shadow.Access(this, clock.timeOf(slot) + 1, site, null);
    }

    /** Returns whether this thread has read, in a race, a reference that the other thread wrote after the given access. */
    boolean hasReadLaterReference(Shadow.Access earlier) {
        return includes(seenInRaces, earlier);
    }

    static boolean includes(VectorClock past, Shadow.Access access) {
        return access.time() <= past.timeOf(access.thread().slot);
    }

    private void synchronize(int key) {
        if (memory != null && key != RaceHooks.INITIALIZED) {
            memory.synchronize();
        }
    }

    private void catchUp() {
        if (barriers != detector.barriers) {
            barriers = detector.barriers;
            clock = VectorClock.ZERO;
            seenInRaces = VectorClock.ZERO;
            slot = NO_SLOT;
            openCalls.clear();
            latest = null;
            hasUnreleasedAccess = false;
        }
    }

    /** Returns a clock that includes all accesses of this thread so far, and none of its later ones. */
    VectorClock publish() {
        catchUp();
        if (hasUnreleasedAccess) {
            clock = clock.advancedTo(slot, clock.timeOf(slot) + 1);
            detector.ticks++;
            hasUnreleasedAccess = false;
        }
        return clock;
    }

    /** All static fields share one object, because a handle for such a field does not reveal its class. */
    private Object holderOf(@Nullable Object target, int key) {
        return target == null || (key == RaceHooks.ANY && target instanceof Class) ? detector : target;
    }

    private void acquire(@Nullable Object target, int key) {
        synchronize(key);
        Shadow shadow = clock.sum == detector.ticks ? null : detector.shadows.find(holderOf(target, key));
        if (shadow != null && key == RaceHooks.ANY) {
            clock = clock.join(shadow.ofAllFields);
        } else if (shadow != null) {
            Shadow.Variable variable = shadow.find(key);
            clock = variable == null ? clock : clock.join(variable.released);
            clock = key < 0 ? clock : clock.join(shadow.ofUnknownField);
        }
    }

    private void release(@Nullable Object target, int key) {
        synchronize(key);
        readsOptimistically &= key == RaceHooks.INITIALIZED; // the program may never validate its stamp
        if (publish().sum == 0) {
            return;
        } else if (target == RaceHooks.FENCES) { // a reader that follows a reference needs no fence of its own
            detector.histories.showToAll(clock);
        }
        Shadow shadow = detector.shadows.of(holderOf(target, key));
        if (key == RaceHooks.ANY) {
            shadow.ofUnknownField = shadow.ofUnknownField.join(clock);
        } else {
            Shadow.Variable variable = detector.shadows.variableOf(shadow, key);
            variable.released = variable.released.join(clock);
        }
        if (key >= RaceHooks.ANY) {
            shadow.ofAllFields = shadow.ofAllFields.join(clock);
        }
    }

    private void access(@Nullable Object target, int key, int siteIndex) {
        if (!openCalls.isEmpty()) {
            openCalls.remove(siteIndex); // the previous call may have thrown an exception
        }
        latest = null;
        SiteState site = detector.site(siteIndex);
        boolean isCall = site.code.kind() == CheckedSite.Kind.CALL;
        if (isCall && target instanceof StampedLock) { // the program discards an optimistic read that has raced
            readsOptimistically = site.code.called().startsWith("tryOptimisticRead");
        }
        boolean isExempt = initializers > 0 || readsOptimistically;
        boolean isChecked = !isExempt && detector.admitsAccess(site);
        if (isChecked && (!isCall || (target != null && site.callsUnsafe(target)))) {
            record(target == null ? process : target, key, siteIndex, site);
        }
        if (memory != null) {
            memory.reaches(site);
            if (!isCall) {
                memory.before(target, key, site, isChecked, !isExempt);
            }
        }
    }

    private void record(Object target, int key, int siteIndex, SiteState site) {
        boolean isCall = site.code.kind() == CheckedSite.Kind.CALL;
        slot = slot == NO_SLOT ? detector.newSlot(this) : slot;
        Shadow shadow = detector.shadows.of(target);
        shadow.creator = shadow.creator == null && target != process ? this : shadow.creator;
        Shadow.Variable variable = detector.shadows.variableOf(shadow, key);
        OptionalLong structure = isCall && site.writes ? UnsafeTypes.structureOf(target) : OptionalLong.empty();
        boolean writes = (site.writes && structure.isEmpty()) || (isCall && UnsafeTypes.reorders(target, site.code));
        Shadow.Access access = check(shadow, variable, site, writes, site.stackIfWanted());
        latest = isCall ? new Call(shadow, variable, access, structure) : null;
        if (structure.isPresent()) {
            openCalls.put(siteIndex, latest);
        }
    }

    /** Two racing writes of one entry lose an update if either of them depends on the old value, as {@code merge} or a {@code put} after a {@code get} does. */
    private void accessEntry(@Nullable Object key) {
        Call call = latest;
        if (call == null) {
            return;
        }
        SiteState site = call.start.site();
        Shadow.Variable entry =
                detector.shadows.variableOf(call.collection, UnsafeTypes.numberOfEntry(key, detector.shadows));
        if (!site.writes) {
            lookedUp = entry;
            return;
        }
        site.updatesEntry |= entry == lookedUp || UnsafeTypes.usesOldValue(site.code);
        Shadow.Access write = entry.write;
        if (write != null && (site.updatesEntry || write.site().updatesEntry) && racesWith(write, call.collection)) {
            detector.report(write, this, site, /* mayCorrupt= */ true);
        }
        entry.write = call.start;
    }

    /** A call such as {@code put} begins as a read of its collection, and becomes a write if the structure has changed when it returns. */
    private void endCall(@Nullable Call call) {
        Object collection = call == null ? null : call.collection.get();
        if (call != null
                && collection != null
                && !UnsafeTypes.structureOf(collection).equals(call.structure)) {
            check(call.collection, call.variable, call.start.site(), /* writes= */ true, call.start.stack());
        }
    }

    /** Reports the races of an access, and records the access. */
    private Shadow.Access check(
            Shadow shadow, Shadow.Variable variable, SiteState site, boolean writes, @Nullable Throwable stack) {
        boolean isCall = site.code.kind() == CheckedSite.Kind.CALL;
        hasUnreleasedAccess = true;
        Shadow.Access write = variable.write;
        if (write != null && racesWith(write, shadow)) {
            detector.report(write, this, site, /* mayCorrupt= */ true);
            if (site.code.kind() == CheckedSite.Kind.READ_REFERENCE
                    || (shadow.get() instanceof Object[] && !site.writes)) {
                seenInRaces = seenInRaces.advancedTo(write.thread().slot, write.time());
            }
        }
        for (int i = variable.reads.size() - 1; i >= 0; i--) {
            Shadow.Access read = variable.reads.get(i);
            if ((writes || site.writes || read.site().writes) && racesWith(read, shadow)) {
                detector.report(read, this, site, /* mayCorrupt= */ writes);
            }
            // A call of size must not replace a call of get, whose race is more serious.
            if (writes || (isAfter(read) && (!isCall || read.site() == site))) {
                variable.reads.remove(i);
            }
        }
        Shadow.Access access = new Shadow.Access(this, clock.timeOf(slot) + 1, site, stack);
        if (writes) {
            variable.write = access;
        } else {
            variable.reads.add(access);
        }
        return access;
    }

    boolean isAfter(Shadow.Access earlier) {
        return earlier.thread() == this || includes(clock, earlier);
    }

    private boolean racesWith(Shadow.Access earlier, Shadow object) {
        ThreadClock other = earlier.thread();
        return !isAfter(earlier)
                && other.process == process
                && !(other == object.creator && hasReadLaterReference(earlier));
    }
}
