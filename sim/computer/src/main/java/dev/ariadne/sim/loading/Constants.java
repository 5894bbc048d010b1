package dev.ariadne.sim.loading;

import dev.ariadne.sim.agent.bytecode.ConstantUses;
import dev.ariadne.sim.agent.bytecode.EnumState;
import dev.ariadne.sim.agent.rewrite.InterfaceState;
import dev.ariadne.sim.agent.rewrite.References;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a process can use the test's object for a static final field, in place of the object that its own initializer has just created.
 * Objects that the test passes to a machine may refer to such constants, and code compares them with {@code ==}.
 *
 * <p>The two objects must be equal in every field, so the process still starts with fresh state. Nothing may refer to the new object yet, because the
 * process would then see both. The object must also be immutable, or a marker that its class compares with {@code ==}. Only one process at a time
 * receives a mutable marker of the project.
 */
final class Constants {
    final ObjectGraphs graphs = new ObjectGraphs();
    private final ClassSource classes;
    private final Map<String, Optional<ConstantUses>> uses = new HashMap<>();
    private final Map<Class<?>, Boolean> statefulEnums = new HashMap<>();

    Constants(ClassSource classes) {
        this.classes = classes;
    }

    /** @param type the class that stores the field */
    boolean canReplace(Class<?> type, String field, Object fresh, Object ofTest) {
        return isCreated(type, field)
                && !leaksThis(fresh.getClass())
                && graphs.areEqual(ofTest, fresh)
                && (isMarker(nameOf(type), field) || isImmutable(fresh));
    }

    boolean isImmutable(Object value) {
        return graphs.isImmutable(value, this::isConstant, this::hasConstantElements);
    }

    /** Returns whether a field holds an object that is a constant, but that its constructor or factory may have entered into a table. */
    boolean mayBeRegistered(Class<?> type, String field, Object value) {
        if (isCreated(type, field) && !leaksThis(value.getClass())) {
            return false;
        }
        // The constants of libraries often refer to their table, or to a cache.
        return classes.isUserCode(nameOf(type))
                ? isImmutable(value)
                : graphs.fieldsOf(value.getClass())
                        .filter(layout -> layout.fields.stream().allMatch(this::isConstant))
                        .isPresent();
    }

    /** Returns the internal names of the classes that may have a table of a class's constants. */
    Set<String> usedBy(Class<?> type) {
        return usesOf(nameOf(type)).map(code -> code.used).orElse(Set.of());
    }

    /** Returns whether an enum may keep changing state. */
    synchronized boolean hasState(Class<?> enumType) {
        return statefulEnums.computeIfAbsent(
                enumType,
                type -> classes.file(nameOf(type))
                        .filter(file -> EnumState.isIn(file.bytes(), !classes.isUserCode(nameOf(type))))
                        .isPresent());
    }

    private boolean isCreated(Class<?> type, String field) {
        return usesOf(nameOf(type)).filter(code -> code.created.contains(field)).isPresent();
    }

    private boolean leaksThis(Class<?> type) {
        Class<?> parent = type.getSuperclass();
        return parent != null
                && (usesOf(nameOf(type)).filter(code -> code.leaksThis).isPresent() || leaksThis(parent));
    }

    private boolean isMarker(String type, String field) {
        for (int end = type.length(); end > 0; end = type.lastIndexOf('$', end - 1)) {
            if (usesOf(type.substring(0, end))
                    .filter(code -> code.compared.contains(type + "." + field))
                    .isPresent()) {
                return true;
            }
        }
        return false;
    }

    private boolean isConstant(Field field) {
        Class<?> owner = field.getDeclaringClass();
        return Modifier.isFinal(field.getModifiers())
                || owner == Throwable.class
                || (Modifier.isPrivate(field.getModifiers())
                        && !Modifier.isVolatile(field.getModifiers())
                        && neverHappensInNest(owner, code -> code.assigned.contains(field.getName())));
    }

    private boolean hasConstantElements(Field array) {
        return neverHappensInNest(array.getDeclaringClass(), code -> code.writtenArrays.contains(array.getName()));
    }

    /** Checks all classes that can access a class's private fields. Returns false if their code is unknown. */
    private boolean neverHappensInNest(Class<?> type, Predicate<ConstantUses> happens) {
        String host = nameOf(type.getNestHost());
        return usesOf(host).isPresent()
                && Stream.concat(
                                Stream.of(host, nameOf(type)),
                                classes.file(host).stream().flatMap(file -> References.of(file.bytes()).stream()))
                        .filter(name -> name.equals(host) || name.startsWith(host + "$"))
                        .noneMatch(name -> usesOf(name).filter(happens).isPresent());
    }

    /** Returns the facts about a class of the program, or nothing for a class of the JDK or a generated class. */
    private synchronized Optional<ConstantUses> usesOf(String type) {
        return uses.computeIfAbsent(
                type,
                any -> type.startsWith("[") || ProgramSource.isShared(type)
                        ? Optional.empty()
                        : classes.file(type).map(file -> new ConstantUses(file.bytes())));
    }

    static String nameOf(Class<?> type) {
        String name = type.getName().replace('.', '/');
        return Objects.requireNonNullElse(InterfaceState.interfaceOf(name), name);
    }
}
