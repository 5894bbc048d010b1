package dev.ariadne.sim.disk;

import dev.ariadne.sim.world.Draws;
import org.jspecify.annotations.Nullable;

/**
 * Chooses which unsynced changes survive a power loss, and counts the lost ones. A quarter of the files lose all such
 * changes, a quarter lose none, and in the remaining files each sector or block survives or is lost independently.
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

    /** Returns true for an actual power loss, and false for the worst case that an oracle requests. */
    boolean isDrawn() {
        return draws != null;
    }

    long lost() {
        return lost;
    }

    /** Starts the choices for the next file, or for the directories. */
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

    /**
     * Returns how many sectors of a block the device has written. The device writes the sectors of a block in order, and rarely
     * stops in the middle of a block.
     */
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
