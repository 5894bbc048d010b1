package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.security.CodeSource;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives the simulator access to the protected methods and the fields of any class loader. None of these methods runs a subclass's code. */
public final class LoaderInternals {
    private static final MethodHandle FIND_LOADED =
            Privileged.special(ClassLoader.class, "findLoadedClass", Class.class, String.class);
    private static final MethodHandle DEFINE_CLASS = Privileged.special(
            ClassLoader.class,
            "defineClass",
            Class.class,
            String.class,
            byte[].class,
            int.class,
            int.class,
            ProtectionDomain.class);
    private static final MethodHandle DEFINE_PACKAGE = Privileged.special(
            ClassLoader.class,
            "definePackage",
            Package.class,
            String.class,
            String.class,
            String.class,
            String.class,
            String.class,
            String.class,
            String.class,
            URL.class);

    private LoaderInternals() {}

    public static @Nullable Class<?> findLoadedClass(ClassLoader loader, String name) {
        try {
            return (Class<?>) FIND_LOADED.invokeExact(loader, name);
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    public static Class<?> defineClass(ClassLoader loader, String name, byte[] file, ProtectionDomain domain) {
        try {
            return (Class<?>) DEFINE_CLASS.invokeExact(loader, name, file, 0, file.length, domain);
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    /** @param attributes the title, version and vendor of the specification, and then those of the implementation */
    public static void definePackage(ClassLoader loader, String name, List<@Nullable String> attributes) {
        try {
            Package unused = (Package) DEFINE_PACKAGE.invokeExact(
                    loader,
                    name,
                    attributes.get(0),
                    attributes.get(1),
                    attributes.get(2),
                    attributes.get(3),
                    attributes.get(4),
                    attributes.get(5),
                    (URL) null); // the package is not sealed
        } catch (Throwable e) {
            throw Privileged.rethrow(e);
        }
    }

    /** Replaces the location of a domain with an equal URL object. */
    public static void relocate(ProtectionDomain domain, URL location) {
        Guest.UNSAFE.putReference(
                domain.getCodeSource(), Guest.UNSAFE.objectFieldOffset(CodeSource.class, "location"), location);
    }

    /** Copies the state of a loader to another loader of the same class. The JVM's record of the defined classes is not copied. */
    public static void copyState(ClassLoader from, ClassLoader to) {
        for (Field field : fieldsOfSubclasses(from)) {
            copy(from, to, Guest.UNSAFE.objectFieldOffset(field), field.getType());
        }
        for (String name : List.of("packageAssertionStatus", "classAssertionStatus")) {
            copy(from, to, Guest.UNSAFE.objectFieldOffset(ClassLoader.class, name), Object.class);
        }
        copy(from, to, Guest.UNSAFE.objectFieldOffset(ClassLoader.class, "defaultAssertionStatus"), boolean.class);
    }

    private static void copy(Object from, Object to, long offset, Class<?> type) {
        if (!type.isPrimitive()) {
            Guest.UNSAFE.putReference(to, offset, Guest.UNSAFE.getReference(from, offset));
            return;
        }
        int size = Guest.UNSAFE.arrayIndexScale(type.arrayType());
        for (int i = 0; i < size; i++) {
            Guest.UNSAFE.putByte(to, offset + i, Guest.UNSAFE.getByte(from, offset + i));
        }
    }

    /** Drops a loader's references to the objects of its process. */
    public static void clearState(ClassLoader loader) {
        for (Field field : fieldsOfSubclasses(loader)) {
            if (!field.getType().isPrimitive()) {
                Guest.UNSAFE.putReference(loader, Guest.UNSAFE.objectFieldOffset(field), null);
            }
        }
    }

    private static List<Field> fieldsOfSubclasses(ClassLoader loader) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> type = loader.getClass(); type != ClassLoader.class; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    fields.add(field);
                }
            }
        }
        return fields;
    }
}
