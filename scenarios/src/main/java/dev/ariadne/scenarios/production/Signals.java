package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.Polling;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The oracle that compares a node's readiness, status, metrics, watches and log with the {@link Truth}. Its rules hold under any fault. */
final class Signals {
    /** The time in which a running node must notice a problem. A leader may need 2 s to step down, and its follower 2 s more to miss it. */
    static final Duration NOTICE_MAX = Duration.ofMillis(4_500);

    /** The time after which a snapshot that is due must be complete, or must have caused a warning. */
    private static final Duration SNAPSHOT_MAX = Duration.ofSeconds(8);

    private final Deployment cluster;
    private final Map<Server, Reports> reports = new LinkedHashMap<>();

    /** The members whose removal is in flight or complete, each with the leaders that have stopped reporting its lag. */
    private final Map<Server, List<Server>> removals = new LinkedHashMap<>();

    /** The earlier reports of one process. */
    private static final class Reports {
        final int incarnation;
        final TreeMap<Long, ReportedState> states = new TreeMap<>();
        Metrics metrics = new Metrics(new TreeMap<>());

        Reports(int incarnation) {
            this.incarnation = incarnation;
        }

        Optional<ReportedState> before(long time) {
            return Optional.ofNullable(states.lowerEntry(time)).map(Map.Entry::getValue);
        }
    }

    Signals(Deployment cluster) {
        this.cluster = cluster;
    }

    Visit visit(Server node) {
        Reports known = reports.get(node);
        if (known == null || known.incarnation != node.incarnation()) {
            known = new Reports(node.incarnation());
            reports.put(node, known);
        }
        return new Visit(node, known);
    }

    boolean isLeaving(Server node) {
        return removals.containsKey(node);
    }

    void removalRequested(Server node) {
        removals.putIfAbsent(node, new ArrayList<>());
    }

    /** Requires that no leader has omitted the lag of a node that has turned out to be still a member. */
    void confirmMember(Server node) {
        List<Server> leaders = Objects.requireNonNullElse(removals.remove(node), List.of());
        cluster.check(
                "Signals",
                leaders.isEmpty(),
                () -> leaders.get(0).machine() + " reported no lag for " + node.machine()
                        + ", whose removal had no effect");
    }

    /** Forgets the removal of the previous node on a machine. */
    void replaced(Server node) {
        removals.remove(node);
    }

    /** Waits for a signal that a situation has made due. */
    void expect(Server node, String signal, BooleanSupplier isGiven) {
        cluster.check(
                "Signals",
                new Polling(cluster.sim, NOTICE_MAX, Deployment.RETRY_PAUSE).until(isGiven),
                () -> node.machine() + " does not " + signal);
    }

    /** Waits until the status, the metrics, the readiness and the log of a node all show a problem, such as {@code disk full}. */
    void expectProblem(Server node, String problem, long since, Predicate<ReportedState> shows) {
        expectProblem(node, problem, since, shows, () -> false);
    }

    /** @param isAbsent returns whether the node does not really have the problem at the moment */
    void expectProblem(
            Server node, String problem, long since, Predicate<ReportedState> shows, BooleanSupplier isAbsent) {
        Map<String, BooleanSupplier> places = new LinkedHashMap<>();
        places.put("its status", () -> status(node).filter(shows).isPresent());
        places.put("its metrics", () -> shows.test(ReportedState.of(metrics(node))));
        places.put("/ready", () -> cluster.get(node, "/ready").status() == 503);
        places.put("its log", () -> node.log().hasWarned(since, problem));
        places.forEach((place, isShown) -> expect(
                node, "show '" + problem + "' in " + place, () -> isAbsent.getAsBoolean() || isShown.getAsBoolean()));
    }

    Optional<ReportedState> status(Server node) {
        return Optional.of(cluster.get(node, "/v1/status"))
                .filter(status -> status.status() == 200)
                .map(ReportedState::of);
    }

    Metrics metrics(Server node) {
        return Metrics.of(cluster.get(node, "/metrics"));
    }

    /** A series of queries to one process. */
    final class Visit {
        final Server node;
        private final Reports earlier;
        private final Metrics earlierMetrics;
        private final long start = cluster.now();

        /** The node must know of every problem that has lasted since this time. */
        private final long horizon = start - NOTICE_MAX.toNanos();

        private final List<String> claims = new ArrayList<>();

        /** The other members at the start of the visit. */
        private final List<Server> peers;

        private Visit(Server node, Reports earlier) {
            this.node = node;
            peers = cluster.others(node);
            this.earlier = earlier;
            earlierMetrics = earlier.metrics;
        }

        /** Returns whether the same process still runs as a member. */
        boolean isValid() {
            return node.isUp() && node.incarnation() == earlier.incarnation && cluster.members.contains(node);
        }

        long earlierApplied() {
            return earlier.before(start).map(ReportedState::applied).orElse(0L);
        }

        /** Records a response from which a client would conclude that the node is up to date. */
        void claimsToBeCurrent(String signal) {
            claims.add(signal);
            cluster.truth.sample(); // the node may have been reconnected since the last periodic sample
            require(!isCutOff(), () -> "returns 200 for " + signal + " long after it was cut off from the majority");
        }

        private boolean hasRunSince(long time) {
            return cluster.truth.of(node).interrupted < time;
        }

        private boolean isCutOff() {
            return hasRunSince(horizon) && cluster.truth.of(node).connected < horizon;
        }

        void check(ReportedState state) {
            cluster.truth.sample(); // a fault may have ended since the last periodic sample
            long due = cluster.truth.acknowledgedAt(horizon);
            require(
                    claims.isEmpty() || state.applied() >= due || !hasRunSince(horizon),
                    () -> "returns 200 for " + String.join(" and ", claims) + " at entry " + state.applied()
                            + ", although entry " + due + " was acknowledged " + NOTICE_MAX.toMillis() + " ms earlier");
            cluster.reached(Condition.LAGGING_NODE_QUERIED, state.applied() < due);
            require(state.applied() <= state.commit(), () -> "reports " + state);
            earlier.before(start)
                    .ifPresent(last -> require(state.mayFollow(last), () -> "reports " + state + " after " + last));
            cluster.servers
                    .winnerOf(state.term())
                    .ifPresent(winner -> require(
                            state.leader() == 0 || state.leader() == winner,
                            () -> "reports " + state + ", but node " + winner + " has won that term"));
            if (isCutOff()) {
                cluster.reached(Condition.CUT_OFF_NODE_QUERIED, true);
                require(
                        state.leader() == 0 || state.diskHung() || state.diskFull(),
                        () -> "reports a leader long after it was cut off from the majority");
                require(hasWarned("leader|majority|disk"), () -> "has not logged that it is cut off from the majority");
            }
            for (Server peer : silentPeers(state)) {
                require(
                        hasWarned("peer=" + peer.id() + "\\b"),
                        () -> "has not logged that " + peer.machine() + " is silent");
            }
            checkSnapshots(state);
            earlier.states.put(cluster.now(), state);
        }

        private void checkSnapshots(ReportedState state) {
            long dueSince = start - SNAPSHOT_MAX.toNanos();
            long applied = earlier.before(dueSince).map(ReportedState::applied).orElse(0L);
            boolean isOverdue = applied > state.snapshot() + 2L * cluster.settings.snapshotEntries()
                    && state.applied() > applied + cluster.settings.snapshotEntries()
                    && hasRunSince(dueSince);
            require(
                    !isOverdue || hasWarned("snapshot|slow sync|disk hung"),
                    () -> "takes no snapshots, and has not logged why: " + state);
        }

        /** Returns the members whose silence this node must have noticed as their leader. */
        private List<Server> silentPeers(ReportedState state) {
            boolean hasLed = state.leader() == node.id()
                    && hasRunSince(horizon)
                    && earlier.before(horizon)
                            .filter(old -> old.term() == state.term() && old.leader() == node.id())
                            .isPresent();
            return cluster.others(node).stream()
                    .filter(peer -> hasLed && cluster.truth.of(peer).audible < horizon)
                    .toList();
        }

        void check(Metrics metrics) {
            if (!metrics.isComplete()) {
                return;
            }
            ReportedState state = ReportedState.of(metrics);
            check(state);
            for (String counter : earlierMetrics.names("_total")) {
                require(
                        metrics.get(counter) >= earlierMetrics.get(counter),
                        () -> "has decreased its counter " + counter);
            }
            metrics.samples().forEach((name, value) -> require(value >= 0, () -> "reports " + value + " for " + name));
            if (state.leader() == node.id()) {
                peers.stream().filter(peer -> !hasLag(metrics, peer)).forEach(this::checkMissingLag);
            }
            // Entries that were in flight when the peer fell silent may have reached it.
            long missed = cluster.truth.acknowledgedAt(start) - cluster.truth.acknowledgedAt(horizon);
            for (Server peer : silentPeers(state)) {
                long lag = metrics.get(Metrics.lagOf(peer.id()));
                require(
                        !hasLag(metrics, peer) || lag >= missed / 2 - Load.CLIENTS,
                        () -> "reports a lag of " + lag + " for " + peer.machine() + ", which has missed " + missed
                                + " entries");
            }
            earlier.metrics = metrics;
        }

        private static boolean hasLag(Metrics metrics, Server peer) {
            return metrics.samples().containsKey(Metrics.lagOf(peer.id()));
        }

        /** Only a removal explains a missing lag. {@link #confirmMember} fails the run if that removal has no effect. */
        private void checkMissingLag(Server peer) {
            List<Server> leaders = removals.get(peer);
            if (leaders != null) {
                leaders.add(node);
            } else {
                // A deposed leader may not know the newest members.
                boolean isNewestLeader = cluster.servers
                        .leader()
                        .equals(OptionalInt.of(node.machine().id()));
                require(
                        !isNewestLeader || !cluster.members.contains(peer),
                        () -> "reports no lag for the member " + peer.machine());
            }
        }

        private boolean hasWarned(String regex) {
            return node.log().hasWarned(cluster.truth.of(node).unstarted, regex);
        }

        private void require(boolean condition, Supplier<String> failure) {
            cluster.check("Signals", condition, () -> node.machine() + " " + failure.get());
        }
    }
}
