package dev.ariadne.sim.suite.requests;

import com.google.common.collect.Multimaps;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Orders the calls that can be replayed, so that each endpoint gets its turn before any endpoint gets a further one. Among the calls of an endpoint,
 * those come first that write with other statements than the earlier ones, or that may have met a limit such as the last free seat.
 */
public final class CallQueue {
    private final List<Deque<CallId>> byEndpoint = new ArrayList<>();

    /** The priority of a call, the highest first. */
    private enum Interest {
        /** The service has rejected the test's next call of the endpoint. */
        PRECEDES_REJECTION,
        HAS_NEW_WRITES,
        IS_LAST_OF_SEVERAL,
        OTHER
    }

    private record Ranked(CallId id, Interest interest) {}

    /**
     * @param calls in the order in which the tests have sent them
     * @param isPending selects the calls that enter the queue. The other calls still affect the order.
     */
    public CallQueue(Collection<Call> calls, Predicate<CallId> isPending) {
        Multimaps.asMap(Multimaps.index(calls, call -> call.id().endpoint()))
                .values()
                .forEach(own -> byEndpoint.add(ranked(own)));
        byEndpoint.forEach(own -> own.removeIf(isPending.negate()));
    }

    private static Deque<CallId> ranked(List<Call> calls) {
        Set<List<String>> known = new HashSet<>();
        List<Ranked> all = new ArrayList<>();
        for (int index = 0; index < calls.size(); index++) {
            Call call = calls.get(index);
            if (call.obstacle() != Call.Obstacle.NONE) {
                continue;
            }
            boolean isLast = index + 1 == calls.size()
                    || !calls.get(index + 1).id().test().equals(call.id().test());
            Interest interest = isLast && call.id().number() > 1 ? Interest.IS_LAST_OF_SEVERAL : Interest.OTHER;
            if (!call.writes().isEmpty() && known.add(call.writes())) {
                interest = Interest.HAS_NEW_WRITES;
            }
            if (!isLast && calls.get(index + 1).obstacle() == Call.Obstacle.REJECTED) {
                interest = Interest.PRECEDES_REJECTION;
            }
            all.add(new Ranked(call.id(), interest));
        }
        return new ArrayDeque<>(all.stream()
                .sorted(Comparator.comparing(Ranked::interest))
                .map(Ranked::id)
                .toList());
    }

    /** Removes and returns up to the given number of calls of each endpoint. */
    public List<CallId> take(int perEndpoint) {
        List<CallId> taken = new ArrayList<>();
        for (Deque<CallId> calls : byEndpoint) {
            for (int count = 0; count < perEndpoint && !calls.isEmpty(); count++) {
                taken.add(calls.remove());
            }
        }
        return taken;
    }
}
