package dev.ariadne.sim.suite.requests;

import java.util.List;

/** The calls that a run explores, and the experiments that each of them gets. */
public record Selection(List<CallId> calls, Scope scope) {
    /** Selects no call, for a run that only lists them. */
    public static final Selection NONE = new Selection(List.of(), Scope.ALL);

    /** The races with other requests cost several times as much as the remaining experiments, so the search can postpone them. */
    public enum Scope {
        /** The race with the request's own copy, and the failures between its commits. */
        OWN,
        /** The races with the test's other requests and with deletions. */
        PARTNERS,
        ALL
    }
}
