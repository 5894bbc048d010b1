package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.UsedObjects;
import org.jspecify.annotations.Nullable;

/** Reports the steps inside the methods of the JDK's objects. Such a step belongs to the site at which the program has called or passed the object. */
public final class JdkStepHooks {
    /** Whether the methods of a class have steps. The first lookup of a class adds them. */
    private static final ClassValue<Boolean> HAS_STEPS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            Guest guest = Guest.of(Thread.currentThread());
            return guest != null && guest.addStepsTo(type);
        }
    };

    private JdkStepHooks() {}

    /** Is called for the receiver and the arguments of a call of the JDK in observed code. */
    public static void passes(@Nullable Object object, int site) {
        Guest guest = Guest.current();
        UsedObjects used = guest == null ? null : guest.used;
        if (guest == null || used == null) {
            return;
        }
        for (Object at = object; at != null; ) {
            boolean hasSteps = hasSteps(guest, at);
            Object underlying = CollectionViews.underlying(guest, at);
            if (hasSteps && underlying == null) {
                used.add(at, site);
            }
            at = underlying;
        }
    }

    /** Is called for the receiver of a call of a collection, in a run that interleaves all fields. The writes of that call are switch points. */
    public static void enterCollection(@Nullable Object collection, int site) {
        Guest guest = Guest.current();
        if (guest != null) {
            Object storage = collection == null ? null : CollectionViews.unguardedStorageOf(guest, collection);
            guest.collectionSite = site;
            guest.collection = storage != null && hasSteps(guest, storage) ? storage : null;
        }
    }

    private static boolean hasSteps(Guest guest, Object object) {
        guest.inside = true;
        try {
            return HAS_STEPS.get(object.getClass());
        } finally {
            guest.inside = false;
        }
    }

    /** Replaces {@link #writes} in a collection that is not thread-safe. */
    @SuppressWarnings("ReferenceEquality")
    public static void writesCollection(Object collection) {
        Guest guest = Guest.current();
        if (guest != null && guest.collection == collection) {
            guest.site = guest.collectionSite;
            guest.uses(collection, SiteHooks.WRITE_INSIDE);
            guest.point();
        } else if (guest != null && guest.used != null) {
            step(guest, guest.used, collection, SiteHooks.WRITE_INSIDE);
        }
    }

    public static void writes(Object object) {
        Guest guest = Guest.current();
        if (guest != null && guest.used != null) {
            step(guest, guest.used, object, SiteHooks.WRITE_INSIDE);
        }
    }

    public static void reads(Object object) {
        Guest guest = Guest.current();
        if (guest != null && guest.used != null) {
            step(guest, guest.used, object, SiteHooks.READ_INSIDE);
        }
    }

    private static void step(Guest guest, UsedObjects used, Object object, int part) {
        Object storage = CollectionViews.storageOf(guest, object);
        int site = used.siteOf(storage);
        if (site != 0) {
            guest.uses(storage, part);
            guest.access(site);
        }
    }
}
