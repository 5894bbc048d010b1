package dev.ariadne.sim.machine;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/** Finds the entry point of a program by the rules of the running JDK's launcher. */
final class MainMethod {
    /** Whether main may be an instance method, need not be public and may omit its parameter. */
    private static final boolean IS_FLEXIBLE = Runtime.version().feature() >= 25;

    private MainMethod() {}

    /** Reports that a program cannot be started. It always fails the run. */
    static final class LaunchError extends Error {
        private static final long serialVersionUID = 1;

        LaunchError(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** Returns a handle that takes the program's arguments and runs it. */
    static MethodHandle find(String className, ClassLoader loader) throws IllegalAccessException {
        try {
            Class<?> type = loader.loadClass(className);
            Method main = declared(type, String[].class);
            if (main == null && IS_FLEXIBLE) {
                main = declared(type);
            }
            if (main == null) {
                throw new LaunchError(
                        "main class " + className + " has no method public static void main(String[])", null);
            }
            main.setAccessible(true);
            MethodHandle handle = MethodHandles.lookup().unreflect(main);
            if (!Modifier.isStatic(main.getModifiers())) {
                MethodHandle create = constructor(type);
                handle = MethodHandles.collectArguments(
                        handle, 0, create.asType(create.type().changeReturnType(main.getDeclaringClass())));
            }
            return main.getParameterCount() == 0 ? MethodHandles.dropArguments(handle, 0, String[].class) : handle;
        } catch (ClassNotFoundException e) {
            throw new LaunchError(
                    "main class " + className
                            + " was not found. Check its fully qualified name and the test's class path.",
                    null);
        } catch (LinkageError e) {
            throw new LaunchError("main class " + className + " cannot be loaded: " + e, e);
        }
    }

    private static @Nullable Method declared(Class<?> type, Class<?>... parameters) {
        try {
            return ifLaunchable(type.getMethod("main", parameters));
        } catch (NoSuchMethodException e) {
            return IS_FLEXIBLE ? nonPublic(type, parameters) : null;
        }
    }

    private static @Nullable Method nonPublic(Class<?> type, Class<?>... parameters) {
        try {
            return ifLaunchable(type.getDeclaredMethod("main", parameters));
        } catch (NoSuchMethodException e) {
            Class<?> parent = type.getSuperclass();
            return parent == null ? null : nonPublic(parent, parameters);
        }
    }

    private static @Nullable Method ifLaunchable(Method main) {
        int modifiers = main.getModifiers();
        boolean isAllowed = IS_FLEXIBLE ? !Modifier.isPrivate(modifiers) : Modifier.isStatic(modifiers);
        return isAllowed && main.getReturnType() == void.class ? main : null;
    }

    private static MethodHandle constructor(Class<?> type) throws IllegalAccessException {
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (constructor.getParameterCount() == 0
                    && !Modifier.isPrivate(constructor.getModifiers())
                    && !Modifier.isAbstract(type.getModifiers())) {
                constructor.setAccessible(true);
                return MethodHandles.lookup().unreflectConstructor(constructor);
            }
        }
        throw new LaunchError(
                "main class " + type.getName() + " has an instance main method, so it must be concrete"
                        + " and have a non-private constructor without parameters",
                null);
    }
}
