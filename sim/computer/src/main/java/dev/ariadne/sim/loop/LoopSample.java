package dev.ariadne.sim.loop;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The locals of a method at the head of one of its loops.
 *
 * @param jump the number of the loop's first backward jump in the method
 * @param slots the number of the method's slots for locals
 */
public record LoopSample(int jump, int slots, List<Local> locals) {
    /** A primitive value or a reference. Its {@code equals} and {@code hashCode} would run code of the program. */
    public record Local(int slot, long bits, @Nullable Object reference) {}
}
