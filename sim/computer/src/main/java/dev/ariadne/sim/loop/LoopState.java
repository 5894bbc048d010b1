package dev.ariadne.sim.loop;

import dev.ariadne.sim.hook.memory.MemoryCell;
import dev.ariadne.sim.loop.ClassFacts.Layout;
import dev.ariadne.sim.loop.ClassFacts.Slot;
import dev.ariadne.sim.loop.ClassFacts.StaticCell;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A hash of the values that a loop can reach through its {@link LoopInputs}. Two graphs of objects with the same shape and values have the same hash. */
final class LoopState {
    /** This many comparisons of references cost about as much as reading one value. */
    private static final int COMPARISONS_PER_VALUE = 64;

    private final LoopInputs inputs;
    private final long valuesMax;

    /** The objects in the order of their discovery. */
    private final List<Object> objects = new ArrayList<>();

    /** The positions in {@link #objects}, by a hash of an object's content. An identity hash would change the hash that the program gets later. */
    private final Map<Long, List<Integer>> positions = new HashMap<>();

    private long hash;
    private long values;
    private boolean isComplete = true;

    /** @param valuesMax the state is incomplete if it has more values */
    static LoopState read(LoopInputs inputs, List<LoopSample.Local> locals, long valuesMax) {
        while (true) {
            int size = inputs.size();
            LoopState state = new LoopState(inputs, locals, valuesMax);
            if (inputs.size() == size) {
                return state;
            }
        }
    }

    private LoopState(LoopInputs inputs, List<LoopSample.Local> locals, long valuesMax) {
        this.inputs = inputs;
        this.valuesMax = valuesMax;
        for (LoopSample.Local local : locals) {
            add(local.bits());
            addReference(local.reference());
        }
        for (StaticCell cell : inputs.statics()) {
            if (cell.isOfOtherProcess()) {
                isComplete = false;
            } else {
                add(cell.value());
            }
        }
        for (int next = 0; next < objects.size() && values <= valuesMax; next++) {
            addContent(objects.get(next));
        }
        isComplete &= values <= valuesMax && inputs.isComplete();
    }

    long hash() {
        return hash;
    }

    /** Returns whether nothing else can affect the loop. */
    boolean isComplete() {
        return isComplete;
    }

    /** Returns the number of values that were read. */
    long values() {
        return values;
    }

    List<Object> objects() {
        return objects;
    }

    private static long mix(long hash, long value) {
        long mixed = (hash + value + 1) * 0x9E3779B97F4A7C15L;
        return mixed ^ (mixed >>> 29);
    }

    private void add(long value) {
        values++;
        hash = mix(hash, value);
    }

    private void add(MemoryCell cell) {
        if (cell.isReference()) {
            addReference(cell.get());
        } else {
            add(bitsOf(cell.get()));
        }
    }

    private static long bitsOf(@Nullable Object primitive) {
        if (primitive instanceof Double || primitive instanceof Float) {
            return Double.doubleToLongBits(((Number) primitive).doubleValue());
        }
        return primitive instanceof Number number ? number.longValue() : primitive == null ? 0 : primitive.hashCode();
    }

    private void addReference(@Nullable Object object) {
        if (object == null) {
            add(-1);
        } else if (object instanceof String text) {
            add(text.hashCode());
        } else if (object instanceof Class<?> type) {
            add(type.getName().hashCode());
        } else {
            add(positionOf(object));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private int positionOf(Object object) {
        List<Integer> similar = positions.computeIfAbsent(keyOf(object), any -> new ArrayList<>());
        values += similar.size() / COMPARISONS_PER_VALUE;
        for (int position : similar) {
            if (objects.get(position) == object) {
                return position;
            }
        }
        similar.add(objects.size());
        objects.add(object);
        return objects.size() - 1;
    }

    private static long keyOf(Object object) {
        long key = object.getClass().getName().hashCode();
        if (object.getClass().isArray()) {
            return mix(key, Array.getLength(object));
        }
        Layout layout = ClassFacts.layoutOf(object.getClass());
        for (List<Slot> slots : List.of(layout.named(), layout.others())) {
            for (Slot slot : slots) {
                MemoryCell cell = slot.in(object);
                key = cell.isReference() ? key : mix(key, bitsOf(cell.get()));
            }
        }
        return key;
    }

    private void addContent(Object object) {
        add(object.getClass().getName().hashCode());
        if (object.getClass().isArray()) {
            addElements(object);
            return;
        }
        inputs.meet(object.getClass());
        Layout layout = ClassFacts.layoutOf(object.getClass());
        isComplete &= layout.isComplete();
        layout.others().forEach(slot -> add(slot.in(object)));
        for (Slot slot : layout.named()) {
            if (inputs.includes(slot.name())) {
                add(slot.in(object));
            }
        }
    }

    private void addElements(Object array) {
        int length = Array.getLength(array);
        add(length);
        for (int index = 0; index < length && values <= valuesMax; index++) {
            if (array instanceof Object[] references) {
                addReference(references[index]);
            } else {
                add(bitsOf(Array.get(array, index)));
            }
        }
    }
}
