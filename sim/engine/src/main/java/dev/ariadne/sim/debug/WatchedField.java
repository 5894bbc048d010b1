package dev.ariadne.sim.debug;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The requested field of one object, or of one process if the field is static. All references to the program's objects are weak, so that they are
 * collected as in an unobserved run.
 */
@SuppressWarnings("ReferenceEquality")
final class WatchedField {
    /** Stands for a missing map entry. */
    private static final Object ABSENT = new Object();

    private static final int VIEWS_MAX = 16;
    private static final int ELEMENTS_SHOWN = 8;

    /** Finding an entry takes a scan, because a lookup could reorder the map. A larger map is scanned only if the entry is likely to have changed. */
    private static final int SMALL_MAP = 1_000;

    /** Text such as {@code Pool#2.active}. */
    final String name;

    /** The calls on the field's contents that have not returned. */
    int calls;

    /** The number of writes that the run had made at the last {@link #update}. */
    long updatedAt = -1;

    private final WeakReference<Object> owner;
    private final @Nullable String key;
    private final ArrayDeque<WeakReference<Object>> views = new ArrayDeque<>();
    private WeakReference<@Nullable Object> value = new WeakReference<>(null);

    /** The value of the requested entry, or else of the field. */
    private WeakReference<@Nullable Object> subject = new WeakReference<>(null);

    /** The size of a collection, or the text of a simple value; null for other objects. */
    private @Nullable String summary;

    WatchedField(String name, Object owner, @Nullable String key) {
        this.name = name;
        this.owner = new WeakReference<>(owner);
        this.key = key;
    }

    boolean belongsTo(Object object) {
        return owner.get() == object;
    }

    @Nullable
    Object value() {
        return value.get();
    }

    /** Returns whether a call on an object can change the field's contents. */
    boolean isReachedThrough(Object receiver) {
        return value.get() == receiver
                || subject.get() == receiver
                || views.stream().anyMatch(view -> view.get() == receiver);
    }

    /** Returns whether a call is aimed at the requested entry, or at the field if no entry is requested. */
    boolean isTargetOf(Object receiver, @Nullable Object[] arguments) {
        return key == null
                || subject.get() == receiver
                || (value.get() == receiver && arguments.length > 0 && key.equals(textOf(arguments[0])));
    }

    void addView(Object view) {
        views.addFirst(new WeakReference<>(view));
        if (views.size() > VIEWS_MAX) {
            views.removeLast();
        }
    }

    /** Returns whether {@link #update} would be slow. */
    boolean isLarge(@Nullable Object current) {
        return key != null && current instanceof Map<?, ?> map && map.size() > SMALL_MAP;
    }

    /** Notes the field's current value, and returns whether the field or the requested entry has visibly changed. */
    boolean update(@Nullable Object current, long writes) {
        Object next = key == null ? current : entryIn(current, key);
        String text = summarize(next instanceof AtomicReference<?> reference ? reference.get() : next);
        boolean hasChanged = updatedAt < 0
                ? next != ABSENT
                : !Objects.equals(text, summary) || (text == null && next != subject.get());
        if (current != value.get()) {
            views.clear();
            value = new WeakReference<>(current);
        }
        subject = new WeakReference<>(next);
        summary = text;
        updatedAt = writes;
        return hasChanged;
    }

    private static @Nullable Object entryIn(@Nullable Object map, String key) {
        if (map instanceof Map<?, ?> entries) {
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                if (key.equals(textOf(entry.getKey()))) {
                    return entry.getValue();
                }
            }
        }
        return ABSENT;
    }

    private static String textOf(@Nullable Object key) {
        return key instanceof String text ? text : Values.orError(() -> Values.plain(key));
    }

    private static @Nullable String summarize(@Nullable Object contents) {
        int size = sizeOf(contents);
        return size >= 0
                ? size + " elements"
                : PortableValues.describe(contents).orElse(null);
    }

    private static int sizeOf(@Nullable Object contents) {
        return contents instanceof Collection<?> elements
                ? elements.size()
                : contents instanceof Map<?, ?> map ? map.size() : -1;
    }

    /** Returns the value that the last {@link #update} has found. */
    String describe() {
        Object contents = subject.get();
        if (contents == ABSENT) {
            return "absent";
        } else if (summary != null && (contents == null || sizeOf(contents) > ELEMENTS_SHOWN)) {
            return summary;
        }
        return Values.orError(() -> Values.detailed(contents));
    }
}
