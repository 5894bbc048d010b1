package dev.ariadne.sim.hook.classes;

import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.Privileged;
import dev.ariadne.sim.hook.RaceHooks;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodHandles.Lookup;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/** Makes a program's method handles for volatile fields report their synchronization, as reflective accesses do. */
public final class FieldHandles {
    private FieldHandles() {}

    public static MethodHandle found(MethodHandle found, Lookup lookup, Class<?> owner, String name, Class<?> type) {
        return ProgramLoaders.isProgram(lookup.lookupClass()) ? reporting(found) : found;
    }

    public static MethodHandle found(MethodHandle found, Lookup lookup, Field field) {
        return ProgramLoaders.isProgram(field.getDeclaringClass()) ? reporting(found) : found;
    }

    private static MethodHandle reporting(MethodHandle handle) {
        Guest.beginOutside();
        try {
            MethodHandleInfo info = Privileged.LOOKUP.revealDirect(handle);
            if (!Modifier.isVolatile(info.getModifiers())) {
                return handle;
            }
            MethodHandle report = Privileged.staticMethod(
                            RaceHooks.class, "reflects", void.class, Field.class, Object.class, boolean.class)
                    .bindTo(info.reflectAs(Field.class, Privileged.LOOKUP));
            report = MethodHandles.insertArguments(report, 1, handle.type().returnType() == void.class);
            report = Modifier.isStatic(info.getModifiers())
                    ? report.bindTo(null)
                    : report.asType(
                            report.type().changeParameterType(0, handle.type().parameterType(0)));
            return withMemberOf(handle, MethodHandles.foldArguments(handle, report));
        } catch (IllegalArgumentException notDirect) {
            return handle;
        } finally {
            Guest.endOutside();
        }
    }

    /** Returns a handle that {@link Lookup#revealDirect} treats like the original. */
    private static MethodHandle withMemberOf(MethodHandle original, MethodHandle wrapper) {
        try {
            Class<?> member = Class.forName("java.lang.invoke.MemberName");
            return (MethodHandle) Privileged.method(
                            MethodHandle.class, "withInternalMemberName", MethodHandle.class, member, boolean.class)
                    .invoke(
                            wrapper,
                            Privileged.method(MethodHandle.class, "internalMemberName", member)
                                    .invoke(original),
                            false);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
