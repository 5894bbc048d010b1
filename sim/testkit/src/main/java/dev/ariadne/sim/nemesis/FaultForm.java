package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.FaultVariants.Group;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Describes one record of {@link Fault}: its name in a plan, its group, and the key of each component, in order. A key has the same meaning in all
 * records, so the keys also identify a fault's nodes and its duration.
 *
 * @param components are kept because every run traces its faults, and the JDK would link new accessors after each lookup
 */
record FaultForm(
        String name, Group group, Class<? extends Fault> type, List<String> keys, List<RecordComponent> components) {
    static final List<String> NODE_KEYS = List.of("node", "from", "to", "one", "other", "sides", "links");
    static final List<String> DURATION_KEYS = List.of("for", "down");

    FaultForm(String name, Group group, Class<? extends Fault> type, String keys) {
        this(name, group, type, List.of(keys.split(" ")), List.of(type.getRecordComponents()));
    }

    static FaultForm of(Fault fault) {
        return FaultFamilies.formOf(fault);
    }

    /** Returns the components of a fault by their keys, in order. */
    static Map<String, Object> fieldsOf(Fault fault) {
        FaultForm form = of(fault);
        Map<String, Object> fields = new LinkedHashMap<>();
        try {
            for (int i = 0; i < form.components.size(); i++) {
                fields.put(
                        form.keys.get(i), form.components.get(i).getAccessor().invoke(fault));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError(form.name, e);
        }
        return fields;
    }

    /** Returns the components with the given keys, including those of the fault that a waiting line injects. */
    static Stream<Object> find(Fault fault, List<String> wanted) {
        return fieldsOf(fault).entrySet().stream()
                .flatMap(field -> field.getValue() instanceof Fault injected
                        ? find(injected, wanted)
                        : Stream.of(field.getValue()).filter(any -> wanted.contains(field.getKey())));
    }

    /** Returns a fault with other values for the components that {@link #find} returns. */
    static Fault replace(Fault fault, List<String> wanted, UnaryOperator<Object> change) {
        Map<String, Object> fields = fieldsOf(fault);
        fields.replaceAll((key, value) -> value instanceof Fault injected
                ? replace(injected, wanted, change)
                : wanted.contains(key) ? change.apply(value) : value);
        return of(fault).create((key, any) -> Objects.requireNonNull(fields.get(key)));
    }

    /**
     * Creates a fault of this form.
     *
     * @param source receives the key and the type of each component, and returns its value
     * @throws IllegalArgumentException if a value is invalid
     */
    Fault create(BiFunction<String, Class<?>, Object> source) {
        Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
        Object[] values = new Object[types.length];
        Arrays.setAll(values, i -> source.apply(keys.get(i), types[i]));
        try {
            return type.getConstructor(types).newInstance(values);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof IllegalArgumentException invalid) {
                throw invalid;
            }
            throw new LinkageError(name, e);
        }
    }
}
