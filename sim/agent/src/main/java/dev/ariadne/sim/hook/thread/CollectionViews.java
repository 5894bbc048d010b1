package dev.ariadne.sim.hook.thread;

import dev.ariadne.sim.hook.Guest;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the collection that stores the elements of a view, an iterator, a wrapper or a set of the JDK. */
final class CollectionViews {
    private static final long NO_FIELD = -1;

    /**
     * @param offset the field that refers to the underlying collection
     * @param isGuard whether the wrapper locks that collection or rejects its changes
     */
    private record Delegation(long offset, boolean isGuard) {}

    private static final ClassValue<Delegation> DELEGATIONS = new ClassValue<>() {
        @Override
        protected Delegation computeValue(Class<?> type) {
            return new Delegation(
                    offsetIn(type),
                    type.getName().startsWith("java.util.Collections$Synchronized")
                            || type.getName().startsWith("java.util.Collections$Unmodifiable"));
        }
    };

    private CollectionViews() {}

    /** Returns the object itself unless it delegates to a collection. */
    static Object storageOf(Guest guest, Object object) {
        return follow(guest, object, /* passesGuards= */ true);
    }

    /** Like {@link #storageOf}, but stops at a wrapper behind which no call can race. */
    static Object unguardedStorageOf(Guest guest, Object object) {
        return follow(guest, object, /* passesGuards= */ false);
    }

    private static Object follow(Guest guest, Object object, boolean passesGuards) {
        Object underlying = underlying(guest, object, passesGuards);
        return underlying == null ? object : follow(guest, underlying, passesGuards);
    }

    /** Returns the collection to which an object delegates directly, or null if there is none. */
    static @Nullable Object underlying(Guest guest, Object object) {
        return underlying(guest, object, /* passesGuards= */ true);
    }

    private static @Nullable Object underlying(Guest guest, Object object, boolean passesGuards) {
        // Observed code calls this method very often, and these tests are much faster than those of reflection.
        if (object instanceof HashMap
                || object instanceof ArrayList
                || !(object instanceof Collection
                        || object instanceof Map
                        || object instanceof Iterator
                        || object instanceof Spliterator)) {
            return null;
        }
        guest.inside = true;
        Delegation delegation = DELEGATIONS.get(object.getClass());
        guest.inside = false;
        return delegation.offset == NO_FIELD || (delegation.isGuard && !passesGuards)
                ? null
                : Guest.UNSAFE.getReference(object, delegation.offset);
    }

    private static boolean holdsElements(Class<?> type) {
        return Collection.class.isAssignableFrom(type)
                || Map.class.isAssignableFrom(type)
                || Iterator.class.isAssignableFrom(type)
                || Spliterator.class.isAssignableFrom(type);
    }

    /** A view keeps its collection in a final field, whereas a collection caches its views in other fields. */
    private static long offsetIn(Class<?> type) {
        if (HashSet.class.isAssignableFrom(type)) {
            return Guest.UNSAFE.objectFieldOffset(HashSet.class, "map");
        } else if (TreeSet.class.isAssignableFrom(type)) {
            return Guest.UNSAFE.objectFieldOffset(TreeSet.class, "m");
        }
        for (@Nullable Class<?> at = type; at != null; at = at.getSuperclass()) {
            boolean mayDelegate =
                    at.getClassLoader() == null && (at.getName().indexOf('$') > 0 || Set.class.isAssignableFrom(at));
            for (Field field : mayDelegate ? at.getDeclaredFields() : new Field[0]) {
                int modifiers = field.getModifiers();
                if (Modifier.isFinal(modifiers) && !Modifier.isStatic(modifiers) && holdsElements(field.getType())) {
                    return Guest.UNSAFE.objectFieldOffset(field);
                }
            }
        }
        return NO_FIELD;
    }
}
