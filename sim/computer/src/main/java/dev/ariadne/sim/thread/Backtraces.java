package dev.ariadne.sim.thread;

import dev.ariadne.sim.world.Mixer;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the current stack by the raw backtrace that HotSpot stores in an exception. Unlike a stack walk, this creates no object for each frame
 * and looks up no line. The backtrace is a chain of chunks, each with arrays of method numbers, bytecode positions and classes. That format is private,
 * and JVM options can shorten it, so this class tests it before the first use.
 */
final class Backtraces {
    private static final int TESTED_DEPTH = 400;

    private static final @Nullable VarHandle BACKTRACE = findUsableField();

    private Backtraces() {}

    /** Returns a hash of the current stack, which is valid only in this JVM. Returns nothing if the backtrace is unusable or may be truncated. */
    static OptionalLong fingerprint() {
        return BACKTRACE == null ? OptionalLong.empty() : fingerprint(BACKTRACE);
    }

    private static OptionalLong fingerprint(VarHandle backtrace) {
        long hash = 0;
        int depth = 0;
        Object first = backtrace.get(new Throwable());
        for (Object[] chunk = (Object[]) first; chunk != null; chunk = next(chunk)) {
            short[] methods = (short[]) chunk[0];
            int[] positions = (int[]) chunk[1];
            Object[] classes = (Object[]) chunk[2];
            for (int i = 0; i < classes.length && classes[i] instanceof Class<?> type; i++, depth++) {
                hash = Mixer.fold(
                        Mixer.fold(hash, type.getName().hashCode()), ((long) methods[i] << 32) + positions[i]);
            }
        }
        return depth < TESTED_DEPTH ? OptionalLong.of(hash) : OptionalLong.empty();
    }

    /** The position of the link differs between JDK versions. */
    private static Object @Nullable [] next(Object[] chunk) {
        for (int i = 3; i < chunk.length; i++) {
            if (chunk[i] instanceof Object[] link && link.length == chunk.length) {
                return link;
            }
        }
        return null;
    }

    private static @Nullable VarHandle findUsableField() {
        try {
            VarHandle field = MethodHandles.privateLookupIn(Throwable.class, MethodHandles.lookup())
                    .findVarHandle(Throwable.class, "backtrace", Object.class);
            OptionalLong ofThisLine = fingerprint(field);
            boolean separatesLines = !ofThisLine.equals(fingerprint(field));
            return separatesLines && seesDeepStack(field, TESTED_DEPTH) ? field : null;
        } catch (ReflectiveOperationException | RuntimeException e) {
            return null;
        }
    }

    private static boolean seesDeepStack(VarHandle field, int frames) {
        return frames == 0 ? fingerprint(field).isEmpty() : seesDeepStack(field, frames - 1);
    }
}
