package dev.ariadne.sim.nemesis;

import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Plan.TimedFault;
import dev.ariadne.sim.world.Draws;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates graceful stops and late starts, which are routine events in production. */
final class Absences {
    /** The minimum number of stops and restarts in a run, so that they can occur in different orders. */
    private static final int CHANGES_MIN = 4;

    private Absences() {}

    /**
     * Returns a random sequence of changes, each of which stops or restarts one member. These changes keep a majority up, but an additional
     * fault may also stop a target such as the leader.
     */
    static List<TimedFault> stops(List<Integer> nodes, FaultLimits limits, long from, Draws draws) {
        int awayMax = Math.max(1, (nodes.size() - 1) / 2);
        long interval =
                1 + Math.min(limits.outageMaxNanos() >>> draws.nextInt(4), (limits.untilNanos() - from) / CHANGES_MIN);
        Map<Integer, Long> away = new TreeMap<>();
        List<TimedFault> stops = new ArrayList<>();
        for (long at = from + draws.nextLong(interval);
                at <= limits.untilNanos();
                at += 1 + interval / 2 + draws.nextLong(interval)) {
            int what = draws.nextInt(4);
            if (what == 0 && !limits.targets().isEmpty()) {
                String target =
                        limits.targets().get(draws.nextInt(limits.targets().size()));
                stops.add(
                        new TimedFault(at, new Fault.StopTarget(target, interval / 2 + draws.nextLong(2 * interval))));
            } else if (away.isEmpty() || (away.size() < awayMax && what < 3)) {
                List<Integer> here =
                        nodes.stream().filter(node -> !away.containsKey(node)).toList();
                away.put(here.get(draws.nextInt(here.size())), at);
            } else {
                Map.Entry<Integer, Long> back = List.copyOf(away.entrySet()).get(draws.nextInt(away.size()));
                stops.add(stop(back.getKey(), back.getValue(), at));
                away.remove(back.getKey());
            }
        }
        away.forEach((node, since) -> stops.add(stop(node, since, limits.untilNanos())));
        return stops;
    }

    private static TimedFault stop(int node, long from, long to) {
        return new TimedFault(from, new Fault.Stop(node, to - from));
    }

    /** Kills every process before it has done anything, and restarts each at a random time. */
    static List<TimedFault> lateStarts(List<Integer> nodes, FaultLimits limits, Draws draws) {
        long latest = 1 + (limits.outageMaxNanos() >>> draws.nextInt(4));
        return nodes.stream()
                .map(node -> new TimedFault(0, new Fault.Crash(node, Crash.PROCESS_KILL, draws.nextLong(latest))))
                .toList();
    }
}
