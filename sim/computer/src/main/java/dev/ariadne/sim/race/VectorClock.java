package dev.ariadne.sim.race;

import java.util.Arrays;

/** An immutable map from the slots of threads to their logical times. */
final class VectorClock {
    static final VectorClock ZERO = new VectorClock(new int[0]);

    private final int[] times;
    final int sum;

    private VectorClock(int[] times) {
        this.times = times;
        int total = 0;
        for (int time : times) {
            total += time;
        }
        sum = total;
    }

    int timeOf(int slot) {
        return slot < times.length ? times[slot] : 0;
    }

    VectorClock advancedTo(int slot, int time) {
        int[] copy = Arrays.copyOf(times, Math.max(times.length, slot + 1));
        copy[slot] = Math.max(copy[slot], time);
        return new VectorClock(copy);
    }

    VectorClock join(VectorClock other) {
        if (other.sum > sum) {
            return other.join(this);
        } else if (other == this || includes(other)) {
            return this;
        }
        int[] joined = new int[Math.max(times.length, other.times.length)];
        for (int slot = 0; slot < joined.length; slot++) {
            joined[slot] = Math.max(timeOf(slot), other.timeOf(slot));
        }
        return new VectorClock(joined);
    }

    private boolean includes(VectorClock other) {
        for (int slot = 0; slot < other.times.length; slot++) {
            if (other.times[slot] > timeOf(slot)) {
                return false;
            }
        }
        return true;
    }
}
