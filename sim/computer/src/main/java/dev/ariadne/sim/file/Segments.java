package dev.ariadne.sim.file;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;

/** Calls the foreign memory API by reflection, because JDK 17 does not have it. */
final class Segments {
    private static final String FOREIGN = "java.lang.foreign.";

    private Segments() {}

    static Object map(FileChannel real, MapMode mode, long position, long size, Object arena) throws IOException {
        try {
            return FileChannel.class
                    .getMethod("map", MapMode.class, long.class, long.class, Class.forName(FOREIGN + "Arena"))
                    .invoke(real, mode, position, size, arena);
        } catch (InvocationTargetException e) {
            Throwable cause = Throwables.getCausalChain(e).get(1);
            Throwables.throwIfInstanceOf(cause, IOException.class);
            Throwables.throwIfUnchecked(cause);
            throw new IllegalStateException(e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static long address(Object segment) {
        return (Long) get("MemorySegment", "address", segment);
    }

    static boolean isAlive(Object segment) {
        return (Boolean) get("MemorySegment$Scope", "isAlive", get("MemorySegment", "scope", segment));
    }

    private static Object get(String type, String method, Object receiver) {
        try {
            return Class.forName(FOREIGN + type).getMethod(method).invoke(receiver);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
