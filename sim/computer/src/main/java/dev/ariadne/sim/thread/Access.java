package dev.ariadne.sim.thread;

import dev.ariadne.sim.hook.thread.SiteHooks;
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

    /** Whether the access is a read inside the JDK, which the site does not show. */
    private final boolean readsInside;

    Access(SimThread thread, Site site, @Nullable Object target, int part) {
        this.thread = thread;
        this.site = site;
        this.target = target;
        this.part = part == SiteHooks.READ_INSIDE || part == SiteHooks.WRITE_INSIDE ? 0 : part;
        readsInside = part == SiteHooks.READ_INSIDE;
    }

    boolean isOfAnyPart() {
        return part == SiteHooks.ANY_PART;
    }

    /** The hooks must be disabled. */
    boolean writes() {
        return !readsInside && !site.code().onlyReads();
    }

    boolean hasTarget() {
        return target != null;
    }

    /** Returns whether both accesses use the same part of the same object, and at least one of them changes it. */
    @SuppressWarnings("ReferenceEquality")
    boolean conflictsWith(Access other) {
        return target != null
                && target == other.target
                && (part == other.part || isOfAnyPart() || other.isOfAnyPart())
                && SimThread.simulate(() -> writes() || other.writes());
    }
}
