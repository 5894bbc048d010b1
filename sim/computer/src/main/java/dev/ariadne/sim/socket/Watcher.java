package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/** A level-triggered epoll set: it reports a descriptor for as long as that descriptor is ready. */
final class Watcher extends Descriptor {
    // Operations and error numbers of Linux.
    private static final int ADD = 1;
    private static final int REMOVE = 2;
    private static final int NO_ENTRY = 2;
    private static final int EXISTS = 17;

    private static final int[] NONE = new int[0];

    private final TreeMap<Integer, Watched> all = new TreeMap<>();

    /** The number of transfers that the process had made when it last waited on this set. */
    long transfersSeen;

    /** The number of consecutive selections that returned at once, although no socket or pipe was ready. */
    int idleSelections;

    private static final class Watched {
        final Descriptor descriptor;
        int bits;

        Watched(Descriptor descriptor) {
            this.descriptor = descriptor;
        }

        int ready() {
            return bits == 0 ? 0 : descriptor.readyNow() & (bits | NetCalls.ERROR | NetCalls.HANG_UP);
        }
    }

    int watch(int operation, int number, Descriptor descriptor, int bits) {
        Watched there = all.get(number);
        if (operation == ADD ? there != null : there == null) {
            return operation == ADD ? EXISTS : NO_ENTRY;
        }
        if (operation == REMOVE) {
            forget(number);
            return 0;
        }
        if (there == null) {
            there = new Watched(descriptor);
            all.put(number, there);
            descriptor.watchers.add(this);
        }
        there.bits = bits;
        if (there.ready() != 0) {
            changed();
        }
        return 0;
    }

    /** Removes a descriptor from the set, if it is present. */
    void forget(int number) {
        Watched there = all.remove(number);
        if (there != null) {
            there.descriptor.watchers.remove(this);
        }
    }

    /** Returns up to the given number of ready descriptors. In the array, each descriptor number is followed by its ready bits. */
    int[] collect(int most) {
        int[] found = NONE;
        int length = 0;
        for (Map.Entry<Integer, Watched> entry : all.entrySet()) {
            Watched watched = entry.getValue();
            int ready = watched.ready();
            if (ready != 0 && length < 2 * most) {
                found = length < found.length ? found : Arrays.copyOf(found, 2 * length + 2);
                found[length++] = entry.getKey();
                found[length++] = ready;
                watched.bits = (watched.bits & NetCalls.ONCE) == 0 ? watched.bits : 0;
            }
        }
        return length == found.length ? found : Arrays.copyOf(found, length);
    }

    /** Returns whether a result of {@link #collect} contains nothing except the selector's own wake-up signal. */
    boolean isIdle(int[] ready) {
        Watched first = ready.length == 2 ? all.get(ready[0]) : null;
        return ready.length == 0 || (first != null && first.descriptor instanceof Signal);
    }

    @Override
    int ready() {
        for (Watched watched : all.values()) {
            if (watched.ready() != 0) {
                return NetCalls.IN;
            }
        }
        return 0;
    }

    @Override
    void close() {
        all.values().forEach(watched -> watched.descriptor.watchers.remove(this));
        all.clear();
    }
}
