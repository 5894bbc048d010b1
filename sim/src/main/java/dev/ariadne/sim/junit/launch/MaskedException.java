package dev.ariadne.sim.junit.launch;

import com.google.common.base.Throwables;
import dev.ariadne.sim.text.Secrets;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Removes the {@link Secrets} from an exception that JUnit receives. Build tools print such an exception, and copy it into their reports. */
public final class MaskedException {
    /** The causes of an exception can form a cycle. */
    private static final int DEPTH_MAX = 8;

    private MaskedException() {}

    /** Returns the exception itself if it has no secret. Otherwise returns a copy that fails or aborts the test in the same way. */
    public static Throwable of(Throwable thrown) {
        return Secrets.isIn(thrown.getMessage() + "\n" + Throwables.getStackTraceAsString(thrown))
                ? copy(thrown, 1)
                : thrown;
    }

    /** Throws the result of {@link #of}, if that is a copy. */
    public static void throwIfSecret(Throwable thrown) {
        Throwable masked = of(thrown);
        if (!masked.equals(thrown)) {
            Throwables.throwIfUnchecked(masked);
        }
    }

    private static Throwable copy(Throwable thrown, int depth) {
        Throwable copy = thrown instanceof TestAbortedException
                ? new TestAbortedException(Secrets.mask(String.valueOf(thrown.getMessage())))
                : thrown instanceof AssertionError
                        ? new AssertionError(Secrets.mask(thrown.toString()))
                        : new RuntimeException(Secrets.mask(thrown.toString()));
        copy.setStackTrace(thrown.getStackTrace());
        if (depth < DEPTH_MAX) {
            Stream.ofNullable(thrown.getCause()).forEach(cause -> copy.initCause(copy(cause, depth + 1)));
            Stream.of(thrown.getSuppressed()).forEach(other -> copy.addSuppressed(copy(other, depth + 1)));
        }
        return copy;
    }
}
