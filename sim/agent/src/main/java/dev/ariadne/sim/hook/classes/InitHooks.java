package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Inspection;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Initializes a reusable class at every point where the JVM would initialize an ordinary one. */
public final class InitHooks {
    /** Value of {@link ClassShape#STATE} in a class that is initialized for all threads that can reach it. */
    public static final Object READY = new Object();

    /** Value of {@link ClassShape#STATE} in a class that holds the static state of the test itself, which no process sees. */
    public static final Object TEST = new Object();

    private InitHooks() {}

    /** Returns whether a class holds the static state of the current process, given the value of its {@link ClassShape#STATE} field. */
    public static boolean isReady(@Nullable Object state) {
        return state == READY || (state != null && isCurrentProcess(state));
    }

    private static boolean isCurrentProcess(Object state) {
        Guest guest = Guest.current();
        return guest != null ? guest.process() == state : state == TEST && !Inspection.isActive();
    }

    static void initialize(Class<?> type) {
        ClassLoader loader = type.getClassLoader();
        if (loader == null) {
            return;
        }
        JvmInitializers.await(type);
        ProgramLoader program = ProgramLoaders.reuser(loader);
        if (program != null) {
            Guest guest = Guest.of(Thread.currentThread());
            // Code outside the simulation must not run the program's initializers. The first real use of the class runs
            // them.
            if (guest == null || !guest.inside || (guest.actsAsDriver && !guest.isOutside())) {
                program.initialize(type);
            }
        }
    }

    /** Called before the static initializer of a test's class assigns a final field. See {@link ProgramLoader#constant}. */
    public static @Nullable Object constant(@Nullable Object value, Class<?> type, String field) {
        ProgramLoader program = ProgramLoaders.reuser(type.getClassLoader());
        return program == null || value == null ? value : program.constant(type, field, value);
    }

    /** Called before a static field is accessed by code that did not know the declaring class when it was rewritten. */
    public static void accesses(Class<?> type, String field) {
        Class<?> declaring = declaring(type, field);
        if (declaring != null) {
            initialize(declaring);
        }
    }

    /** Resolves a field as the JVM does (JVMS 5.4.3.2), among the classes of programs. */
    private static @Nullable Class<?> declaring(Class<?> type, String field) {
        ClassShape shape = ProgramLoaders.shape(type);
        if (shape == null || shape.staticFields.containsKey(field)) {
            return shape == null ? null : type;
        }
        for (Class<?> parent : type.getInterfaces()) {
            Class<?> found = declaring(parent, field);
            if (found != null) {
                return found;
            }
        }
        return type.getSuperclass() == null ? null : declaring(type.getSuperclass(), field);
    }

    // Reflection.

    public static Class<?> forName(Class<?> found, String name) {
        initialize(found);
        return found;
    }

    public static Class<?> forName(Class<?> found, String name, Class<?> caller) {
        return forName(found, name);
    }

    public static Class<?> forName(Class<?> found, String name, boolean initializes, ClassLoader loader) {
        return initializes ? forName(found, name) : found;
    }

    public static Class<?> forName(
            Class<?> found, String name, boolean initializes, ClassLoader loader, Class<?> caller) {
        return forName(found, name, initializes, loader);
    }

    public static void accesses(Field field, @Nullable Object receiver) {
        if (Modifier.isStatic(field.getModifiers())) {
            initialize(field.getDeclaringClass());
        }
    }

    /** A native method has no body in which it could initialize its class. */
    public static void invokes(Method method, @Nullable Object receiver, Object @Nullable [] arguments) {
        if (Modifier.isStatic(method.getModifiers())) {
            JvmInitializers.await(method.getDeclaringClass());
            if (Modifier.isNative(method.getModifiers())) {
                initialize(method.getDeclaringClass());
            }
        }
    }

    public static void constructs(Constructor<?> constructor, Object @Nullable [] arguments) {
        JvmInitializers.await(constructor.getDeclaringClass());
    }

    /** Serialization and mocking libraries create instances without running a constructor of the class. */
    public static void allocates(Object factory, Class<?> type, Constructor<?> inherited) {
        initialize(type);
    }

    // Method handles.

    /** Called whenever a method handle accesses a static field. */
    public static Object staticBase(Object base, Object handle) {
        if (base instanceof Class<?> type) {
            initialize(type);
        }
        return base;
    }

    public static VarHandle varHandle(
            VarHandle handle, MethodHandles.Lookup lookup, Class<?> type, String field, Class<?> fieldType) {
        accesses(type, field);
        return handle;
    }

    public static VarHandle varHandle(VarHandle handle, MethodHandles.Lookup lookup, Field field) {
        accesses(field, null);
        return handle;
    }

    public static Class<?> ensureInitialized(Class<?> result, MethodHandles.Lookup lookup, Class<?> type) {
        initialize(type);
        return result;
    }

    // sun.misc.Unsafe.

    public static void initializes(Object unsafe, @Nullable Class<?> type) {
        if (type != null) {
            initialize(type);
        }
    }

    public static boolean shouldBeInitialized(boolean real, Object unsafe, Class<?> type) {
        ClassShape shape = ProgramLoaders.shape(type);
        return (shape == null || !shape.hasCheck)
                ? real
                : !isReady(Guest.UNSAFE.getReference(type, StaticFields.stateOffset(type)));
    }

    public static Object staticFieldBase(Object real, Object unsafe, Field field) {
        Class<?> storage = storage(field);
        return storage == field.getDeclaringClass() ? real : storage;
    }

    public static long staticFieldOffset(long real, Object unsafe, Field field) {
        Class<?> storage = storage(field);
        return storage == field.getDeclaringClass() ? real : StaticFields.offset(storage, field.getName());
    }

    private static Class<?> storage(Field field) {
        Class<?> type = field.getDeclaringClass();
        ClassShape shape = ProgramLoaders.shape(type);
        ProgramLoader loader = ProgramLoaders.reuser(type.getClassLoader());
        return shape != null && shape.staticFields.containsKey(field.getName()) && loader != null
                ? loader.storage(type)
                : type;
    }

    /** Returns whether the JVM has not run the static initializer of a class yet. */
    public static boolean awaitsInitialization(Class<?> type) {
        return Guest.UNSAFE.shouldBeInitialized(type);
    }
}
