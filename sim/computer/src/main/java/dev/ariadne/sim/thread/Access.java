package dev.ariadne.sim.thread;

import dev.ariadne.sim.schedule.Site;
import org.jspecify.annotations.Nullable;

/** One pass of a code site, with the object that the thread accesses there. This class never calls a method of that object. */
final class Access {
    final SimThread thread;
    final Site site;

    /** Null if the object is unknown. */
    final @Nullable Object target;

    /** Identifies a part of the object, such as a field, an array element or the monitor. */
    final int part;

    Access(SimThread thread, Site site, @Nullable Object target, int part) {
        this.thread = thread;
        this.site = site;
        this.target = target;
        this.part = part;
    }

    boolean hasTarget() {
        return target != null;
    }

    /** Returns whether both accesses use the same part of the same object, and at least one of them changes it. */
    @SuppressWarnings("ReferenceEquality")
    boolean conflictsWith(Access other) {
        return target != null
                && target == other.target
                && part == other.part
                && !SimThread.simulate(
                        () -> site.code().onlyReads() && other.site.code().onlyReads());
    }
}
