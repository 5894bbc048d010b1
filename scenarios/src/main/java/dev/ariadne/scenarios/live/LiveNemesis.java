package dev.ariadne.scenarios.live;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Sets;
import dev.ariadne.scenarios.live.Availability.Obstacle;
import dev.ariadne.scenarios.live.ProxyLink.Quality;
import dev.ariadne.sim.disk.Crash;
import dev.ariadne.sim.nemesis.Fault;
import dev.ariadne.sim.nemesis.Fault.Direction;
import dev.ariadne.sim.network.Latency;
import dev.ariadne.sim.network.LinkQuality;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Collectors;

/**
 * Injects faults into a real cluster, heals them, and records them in a {@link FaultLog}. Only one thread at a time may
 * inject or heal faults, and one further thread may change the members. Any thread may query the state.
 */
final class LiveNemesis {
    private static final String LINKS = "links";

    private final LiveCluster cluster;
    private final FaultLog log;

    /** The nodes that are known to be down, because this nemesis killed them or they were never started. */
    private final Set<Integer> down = new ConcurrentSkipListSet<>();

    /** The nodes whose clocks run too fast or too slowly. */
    private final Set<Integer> drifting = new ConcurrentSkipListSet<>();

    /** The sets of members that {@link #cutOff} has partitioned from all other nodes. Guarded by this. */
    private final List<Set<Integer>> cutOff = new ArrayList<>();

    private final LiveOperator operator;

    /** Whether a membership change is in progress. */
    private volatile boolean changing;

    LiveNemesis(LiveCluster cluster, FaultLog log) {
        this.cluster = cluster;
        this.log = log;
        operator = new LiveOperator(cluster, log, this::availability);
    }

    /** Returns the members that have exited on their own, which is a failure. */
    List<Integer> ended() {
        return cluster.members().stream()
                .filter(id -> !changing && !cluster.isAlive(id) && !down.contains(id))
                .toList();
    }

    /** Records that a member has exited without being killed by this nemesis. */
    void foundDown(int id) {
        if (down.add(id)) {
            log.begin("kill " + id, nanos -> new Fault.Crash(id, Crash.PROCESS_KILL, nanos));
        }
    }

    /** Throws {@link IllegalArgumentException} if {@link #add} could not succeed now. */
    void checkAddition() {
        reject("no node can be added", availability().toUse(cluster.freeId()));
    }

    /** Throws {@link IllegalArgumentException} if {@link #remove} could not succeed now. */
    void checkRemoval(int id) {
        cluster.checkMember(id);
        checkArgument(!operator.voters().equals(List.of(id)), "node %s is the last voter", id);
        reject("node " + id + " cannot be removed", availability().toRemove(id));
    }

    private static void reject(String what, Optional<Obstacle> obstacle) {
        if (obstacle.isPresent()) {
            throw new IllegalArgumentException(what + ": " + obstacle.get().text() + " first");
        }
    }

    /** Adds a member with an empty disk, and returns its ID once it is a voter. */
    int add() throws IOException, InterruptedException {
        checkAddition();
        changing = true;
        try {
            int id = cluster.freeId();
            operator.reserve(id);
            updatePartition();
            operator.admit(id);
            return id;
        } finally {
            changing = false;
        }
    }

    /** Removes a member, and waits until its process has exited. */
    void remove(int id) throws IOException, InterruptedException {
        checkRemoval(id);
        changing = true;
        try {
            operator.remove(id);
            forget(id);
        } finally {
            changing = false;
        }
    }

    /** Returns why the membership change in progress is waiting, if that is known. */
    Optional<String> changeDelay() {
        return operator.delay();
    }

    /** Replaces a member with an empty node under the same ID, and waits until that node is a voter. */
    void replace(int id) throws IOException, InterruptedException {
        cluster.checkMember(id);
        changing = true;
        try {
            operator.replace(id);
            forget(id);
        } finally {
            changing = false;
        }
    }

    /** Ends the faults of a removed node, so that the next node with its ID inherits none. */
    private synchronized void forget(int id) throws IOException, InterruptedException {
        if (cluster.isAlive(id) && !cluster.members().contains(id)) {
            cluster.kill(id); // the other thread has restarted the node during its removal
        }
        down.remove(id);
        log.end("kill " + id);
        log.end("pause " + id);
        healClock(id);
        cutOff.replaceAll(side -> Set.copyOf(Sets.difference(side, Set.of(id))));
        updatePartition();
    }

    synchronized void kill(int id) throws InterruptedException {
        cluster.checkMember(id);
        checkArgument(cluster.isAlive(id), "node %s is down already", id);
        down.add(id);
        log.end("pause " + id);
        log.begin("kill " + id, nanos -> new Fault.Crash(id, Crash.PROCESS_KILL, nanos));
        cluster.kill(id);
    }

    synchronized void restart(int id) throws IOException {
        cluster.checkMember(id);
        checkArgument(!cluster.isAlive(id), "node %s is up", id);
        cluster.start(id);
        down.remove(id);
        log.end("kill " + id);
    }

    synchronized void pause(int id) throws IOException, InterruptedException {
        cluster.checkMember(id);
        checkArgument(cluster.isAlive(id), "node %s is down", id);
        checkArgument(!cluster.isPaused(id), "node %s is paused already", id);
        log.begin("pause " + id, nanos -> new Fault.Pause(id, nanos));
        cluster.pause(id);
    }

    synchronized void resume(int id) throws IOException, InterruptedException {
        cluster.checkMember(id);
        checkArgument(cluster.isPaused(id), "node %s is not paused", id);
        cluster.resume(id);
        log.end("pause " + id);
    }

    /** Like {@link #cutOff}, but first ends all other faults of the links. */
    void partition(Set<Integer> side) {
        healLinks();
        cutOff(side);
    }

    /**
     * Partitions these nodes from all others, including nodes that join later, until {@link #healLinks}. The links that
     * earlier calls have cut stay cut.
     */
    synchronized void cutOff(Set<Integer> side) {
        side.forEach(cluster::checkMember);
        checkArgument(divides(side), "both sides of a partition need at least one node; cut off fewer nodes");
        checkProxy();
        cutOff.add(Set.copyOf(side));
        updatePartition();
    }

    private boolean divides(Set<Integer> side) {
        return !side.isEmpty() && !side.containsAll(cluster.members());
    }

    /** Makes the links and the log match {@link #cutOff}, after that list or the members have changed. */
    private synchronized void updatePartition() {
        if (cutOff.isEmpty()) {
            return;
        }
        // A cut that no longer separates any members would be invisible, but would still isolate the next new node.
        cutOff.removeIf(side -> !divides(side));
        Availability now = availability();
        for (Direction link : directions(cluster.places())) {
            wire(link.from(), link.to()).set(now.areConnected(link.from(), link.to()) ? Quality.GOOD : Quality.CUT);
        }
        // Two nodes can still communicate if every set has either both of them or neither.
        Map<List<Boolean>, List<Integer>> sides = cluster.members().stream()
                .collect(Collectors.groupingBy(
                        id -> cutOff.stream().map(each -> each.contains(id)).toList(),
                        LinkedHashMap::new,
                        Collectors.toList()));
        log.end(LINKS);
        if (sides.size() > 1) {
            log.begin(LINKS, nanos -> new Fault.Partition(List.copyOf(sides.values()), nanos));
        }
    }

    /** Blocks the given directions until {@link #healLinks}. */
    void cut(List<Direction> directions) {
        healLinks();
        log.begin(LINKS, nanos -> new Fault.Cut(directions, nanos));
        directions.forEach(direction -> wire(direction.from(), direction.to()).set(Quality.CUT));
    }

    /** Adds latency and a bandwidth limit to all links until {@link #healLinks}. */
    void slow(long delayNanos, long bytesPerSecond) {
        healLinks();
        LinkQuality quality = LinkQuality.of(new Latency.Constant(delayNanos))
                .withBandwidth(bytesPerSecond, 0)
                .withOrder();
        log.begin(LINKS, nanos -> new Fault.Network(quality, nanos));
        for (Direction direction : directions(cluster.places())) {
            wire(direction.from(), direction.to()).set(new Quality(false, delayNanos, bytesPerSecond));
        }
    }

    /** Removes all partitions, delays and bandwidth limits. */
    synchronized void healLinks() {
        FaultProxy proxy = cluster.proxy();
        if (proxy != null) {
            proxy.heal();
        }
        cutOff.clear();
        log.end(LINKS);
    }

    /** Returns the current kills, pauses and partitions. A new node that has not been started yet is not down. */
    synchronized Availability availability() {
        List<Integer> voters = operator.voters();
        List<Integer> members = cluster.members();
        return new Availability(
                voters,
                members.stream()
                        .filter(id -> down.contains(id) || (voters.contains(id) && !cluster.isAlive(id)))
                        .collect(Collectors.toSet()),
                members.stream()
                        .filter(id -> cluster.isPaused(id) && !down.contains(id))
                        .collect(Collectors.toSet()),
                List.copyOf(cutOff));
    }

    boolean isCut(int from, int to) {
        FaultProxy proxy = cluster.proxy();
        return proxy != null && proxy.wire(from, to).quality().cut();
    }

    private ProxyLink wire(int from, int to) {
        return checkProxy().wire(from, to);
    }

    private FaultProxy checkProxy() {
        FaultProxy proxy = cluster.proxy();
        checkArgument(proxy != null, "links cannot be cut: this computer has no loopback address other than 127.0.0.1");
        return proxy;
    }

    /** Returns all ordered pairs of distinct nodes. */
    static List<Direction> directions(List<Integer> nodes) {
        List<Direction> directions = new ArrayList<>();
        for (int from : nodes) {
            for (int to : nodes) {
                if (from != to) {
                    directions.add(new Direction(from, to));
                }
            }
        }
        return directions;
    }

    /** Speeds up a node's clock by the given parts per million until {@link #healAll}. */
    void drift(int id, long ppm) throws IOException {
        log.begin(clock(id), nanos -> new Fault.Drift(id, ppm, nanos));
        cluster.clockControl(id).drift(ppm);
        drifting.add(id);
    }

    /** Makes a node's clock jump forward permanently by the given time. */
    void skipClock(int id, long nanos) throws IOException {
        log.begin("skip", unused -> new Fault.SkipClock(id, nanos));
        log.end("skip");
        cluster.clockControl(id).skip(nanos);
    }

    private void healClock(int id) throws IOException {
        if (drifting.remove(id)) {
            cluster.clockControl(id).drift(0);
            log.end(clock(id));
        }
    }

    private static String clock(int id) {
        return "clock " + id;
    }

    /** Fills a node's disk. */
    void fill(int id, SmallDisk disk) throws IOException {
        log.begin("fill " + id, nanos -> new Fault.FillDisk(id, 0, nanos));
        disk.fill();
    }

    /** Frees the space that {@link #fill} used. */
    void drain(int id, SmallDisk disk) throws IOException {
        disk.drain();
        log.end("fill " + id);
    }

    /** Heals all links and clock drift, resumes paused nodes, and restarts nodes that are down. */
    void healAll() throws IOException, InterruptedException {
        healLinks();
        for (int id : cluster.members()) {
            healClock(id);
            if (cluster.isPaused(id)) {
                resume(id);
            } else if (!cluster.isAlive(id)) {
                restart(id);
            }
        }
    }
}
