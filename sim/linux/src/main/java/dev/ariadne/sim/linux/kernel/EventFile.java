package dev.ariadne.sim.linux.kernel;

import dev.ariadne.sim.linux.tracer.Memory;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** An eventfd: a counter that is readable while it is positive. */
class EventFile extends Description {
    private final boolean isSemaphore;
    long count;

    EventFile(long count, boolean isSemaphore) {
        super(O_RDWR);
        this.count = count;
        this.isSemaphore = isSemaphore;
    }

    final void add(long amount) {
        count += amount;
        changes.signal();
    }

    @Override
    int events() {
        return count == 0 ? OUT : IN | OUT;
    }

    @Override
    byte @Nullable [] read(int most) throws IOException {
        Errno.EINVAL.unless(most >= 8);
        if (count == 0) {
            return null;
        }
        long taken = isSemaphore ? 1 : count;
        count -= taken;
        return Memory.struct(8).putLong(taken).array();
    }

    @Override
    int write(byte[] data) throws IOException {
        Errno.EINVAL.unless(data.length >= 8);
        add(Memory.struct(8).put(data, 0, 8).getLong(0));
        return 8;
    }
}
