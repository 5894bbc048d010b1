package dev.ariadne.sim.nemesis;

import static com.google.common.base.Preconditions.checkArgument;

import org.jetbrains.annotations.ApiStatus.Internal;

/** Says where the faults of a {@linkplain RunSpec run} come from. The plan of the finished run lists all its faults, and replays it. */
@Internal
public sealed interface Branch {
    /** The seed chooses the settings and all faults. */
    record Fresh() implements Branch {}

    /** The seed chooses the settings, but no faults. */
    record Calm() implements Branch {}

    /** The seed chooses the settings, and the sweep has chosen the faults. */
    record Swept(Script script) implements Branch {}

    /** The run follows a plan up to a simulated time, and generates its faults from then on. */
    record Continued(long generatesFrom) implements Branch {
        public Continued {
            checkArgument(generatesFrom > 0, "a branch must begin after time zero");
        }
    }

    /** The run takes its settings and all faults from a plan. */
    record Replay() implements Branch {}
}
