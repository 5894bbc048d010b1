package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import java.util.List;
import java.util.Optional;

/**
 * Generates the random pauses of a client. A client is idle at most times, so each pause begins right after one of its requests. The client later acts
 * on a response that has become old, such as the grant of a lease. The pauses follow consecutive requests, so that they hit each part of an
 * operation. Only one client is paused, because another one must take over.
 */
final class ClientPauses {
    /** More pauses cover longer operations, but leave the client less time in which it works together with the others. */
    private static final int PAUSES = 5;

    /** The first pause follows one of the first 2^n requests of all clients, where n is a random number below this constant. */
    private static final int FIRST_REQUEST_OCTAVES = 9;

    private final long longestNanos;
    private final Draws draws;
    private List<Integer> candidates;
    private int requestsUntilPause;
    private int pausesLeft = PAUSES;
    private long resumesAt;

    ClientPauses(List<Integer> clients, long longestNanos, Draws draws) {
        this.longestNanos = longestNanos;
        this.draws = draws;
        candidates = clients;
        requestsUntilPause = draws.nextInt(1 << draws.nextInt(FIRST_REQUEST_OCTAVES));
    }

    /** Returns the pause that follows a request, if there is one. */
    Optional<TimedFault> after(int sender, long now) {
        if (pausesLeft == 0 || now <= resumesAt || !candidates.contains(sender) || requestsUntilPause-- > 0) {
            return Optional.empty();
        }
        long nanos = draws.nextLong(longestNanos / 4, longestNanos); // a short pause outlasts no lease
        candidates = List.of(sender);
        pausesLeft--;
        resumesAt = now + nanos;
        return Optional.of(new TimedFault(now + 1, new Fault.Pause(sender, nanos)));
    }
}
