package dev.ariadne.sim.batch;

import dev.ariadne.sim.nemesis.DiskCallLog;
import dev.ariadne.sim.nemesis.Plan;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The facts about a run that a {@link Search} and its {@link Strategy} need. */
public interface FinishedRun {
    /** Returns the plan that replays the run. */
    Plan plan();

    Trace trace();

    /** Returns null if the run passed or was skipped. */
    @Nullable
    FailureKind kind();

    boolean hasPassed();

    List<DiskCallLog.Call> diskCalls();
}
