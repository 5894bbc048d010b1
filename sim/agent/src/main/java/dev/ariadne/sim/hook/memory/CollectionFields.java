package dev.ariadne.sim.hook.memory;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the latest collection that the user's code has stored in each field, so that a check can measure its size. Like a {@linkplain Pins pin}, a
 * field keeps its collection reachable except during a simulated garbage collection.
 */
public final class CollectionFields {
    /** Bounds the walk through a linked queue. */
    private static final int NODES_MAX = 10_000;

    private final Map<String, Field> fields = new LinkedHashMap<>();

    /** One field of a class, regardless of its objects. */
    public static final class Field {
        public final String name;

        /** The index of the {@code SourceLine} that has first assigned the field. */
        public final int line;

        /** The lowest value with which each line has compared the size. A value that grows with the collection is not a limit. */
        private final Map<Integer, Integer> limits = new LinkedHashMap<>();

        private @Nullable Object collection;
        private @Nullable WeakReference<Object> duringCollection;

        private Field(String name, int line) {
            this.name = name;
            this.line = line;
        }

        /** Returns 0 for a collection of an unknown class. */
        public int size() {
            return sizeOf(collection);
        }

        /** Returns whether the user's code compares the size with a value that the collection has not exceeded, and so may enforce a limit. */
        public boolean isWithinLimit() {
            int size = size();
            for (int limit : limits.values()) {
                if (size <= limit + 1L) {
                    return true;
                }
            }
            return false;
        }

        /** Returns whether the collection is a queue with a fixed capacity. */
        public boolean isBounded() {
            Object queue = collection;
            return queue instanceof ArrayBlockingQueue
                    || (queue != null
                            && (queue.getClass() == LinkedBlockingQueue.class
                                    || queue.getClass() == LinkedBlockingDeque.class)
                            && intField(queue, "capacity") < Integer.MAX_VALUE);
        }
    }

    CollectionFields() {}

    /** Is called before the user's code assigns a field whose type is a collection or a map. */
    public static void stores(@Nullable Object collection, String name, int line) {
        Guest guest = Guest.current();
        if (guest == null) {
            return;
        }
        Map<String, Field> fields = Heap.of(guest).collections.fields;
        guest.inside = true;
        try {
            Field field = fields.get(name);
            if (field == null) {
                field = new Field(name, line);
                fields.put(name, field);
            }
            field.collection = collection;
        } finally {
            guest.inside = false;
        }
    }

    /** Is called before the user's code compares the size of a field's collection with a limit. */
    public static void comparesSize(int limit, String name, int line) {
        Guest guest = Guest.current();
        if (guest == null) {
            return;
        }
        Map<String, Field> fields = Heap.of(guest).collections.fields;
        guest.inside = true;
        try {
            Field field = fields.get(name);
            if (field != null) {
                field.limits.put(line, Math.min(limit, field.limits.getOrDefault(line, limit)));
            }
        } finally {
            guest.inside = false;
        }
    }

    /** Is called after a comparison that has only decided whether the user's code logs a message. */
    public static void onlyLogs(String name, int line) {
        Guest guest = Guest.current();
        if (guest == null) {
            return;
        }
        Map<String, Field> fields = Heap.of(guest).collections.fields;
        guest.inside = true;
        try {
            Field field = fields.get(name);
            if (field != null) {
                field.limits.remove(line);
            }
        } finally {
            guest.inside = false;
        }
    }

    /** Returns the fields of the process that has the given {@linkplain Guest#statics state}. */
    public static List<Field> of(Map<String, @Nullable Object> statics) {
        return statics.get(Heap.KEY) instanceof Heap heap
                ? new ArrayList<>(heap.collections.fields.values())
                : List.of();
    }

    void beginCollection() {
        for (Field field : fields.values()) {
            field.duringCollection = new WeakReference<>(field.collection);
            field.collection = null;
        }
    }

    void endCollection() {
        for (Field field : fields.values()) {
            field.collection = Objects.requireNonNull(field.duringCollection).get();
        }
    }

    /** A suspended thread may hold the collection's lock, so this method takes none. It neither changes the collection nor runs code of the program. */
    private static int sizeOf(@Nullable Object object) {
        if (object == null || object.getClass().getClassLoader() != null) {
            return 0;
        }
        Class<?> type = object.getClass();
        return switch (type.getName().substring(type.getName().lastIndexOf('.') + 1)) {
            case "ArrayList",
                    "LinkedList",
                    "ArrayDeque",
                    "PriorityQueue",
                    "HashSet",
                    "LinkedHashSet",
                    "CopyOnWriteArrayList",
                    "CopyOnWriteArraySet",
                    "LinkedBlockingQueue",
                    "ConcurrentHashMap$KeySetView" -> ((Collection<?>) object).size();
            case "HashMap",
                    "LinkedHashMap",
                    "TreeMap",
                    "IdentityHashMap",
                    "ConcurrentHashMap",
                    "ConcurrentSkipListMap" -> ((Map<?, ?>) object).size();
            case "ArrayBlockingQueue", "LinkedBlockingDeque", "Hashtable" -> intField(object, "count");
            case "PriorityBlockingQueue" -> intField(object, "size");
            case "Vector" -> intField(object, "elementCount");
            case "ConcurrentLinkedQueue", "ConcurrentLinkedDeque" -> countNodes(Privileged.field(object, type, "head"));
            case "DelayQueue" -> sizeOf(Privileged.field(object, type, "q"));
            case "TreeSet", "ConcurrentSkipListSet", "Collections$SetFromMap", "Collections$SynchronizedMap" ->
                sizeOf(Privileged.field(object, type, "m"));
            case "Collections$SynchronizedSet", "Collections$SynchronizedList" ->
                sizeOf(Privileged.field(object, type.getSuperclass(), "c"));
            case "Collections$SynchronizedRandomAccessList" ->
                sizeOf(Privileged.field(object, type.getSuperclass(), "list"));
            default -> 0;
        };
    }

    private static int intField(Object object, String name) {
        return Guest.UNSAFE.getInt(object, Guest.UNSAFE.objectFieldOffset(object.getClass(), name));
    }

    private static int countNodes(@Nullable Object head) {
        int items = 0;
        Object node = head;
        for (int visited = 0; node != null && visited < NODES_MAX; visited++) {
            items += Privileged.field(node, node.getClass(), "item") == null ? 0 : 1;
            node = Privileged.field(node, node.getClass(), "next");
        }
        return items;
    }
}
