package dev.ariadne.sim.hook;

import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;

/** Replaces the {@code super} calls that subclasses of {@link RandomAccessFile} make to its native methods. */
public final class SuperFileHooks {
    private static final MethodHandle POINTER = real("getFilePointer", MethodType.methodType(long.class));
    private static final MethodHandle LENGTH = real("length", MethodType.methodType(long.class));
    private static final MethodHandle SET_LENGTH = real("setLength", MethodType.methodType(void.class, long.class));

    private SuperFileHooks() {}

    private static MethodHandle real(String name, MethodType type) {
        try {
            return TrustedLookup.LOOKUP.findSpecial(RandomAccessFile.class, name, type, RandomAccessFile.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    public static long getFilePointer(RandomAccessFile file) throws Throwable {
        FileHandle handle = StreamHooks.handleOf(file);
        return handle == null ? (long) POINTER.invokeExact(file) : handle.position();
    }

    public static long length(RandomAccessFile file) throws Throwable {
        FileHandle handle = StreamHooks.handleOf(file);
        return handle == null ? (long) LENGTH.invokeExact(file) : handle.length();
    }

    public static void setLength(RandomAccessFile file, long length) throws Throwable {
        FileHandle handle = StreamHooks.handleOf(file);
        if (handle == null) {
            SET_LENGTH.invokeExact(file, length);
        } else {
            handle.setLength(length);
        }
    }
}
