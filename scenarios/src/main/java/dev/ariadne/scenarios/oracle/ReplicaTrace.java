package dev.ariadne.scenarios.oracle;

import dev.ariadne.sim.story.Replication;
import dev.ariadne.sim.world.Event;
import dev.ariadne.sim.world.EventKind;
import dev.ariadne.sim.world.Trace;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * Describes the roles and logs of a cluster's nodes to the trace, for the replay page. It detects a lost quorum from the trace's
 * crashes and pauses and from the network's links. A node is identified by the number of its process or machine. Calls must be in
 * order of time. They never change the run's hash, and a call that repeats the known state has no effect.
 */
public final class ReplicaTrace {
    private final Trace trace;
    private final BiPredicate<Integer, Integer> isBlocked;
    private final Map<Integer, String> roles = new TreeMap<>();
    private final Map<Integer, Replication.Log> logs = new TreeMap<>();
    private final Set<Integer> stopped = new TreeSet<>();
    private List<List<Integer>> voterGroups = List.of();
    private String loss = "";

    /** Must be called before the first fault. */
    public ReplicaTrace(Trace trace, BiPredicate<Integer, Integer> isBlocked) {
        this.trace = trace;
        this.isBlocked = isBlocked;
        trace.watch(this::observe);
    }

    /** Sets the voters. A joint configuration has two groups, each of which needs a majority. */
    public void voters(List<List<Integer>> groups) {
        voterGroups = groups;
    }

    /** @param role the name of a Raft role, such as {@code LEADER} */
    public void role(long time, int node, String role, long term) {
        String text = role + " in term " + term;
        if (!stopped.contains(node) && !text.equals(roles.put(node, text))) {
            trace.tell(time, EventKind.ROLE, node, node, text);
        }
    }

    /** See {@link Replication.Log} for the parameters. */
    public void log(long time, int node, long commit, long last, long snapshot, List<Long> terms) {
        Replication.Log log = new Replication.Log(commit, last, snapshot, List.copyOf(terms));
        if (!log.equals(logs.put(node, log))) {
            trace.attach(new Replication.LogChange(time, node, log));
        }
    }

    private void observe(Event event) {
        int node = (int) event.subject();
        switch (event.type()) {
            case CRASH, HALT, FAIL, BOOT_FAIL, PAUSE -> {
                stopped.add(node);
                roles.remove(node);
            }
            case START, RESUME -> stopped.remove(node);
            case SEND, NEMESIS, HEAL, VIOLATION -> {} // the end of a network fault has no event of its own
            default -> {
                return;
            }
        }
        String current = voterGroups.stream()
                .filter(group -> !group.isEmpty())
                .map(group -> QuorumLoss.describe(group, voter -> !stopped.contains(voter), isBlocked))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        if (!current.equals(loss)) {
            loss = current;
            trace.attach(new Replication.QuorumChange(event.time(), loss));
        }
    }
}
