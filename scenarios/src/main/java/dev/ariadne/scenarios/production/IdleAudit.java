package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that a healthy, idle cluster also looks healthy, and that no alarm, request, file or former member is left over from the run. */
final class IdleAudit {
    /** A node may keep its previous snapshot, and one that it has sent recently. */
    private static final int SNAPSHOTS_MAX = 3;

    private final Deployment cluster;

    IdleAudit(Deployment cluster) {
        this.cluster = cluster;
    }

    void check() {
        long start = cluster.now();
        for (Server node : cluster.members) {
            for (Optional<String> found = findProblem(node); found.isPresent(); found = findProblem(node)) {
                String problem = found.get();
                cluster.check(
                        "Signals",
                        cluster.since(start).compareTo(Deployment.STEP_MAX) < 0,
                        () -> "the cluster is healthy and idle, but " + node.machine() + " " + problem);
                cluster.sim.runFor(Duration.ofSeconds(1));
            }
        }
    }

    private Optional<String> findProblem(Server node) {
        return inProbes(node)
                .or(() -> inMetrics(node))
                .or(() -> inMembers(node))
                .or(() -> inFiles(node));
    }

    private Optional<String> inProbes(Server node) {
        for (String probe : List.of("/health", "/ready")) {
            Response response = cluster.get(node, probe);
            if (response.status() != 200) {
                return Optional.of("responds to " + probe + " with " + response);
            }
        }
        return Optional.empty();
    }

    private Optional<String> inMetrics(Server node) {
        Server leader = cluster.leader();
        Metrics metrics = cluster.signals.metrics(node);
        ReportedState state = ReportedState.of(metrics);
        if (state.leader() != leader.id()
                || state.diskFull()
                || state.diskHung()
                || state.applied() != state.commit()
                || state.applied() < cluster.load.newestRevision()) {
            return Optional.of("reports " + state);
        } else if (!cluster.signals.status(node).equals(Optional.of(state))) {
            return Optional.of("has a status that differs from its metrics: " + state);
        }
        List<String> peers = node == leader
                ? cluster.others(node).stream()
                        .map(peer -> Metrics.lagOf(peer.id()))
                        .sorted()
                        .toList()
                : List.of();
        if (!metrics.names(Metrics.PEER_LAG).equals(peers)) {
            return Optional.of("reports " + metrics.names(Metrics.PEER_LAG) + " instead of " + peers);
        }
        Map<String, Long> expected = new TreeMap<>();
        peers.forEach(name -> expected.put(name, 0L));
        expected.put("ariadne_raft_differing_members", 0L);
        metrics.names("ariadne_waiting").forEach(name -> expected.put(name, 0L));
        Metrics ofLeader = node == leader ? metrics : cluster.signals.metrics(leader);
        for (String replicated : List.of("ariadne_keys", "ariadne_sessions", "ariadne_store_bytes", "ariadne_format")) {
            expected.put(replicated, ofLeader.get(replicated));
        }
        return expected.entrySet().stream()
                .filter(sample -> metrics.get(sample.getKey()) != sample.getValue())
                .map(sample -> "reports " + metrics.get(sample.getKey()) + " instead of " + sample.getValue() + " for "
                        + sample.getKey())
                .findFirst();
    }

    private Optional<String> inMembers(Server node) {
        Response listed = cluster.get(node, "/v1/members");
        return listed.status() == 200 && MemberList.of(listed).equals(MemberList.intended(cluster))
                ? Optional.empty()
                : Optional.of("lists the members as " + listed);
    }

    private static Optional<String> inFiles(Server node) {
        List<String> files = node.machine().list(node.directory());
        boolean leaks = files.stream().anyMatch(name -> name.endsWith(".tmp") || name.endsWith(".part"))
                || files.stream().filter(name -> name.startsWith("snapshot-")).count() > SNAPSHOTS_MAX;
        return leaks ? Optional.of("keeps files that it does not need: " + files) : Optional.empty();
    }
}
