package dev.ariadne.sim.hook;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The objects of the JDK that one thread of a program has most recently called or passed to the JDK. Only these objects have steps inside their
 * methods, because the JDK's own caches are shared between runs. An object stays here after its call, so that a stream or an iterator of a collection
 * has steps too.
 */
public final class UsedObjects {
    /** A traversal loses its steps if its callbacks use this many other objects. A higher value slows every step inside the JDK down. */
    private static final int CAPACITY = 16;

    private final @Nullable Object[] objects = new Object[CAPACITY];
    private final int[] sites = new int[CAPACITY];

    /** Moves an object to the front. */
    public void add(Object object, int site) {
        int at = indexOf(object);
        int moved = at < 0 ? CAPACITY - 1 : at;
        System.arraycopy(objects, 0, objects, 1, moved);
        System.arraycopy(sites, 0, sites, 1, moved);
        objects[0] = object;
        sites[0] = site;
    }

    /** Returns the site of the call that has used an object last, or 0 if the object is not here. */
    public int siteOf(Object object) {
        int at = indexOf(object);
        return at < 0 ? 0 : sites[at];
    }

    @SuppressWarnings("ReferenceEquality")
    private int indexOf(Object object) {
        for (int i = 0; i < CAPACITY && objects[i] != null; i++) {
            if (objects[i] == object) {
                return i;
            }
        }
        return -1;
    }

    /** Releases the objects, so that they can be collected. */
    public void clear() {
        Arrays.fill(objects, null);
    }
}
