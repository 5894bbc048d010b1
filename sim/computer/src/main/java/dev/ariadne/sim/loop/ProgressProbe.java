package dev.ariadne.sim.loop;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds out whether a loop keeps changing the variables of its own condition. */
final class ProgressProbe implements Probe {
    private static final int CHANGES = 2;

    /** The probe reads only the values that are nearest to the loop's variables, such as the head of a queue. */
    private static final int VALUES_MAX = 256;

    private int changes;
    private long hash;
    private List<Long> steppedLocals = List.of();
    private @Nullable Identities objects;

    @Override
    public Answer add(LoopCode code, LoopSample sample, boolean hasReadInput) {
        LoopState state = LoopState.read(code.condition.inputs(), code.condition.localsOf(sample), VALUES_MAX);
        List<Long> stepped = code.select(sample, code.condition.slice::steps).stream()
                .map(LoopSample.Local::bits)
                .toList();
        if (objects != null) {
            // Any other variable may only be a copy of the time.
            boolean hasChanged = hasReadInput
                    ? !stepped.equals(steppedLocals)
                    : state.hash() != hash || !objects.areOf(state.objects());
            if (!hasChanged || ++changes == CHANGES) {
                return hasChanged ? Answer.YES : Answer.NO;
            }
        }
        hash = state.hash();
        steppedLocals = stepped;
        objects = new Identities(state.objects());
        return Answer.OPEN;
    }
}
