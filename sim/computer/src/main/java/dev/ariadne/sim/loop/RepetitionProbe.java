package dev.ariadne.sim.loop;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds out whether the whole state of a loop repeats. Reading that state is expensive, so the probe first waits for the locals to repeat. */
final class RepetitionProbe implements Probe {
    /** The first samples may have other objects with the same content, because each iteration can create new ones. */
    private static final int SAMPLES_WITH_NEW_OBJECTS = 3;

    /** A state that has had this many values probably contains a counter. */
    private static final int STATES_MAX = 1_024;

    private final Set<Long> hashes = new HashSet<>();
    private long valuesLeft;
    private int samples;
    private long firstBits;
    private @Nullable Identities firstObjects;

    /** @param valuesMax limits the values that all samples read together */
    RepetitionProbe(long valuesMax) {
        valuesLeft = valuesMax;
    }

    @Override
    public Answer add(LoopCode code, LoopSample sample, boolean hasReadInput) {
        List<LoopSample.Local> locals = code.effects.localsOf(sample);
        long bits = 0;
        for (LoopSample.Local local : locals) {
            bits = 31 * bits + local.bits();
        }
        if (firstObjects == null) {
            firstBits = bits;
            firstObjects = new Identities(objectsOf(locals));
            return Answer.OPEN;
        } else if (hasReadInput) {
            return Answer.NO;
        } else if (bits != firstBits
                || (++samples > SAMPLES_WITH_NEW_OBJECTS && !firstObjects.areOf(objectsOf(locals)))) {
            return Answer.OPEN;
        }
        LoopState state = LoopState.read(code.effects.inputs(), locals, valuesLeft);
        valuesLeft -= state.values();
        if (!state.isComplete() || hashes.size() == STATES_MAX) {
            return Answer.NO;
        }
        return hashes.add(state.hash()) ? Answer.OPEN : Answer.YES;
    }

    private static List<Object> objectsOf(List<LoopSample.Local> locals) {
        List<Object> objects = new ArrayList<>();
        for (LoopSample.Local local : locals) {
            Object reference = local.reference();
            if (reference != null) {
                objects.add(reference);
            }
        }
        return objects;
    }
}
