package dev.ariadne.sim.debug;

import java.lang.ref.WeakReference;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the long-lived variables of one process: its static fields, and the fields and local collections that it creates during its startup or in
 * a static initializer. Objects are compared with {@code ==}, because a map would assign identity hashes to them, which the program could observe.
 */
@SuppressWarnings("ReferenceEquality")
final class ProcessState {
    /** The first objects of a class are matched with those of the next process by their order. Later objects are data rather than components. */
    private static final int INSTANCES_MAX = 4;

    private static final StackWalker WALKER = StackWalker.getInstance();

    private record Instance(WeakReference<Object> object, boolean isLongLived) {}

    final Object process;
    final Startup startup;

    private final int machine;
    private final Map<String, List<Instance>> instances = new HashMap<>();
    private final Map<StateLoss.Variable, StateVariable> variables = new LinkedHashMap<>();

    ProcessState(Object process, int machine, Startup startup) {
        this.process = process;
        this.machine = machine;
        this.startup = startup;
    }

    /** Notes a new object of a class, or the value of a local variable. Returns the object's scope if it is long-lived, or else null. */
    @Nullable
    String add(String group, Object object, long time) {
        List<Instance> known = instances.computeIfAbsent(group, any -> new ArrayList<>());
        if (known.size() < INSTANCES_MAX && known.stream().noneMatch(other -> other.object.get() == object)) {
            known.add(new Instance(new WeakReference<>(object), !startup.hasEndedAt(time) || isInStaticInitializer()));
        }
        return scopeOf(group, object);
    }

    private static boolean isInStaticInitializer() {
        return WALKER.walk(
                frames -> frames.anyMatch(frame -> frame.getMethodName().equals("$ariadne$initialize")));
    }

    private @Nullable String scopeOf(String group, Object object) {
        List<Instance> known = instances.getOrDefault(group, List.of());
        for (int i = 0; i < known.size(); i++) {
            if (known.get(i).object.get() == object && known.get(i).isLongLived) {
                return group + "#" + i;
            }
        }
        return null;
    }

    /** Returns the variable for a field, or null if the field's object is not long-lived. */
    @Nullable
    StateVariable field(Field field, @Nullable Object owner) {
        String scope = Modifier.isStatic(field.getModifiers())
                ? field.getDeclaringClass().getName()
                : owner == null ? null : scopeOf(owner.getClass().getName(), owner);
        return scope == null ? null : variable(scope, field.getName(), field);
    }

    StateVariable variable(String scope, String name, @Nullable Field field) {
        return variables.computeIfAbsent(
                new StateLoss.Variable(machine, scope, name), id -> new StateVariable(id, field));
    }

    /** Returns the variables that refer to an object. */
    List<StateVariable> holding(Object container) {
        List<StateVariable> found = new ArrayList<>();
        for (StateVariable variable : variables.values()) {
            if (variable.value == container) {
                found.add(variable);
            }
        }
        return found;
    }

    List<StateVariable> variables() {
        return List.copyOf(variables.values());
    }
}
