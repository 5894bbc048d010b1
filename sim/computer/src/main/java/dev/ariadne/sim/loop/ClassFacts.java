package dev.ariadne.sim.loop;

import dev.ariadne.sim.agent.bytecode.MethodFlow;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.classes.ClassShape;
import dev.ariadne.sim.hook.classes.InitHooks;
import dev.ariadne.sim.hook.classes.ProgramLoader;
import dev.ariadne.sim.hook.classes.ProgramLoaders;
import dev.ariadne.sim.hook.memory.MemoryCell;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Caches the code and the fields of classes. */
final class ClassFacts {
    record Slot(String name, String descriptor, long offset) {
        MemoryCell in(Object base) {
            return MemoryCell.ofField(base, offset, descriptor.charAt(0));
        }
    }

    /**
     * The instance fields of a class and its superclasses.
     *
     * @param named the fields that only the code of the program reads
     * @param others the fields of the JDK and those of lambdas
     * @param isComplete whether the fields have the whole state of an object
     */
    record Layout(List<Slot> named, List<Slot> others, boolean isComplete) {}

    private static final ClassValue<Map<String, MethodFlow>> METHODS = new ClassValue<>() {
        @Override
        protected Map<String, MethodFlow> computeValue(Class<?> type) {
            // Any other loader would run code of the program.
            if (!(type.getClassLoader() instanceof ProgramLoader) || type.isHidden()) {
                return Map.of();
            }
            try (InputStream in =
                    type.getClassLoader().getResourceAsStream(type.getName().replace('.', '/') + ".class")) {
                return in == null ? Map.of() : MethodFlow.of(in.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            try {
                return readLayout(type);
            } catch (LinkageError missingFieldType) {
                return new Layout(List.of(), List.of(), false);
            }
        }
    };

    private ClassFacts() {}

    /** Returns the methods that a class declares, or none if its code is unknown. */
    static Map<String, MethodFlow> methodsOf(Class<?> type) {
        return METHODS.get(type);
    }

    static Layout layoutOf(Class<?> type) {
        return LAYOUTS.get(type);
    }

    private static Layout readLayout(Class<?> type) {
        List<Slot> named = new ArrayList<>();
        List<Slot> others = new ArrayList<>();
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            boolean isProgram = ProgramLoaders.isProgram(each);
            if (!isProgram && KnownClasses.isOpaque(each)) {
                break;
            } else if (isProgram ? !isLambda(each) && methodsOf(each).isEmpty() : !KnownClasses.hasKnownFields(each)) {
                return new Layout(named, others, false);
            }
            for (Field field : each.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    (isProgram && !each.isHidden() ? named : others).add(slotOf(field));
                }
            }
        }
        return new Layout(named, others, true);
    }

    static boolean isLambda(Class<?> type) {
        return type.isHidden() && type.getName().contains("$$Lambda") && type.getClassLoader() instanceof ProgramLoader;
    }

    private static Slot slotOf(Field field) {
        String descriptor = field.getType().descriptorString();
        return new Slot(
                field.getName(),
                descriptor,
                MemoryCell.offsetOf(field.getDeclaringClass(), field.getName(), descriptor, /* isStatic= */ false));
    }

    /** Returns the static fields that a class of the program declares, by their names. */
    static Map<String, String> staticsOf(Class<?> type) {
        ClassShape shape = ProgramLoaders.shape(type);
        return shape == null ? Map.of() : shape.staticFields;
    }

    /**
     * A static field of the program.
     *
     * @param owner shows whose values the field's class holds; null if the class cannot hold those of another process
     */
    record StaticCell(MemoryCell value, @Nullable MemoryCell owner) {
        /** Processes can share a class, and swap its static fields when they use it. */
        boolean isOfOtherProcess() {
            Object state = owner == null ? null : owner.get();
            Guest guest = Guest.of(Thread.currentThread());
            return state != null && state != InitHooks.READY && (guest == null || state != guest.process());
        }
    }

    /** Returns a static field that a class of the program declares, or null if that field cannot be read. */
    static @Nullable StaticCell staticCell(Class<?> type, String name) {
        if (!(type.getClassLoader() instanceof ProgramLoader loader)) {
            return null;
        }
        Class<?> storage = loader.storage(type);
        ClassShape shape = ProgramLoaders.shape(storage);
        String descriptor = staticsOf(storage).get(name);
        if (shape == null || descriptor == null) {
            return null;
        }
        return new StaticCell(
                cellOf(storage, name, descriptor),
                shape.hasCheck ? cellOf(storage, ClassShape.STATE, "Ljava/lang/Object;") : null);
    }

    private static MemoryCell cellOf(Class<?> type, String name, String descriptor) {
        return MemoryCell.ofField(
                type, MemoryCell.offsetOf(type, name, descriptor, /* isStatic= */ true), descriptor.charAt(0));
    }

    /** Returns a class with all its superclasses and interfaces. */
    static Set<Class<?>> supertypesOf(Class<?> type) {
        Set<Class<?>> all = new LinkedHashSet<>(List.of(type));
        if (type.getSuperclass() != null) {
            all.addAll(supertypesOf(type.getSuperclass()));
        }
        for (Class<?> each : type.getInterfaces()) {
            all.addAll(supertypesOf(each));
        }
        return all;
    }
}
