package dev.ariadne.sim.socket;

import dev.ariadne.sim.hook.NetCalls;
import java.util.Arrays;
import java.util.Iterator;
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

    /** The members that may be ready. Any other member was not ready when it was last examined, and has not changed since then. */
    private final TreeMap<Integer, Watched> candidates = new TreeMap<>();

    /** The number of transfers that the process had made when it last waited on this set. */
    long transfersSeen;

    /** The number of consecutive selections that returned at once, although no socket or pipe was ready. */
    int idleSelections;

    /** The membership of one descriptor in this set. */
    final class Watched {
        private final int number;
        private final Descriptor descriptor;
        private int bits;
        private boolean isCandidate;

        private Watched(int number, Descriptor descriptor) {
            this.number = number;
            this.descriptor = descriptor;
        }

        Watcher watcher() {
            return Watcher.this;
        }

        void mayBeReady() {
            if (!isCandidate) {
                isCandidate = true;
                candidates.put(number, this);
            }
            touch();
        }

        private int ready() {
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
            there = new Watched(number, descriptor);
            all.put(number, there);
            descriptor.watchers.add(there);
        }
        there.bits = bits;
        there.mayBeReady();
        if (there.ready() != 0) {
            changed();
        }
        return 0;
    }

    /** Removes a descriptor from the set, if it is present. */
    void forget(int number) {
        Watched there = all.remove(number);
        if (there != null) {
            candidates.remove(number);
            there.descriptor.watchers.remove(there);
        }
    }

    /** Returns up to the given number of ready descriptors. In the array, each descriptor number is followed by its ready bits. */
    int[] collect(int most) {
        int[] found = NONE;
        int length = 0;
        for (Iterator<Watched> each = candidates.values().iterator(); each.hasNext() && length < 2 * most; ) {
            Watched watched = each.next();
            int ready = watched.ready();
            if (ready == 0) {
                watched.isCandidate = false;
                each.remove();
            } else {
                found = length < found.length ? found : Arrays.copyOf(found, 2 * length + 2);
                found[length++] = watched.number;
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
        for (Watched watched : candidates.values()) {
            if (watched.ready() != 0) {
                return NetCalls.IN;
            }
        }
        return 0;
    }

    @Override
    void close() {
        all.values().forEach(watched -> watched.descriptor.watchers.remove(watched));
        all.clear();
        candidates.clear();
    }
}
