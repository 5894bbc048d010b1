package dev.ariadne.sim.suite.requests;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The calls before which a run saves the rows, and the explorations that each of them gets.
 *
 * @param scopes has the scope of each exploration of a call, in their order. A call without a scope only has its rows saved.
 */
public record Selection(Map<CallId, List<Scope>> scopes) {
    /** Selects no call, for a run that only lists them. */
    public static final Selection NONE = new Selection(Map.of());

    /** The races with other requests cost several times as much as the remaining experiments, so the search can postpone them. */
    public enum Scope {
        /** The race with the request's own copy, and the failures at its commits. */
        OWN,
        /** The races with the test's other requests and with deletions. */
        PARTNERS,
        ALL
    }

    public Selection {
        scopes = ImmutableMap.copyOf(Maps.transformValues(scopes, List::copyOf));
    }

    /** Gives each call one exploration. */
    public static Selection of(List<CallId> calls, Scope scope) {
        return new Selection(Maps.toMap(calls, any -> List.of(scope)));
    }

    public Set<CallId> calls() {
        return scopes.keySet();
    }

    public List<Scope> scopesOf(CallId call) {
        return scopes.getOrDefault(call, List.of());
    }
}
