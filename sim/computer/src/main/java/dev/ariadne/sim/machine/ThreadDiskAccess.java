package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.DiskAccess;
import dev.ariadne.sim.file.IoCall;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.process.ThreadedHost;
import dev.ariadne.sim.thread.SimThread;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Blocks a simulated thread until its disk operation completes. Other callers, such as the test, do not wait. */
final class ThreadDiskAccess implements DiskAccess {
    private final ThreadedHost host;

    ThreadDiskAccess(ThreadedHost host) {
        this.host = host;
    }

    /** The result of an operation. */
    private static final class Outcome<T> {
        @Nullable
        T result;

        @Nullable
        IOException failure;
    }

    @Override
    public <T> T call(IoCall<T> call) throws IOException {
        SimThread thread = Guest.of(Thread.currentThread()) instanceof SimThread simulated ? simulated : null;
        Outcome<T> outcome = new Outcome<>();
        Runnable calls = () -> {
            try {
                outcome.result = call.run();
            } catch (IOException e) {
                outcome.failure = e;
            }
        };
        if (thread == null) {
            host.useDisk(calls, () -> {});
        } else {
            thread.useDisk(calls);
        }
        if (outcome.failure != null) {
            throw outcome.failure;
        }
        return Objects.requireNonNull(outcome.result);
    }
}
