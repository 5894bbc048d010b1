package shedlock;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.machine.Machine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Tracks the holder of each lock by parsing the output of the nodes. */
final class Holders {
    /** ShedLock rounds times to milliseconds, so a lock can expire slightly early. */
    private static final long ROUNDING_NANOS = 2_000_000;

    /** A lock is valid for at least {@code lockAtMostFor} after its request, because no clock is skewed. */
    private record Hold(String job, long validUntilNanos) {}

    private final Sim sim;
    private final Map<Machine, Hold> requests = new LinkedHashMap<>();
    private final Map<Machine, Hold> holds = new LinkedHashMap<>();
    private final List<String> overlaps = new ArrayList<>();
    private final Set<String> startedJobs = new TreeSet<>();

    Holders(Sim sim) {
        this.sim = sim;
    }

    void watch(Machine node) {
        node.onPrint(line -> read(node, line.split(" ", 2)));
    }

    private void read(Machine node, String[] words) {
        long now = sim.world().now();
        switch (words[0]) {
            case "request" ->
                requests.put(node, new Hold(words[1], now + JobNode.LOCK_AT_MOST_FOR.toNanos() - ROUNDING_NANOS));
            case "begin" -> begin(node, requests.get(node), now);
            case "end", "ready" -> holds.remove(node);
            default -> {}
        }
    }

    private void begin(Machine node, Hold next, long now) {
        holds.forEach((other, hold) -> {
            boolean bothValid = now < hold.validUntilNanos() && now < next.validUntilNanos();
            if (hold.job().equals(next.job()) && other.isUp() && bothValid) {
                overlaps.add("%s began on %s while it was running on %s, whose lock was valid for another %d ms"
                        .formatted(next.job(), node.name(), other.name(), (hold.validUntilNanos() - now) / 1_000_000));
            }
        });
        holds.put(node, next);
        startedJobs.add(next.job());
    }

    List<String> overlaps() {
        return overlaps;
    }

    /** Returns the jobs that have started. The caller may clear the set. */
    Set<String> startedJobs() {
        return startedJobs;
    }
}
