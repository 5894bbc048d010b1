package dev.ariadne.sim.machine;

import dev.ariadne.sim.file.IoCall;
import dev.ariadne.sim.file.ProcessServices;
import dev.ariadne.sim.hook.Guest;
import dev.ariadne.sim.hook.MappingHooks;
import dev.ariadne.sim.process.ThreadedHost;
import java.io.IOException;
import java.nio.MappedByteBuffer;

/** The services that the files of a process get from its simulated threads. */
final class ThreadServices implements ProcessServices {
    private final ThreadedHost host;

    ThreadServices(ThreadedHost host) {
        this.host = host;
    }

    @Override
    public <T> T outside(IoCall<T> call) throws IOException {
        Guest.beginOutside();
        try {
            return call.run();
        } finally {
            Guest.endOutside();
        }
    }

    @Override
    public long address(MappedByteBuffer buffer) {
        return MappingHooks.address(buffer);
    }

    @Override
    public MappedByteBuffer expose(MappedByteBuffer real, Runnable unmapped) {
        return MappingHooks.expose(real, unmapped);
    }

    @Override
    public void after(long nanos, Runnable action) {
        host.after(nanos, action);
    }

    @Override
    public long nanoTime() {
        return host.now();
    }

    @Override
    public void unpark(Thread thread) {
        Guest guest = Guest.of(thread);
        if (guest != null) {
            guest.unpark();
        }
    }
}
