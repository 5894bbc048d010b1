package dev.ariadne.sim.hook;

import java.util.ArrayList;
import java.util.List;

/** Clears what the JDK caches in a {@code Class} object, such as enum constants and annotations. */
public final class ClassCaches {
    private static final long[] FIELDS = offsets();

    private ClassCaches() {}

    private static long[] offsets() {
        List<Long> offsets = new ArrayList<>();
        for (String field : new String[] {
            "enumConstants",
            "enumConstantDirectory",
            "annotationData",
            "annotationType",
            "reflectionData",
            "classValueMap"
        }) {
            offsets.add(Guest.UNSAFE.objectFieldOffset(Class.class, field));
        }
        return offsets.stream().mapToLong(offset -> offset).toArray();
    }

    /** Makes the JDK compute the values again, after the class has been initialized for another process. */
    public static void forget(Class<?> type) {
        for (long offset : FIELDS) {
            Guest.UNSAFE.putReferenceVolatile(type, offset, null);
        }
    }
}
