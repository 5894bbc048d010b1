package dev.ariadne.sim.engine.cause;

import dev.ariadne.sim.world.Chronicle;
import java.util.List;

/** An analysis that an optional module adds to a traced run with {@link dev.ariadne.sim.world.Trace#attach}. */
public interface CauseFinder {
    /** Returns the occurrences of a pattern in a run, which may have passed. */
    List<Cause> find(Chronicle chronicle);
}
