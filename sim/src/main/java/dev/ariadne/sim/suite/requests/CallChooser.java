package dev.ariadne.sim.suite.requests;

import dev.ariadne.sim.suite.requests.Selection.Scope;
import java.util.List;
import java.util.Optional;

/** Decides during a run which calls it explores. The run records the decisions as a {@link Selection}, so that a replay can repeat them. */
public interface CallChooser {
    /** Returns whether to save the rows before a call. Without them, the call cannot be explored. */
    boolean selects(CallId call);

    /** Receives a selected call when the service has handled it. */
    default void handled(Call call) {}

    /**
     * Returns the scope of the next exploration of a selected call, if it gets one. The call's test has just ended.
     *
     * @param earlier the conclusions of the call's earlier explorations in this run
     */
    Optional<Scope> nextScope(CallId call, List<Conclusion> earlier);

    default void concluded(Conclusion conclusion) {}

    /** Returns whether the current exploration must stop. No further exploration may then begin. */
    boolean isSpent();

    /** Returns whether the run may end before its tests do. */
    boolean isComplete(List<Conclusion> concluded);
}
