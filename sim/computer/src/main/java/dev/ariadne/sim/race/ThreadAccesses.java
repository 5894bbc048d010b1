package dev.ariadne.sim.race;

import dev.ariadne.sim.agent.CheckedSite;
import dev.ariadne.sim.hook.RaceHooks;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.locks.StampedLock;
import org.jspecify.annotations.Nullable;

/** Checks the accesses of one thread for data races. */
final class ThreadAccesses {
    private final Detector detector;
    final ThreadClock clock;
    final boolean runsTestCode;

    /** The state below is valid only until the next barrier. */
    private int barriers;

    /** The writes of references that this thread has read in a race. */
    private VectorClock seenInRaces = VectorClock.ZERO;

    /** The latest call of each site that may still change the structure of its collection. */
    private final Map<Integer, Call> openCalls = new HashMap<>();

    /** The call that this thread has just begun, if it was checked. */
    private @Nullable Call latest;

    /** The entry of a map whose value this thread has read most recently. */
    private Shadow.@Nullable Variable lookedUp;

    private int initializers;
    private boolean readsOptimistically;

    /** @param structure is empty unless the call may change the structure of a collection */
    private record Call(Shadow collection, Shadow.Variable variable, Shadow.Access start, OptionalLong structure) {}

    ThreadAccesses(Detector detector, ThreadEvents.Identity thread) {
        this.detector = detector;
        clock = new ThreadClock(detector.clocks, thread.process(), thread.name());
        runsTestCode = thread.runsTestCode();
    }

    void on(RaceHooks.Event event, @Nullable Object target, int key, int site) {
        if (!detector.admitsEvent()) {
            return;
        }
        if (barriers != detector.clocks.barriers) {
            barriers = detector.clocks.barriers;
            seenInRaces = VectorClock.ZERO;
            openCalls.clear();
            latest = null;
        }
        // The program may never validate its stamp.
        readsOptimistically &= event != RaceHooks.Event.RELEASE || key == RaceHooks.INITIALIZED;
        switch (event) {
            case ACCESS -> access(target, key, site);
            case ENTRY -> accessEntry(target);
            case RETURN -> endCall(openCalls.remove(site));
            case BEGIN_INITIALIZER -> initializers++;
            case END_INITIALIZER -> {
                initializers--;
                clock.release(
                        ((Class<?>) Objects.requireNonNull(target)).getName().intern(), RaceHooks.INITIALIZED);
            }
            default -> clock.on(event, target, key);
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
        boolean isChecked = initializers == 0 && !readsOptimistically && detector.admitsAccess(site);
        if (isChecked && (!isCall || (target != null && site.callsUnsafe(target)))) {
            record(target == null ? clock.process : target, key, siteIndex, site);
        }
    }

    private void record(Object target, int key, int siteIndex, SiteState site) {
        boolean isCall = site.code.kind() == CheckedSite.Kind.CALL;
        Shadow shadow = detector.clocks.shadows.of(target);
        shadow.creator = shadow.creator == null && target != clock.process ? this : shadow.creator;
        Shadow.Variable variable = detector.clocks.shadows.variableOf(shadow, key);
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
        Shadow.Variable entry = detector.clocks.shadows.variableOf(
                call.collection, UnsafeTypes.numberOfEntry(key, detector.clocks.shadows));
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
        Shadow.Access write = variable.write;
        if (write != null && racesWith(write, shadow)) {
            detector.report(write, this, site, /* mayCorrupt= */ true);
            if (site.code.kind() == CheckedSite.Kind.READ_REFERENCE
                    || (shadow.get() instanceof Object[] && !site.writes)) {
                seenInRaces = write.stamp().addTo(seenInRaces);
            }
        }
        for (int i = variable.reads.size() - 1; i >= 0; i--) {
            Shadow.Access read = variable.reads.get(i);
            if ((writes || site.writes || read.site().writes) && racesWith(read, shadow)) {
                detector.report(read, this, site, /* mayCorrupt= */ writes);
            }
            // A call of size must not replace a call of get, whose race is more serious.
            if (writes || (clock.isAfter(read.stamp()) && (!isCall || read.site() == site))) {
                variable.reads.remove(i);
            }
        }
        Shadow.Access access = new Shadow.Access(this, clock.stamp(), site, stack);
        if (writes) {
            variable.write = access;
        } else {
            variable.reads.add(access);
        }
        return access;
    }

    private boolean racesWith(Shadow.Access earlier, Shadow object) {
        ThreadAccesses other = earlier.thread();
        return !clock.isAfter(earlier.stamp())
                && other.clock.process == clock.process
                && !(other == object.creator && earlier.stamp().isIn(seenInRaces));
    }
}
