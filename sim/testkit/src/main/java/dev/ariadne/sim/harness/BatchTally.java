package dev.ariadne.sim.harness;

import com.google.common.collect.Maps;
import dev.ariadne.sim.check.Reached;
import dev.ariadne.sim.nemesis.Effect;
import dev.ariadne.sim.world.Mixer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jetbrains.annotations.ApiStatus.Internal;
import org.jspecify.annotations.Nullable;

/** Adds up the runs of a batch for its {@link BatchReport}. */
@Internal
public final class BatchTally {
    final List<SeedFailure> failures = new ArrayList<>();
    int runs;
    private final Reached checks = new Reached();
    private final Reached buggify = new Reached();
    private final Reached faults = new Reached();
    private long events;
    private long nanos;
    private long hash;

    /** @param sim null if the run hung */
    public void add(@Nullable Sim sim, @Nullable SeedFailure failure) {
        runs++;
        if (failure != null) {
            failures.add(failure);
        }
        if (sim != null) {
            hash = Mixer.fold(hash, sim.world().trace().hash());
            events += sim.world().steps();
            nanos += sim.world().now();
            checks.add(sim.simulator.checks().reached());
            buggify.add(sim.simulator.buggify().fired());
            faults.add(Maps.transformValues(sim.nemesis().effects(), Effect::felt));
        }
    }

    public BatchReport report() {
        return new BatchReport(
                runs,
                failures,
                checks,
                buggify,
                faults,
                events,
                nanos,
                HexFormat.of().toHexDigits(hash));
    }
}
