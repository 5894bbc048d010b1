package dev.ariadne.sim.machine;

import dev.ariadne.sim.world.Mixer;
import java.util.HashMap;
import java.util.Map;

/**
 * The identity hashes of one process. Each class has its own counter, so an extra object that the JDK creates in a cold JVM does not change the
 * hashes of other classes' objects.
 */
final class IdentityHashes {
    private final long seed;
    private final Map<Integer, int[]> counts = new HashMap<>();

    IdentityHashes(long seed) {
        this.seed = seed;
    }

    int next(int kind) {
        int count = ++counts.computeIfAbsent(kind, any -> new int[1])[0];
        return (int) Mixer.mix(Mixer.fold(Mixer.fold(seed, kind), count));
    }
}
