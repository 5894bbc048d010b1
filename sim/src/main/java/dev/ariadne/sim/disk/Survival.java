package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Draws;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which unsynced changes survive a power loss, and counts the lost ones. A quarter of the files lose all such
 * changes, a quarter lose none, and in the others each sector or block is chosen independently.
 */
final class Survival {
    private final @Nullable Draws draws;
    private int mood;

    /** How many changes did not survive. */
    private long lost;

    Survival(@Nullable Draws draws) {
        this.draws = draws;
    }

    /** Returns the worst case, in which only durable changes survive. */
    static Survival worst() {
        return new Survival(null);
    }

    /** Returns whether this is an actual power loss, and not an oracle's worst case. */
    boolean isDrawn() {
        return draws != null;
    }

    long lost() {
        return lost;
    }

    /** Moves on to the next file, or to the directories. */
    void next() {
        mood = draws == null ? 0 : draws.nextInt(4);
    }

    /**
     * Returns how many of {@code count} consecutive changes survive. At least the first {@code certain} changes
     * survive.
     */
    int prefix(int certain, int count) {
        int survive = draw(certain, count);
        lost += count - survive;
        return survive;
    }

    /** Returns how many sectors of a block the device has written. It writes a block from the front, and rarely stops inside one. */
    int sectorsWritten(int sectors) {
        if (draws == null || mood == 0) {
            return 0;
        }
        if (mood == 3 && draws.chance(0.25)) {
            return draws.nextInt(1, sectors);
        }
        return mood == 1 || draws.chance(0.5) ? sectors : 0;
    }

    /** Counts changes that did not survive. */
    void lose(int count) {
        lost += count;
    }

    private int draw(int certain, int count) {
        if (draws == null || mood == 0 || certain == count) {
            return certain;
        }
        return mood == 1 ? count : draws.nextInt(certain, count + 1);
    }
}
