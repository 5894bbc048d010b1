package dev.ariadne.scenarios.production;

import dev.ariadne.scenarios.machines.store.HttpCall;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Response;
import dev.ariadne.sim.harness.Simulator;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/** Queries the members in turn throughout a run, as a monitoring system does, and passes their responses to {@link Signals}. */
final class Monitor {
    /** A shorter pause finds briefer wrong signals, but makes every seed more expensive. */
    private static final Duration PAUSE = Duration.ofMillis(350);

    private static final Duration TIMEOUT = Duration.ofMillis(500);

    /** Metrics are expensive to render, so only one in this many visits requests them. */
    private static final int VISITS_PER_SCRAPE = 4;

    private final Deployment cluster;
    private int visits;

    Monitor(Deployment cluster) {
        this.cluster = cluster;
    }

    void scheduleNext() {
        cluster.sim.after(PAUSE, () -> {
            Server node = cluster.members.get(++visits % cluster.members.size());
            visit(cluster, node, visits % VISITS_PER_SCRAPE == 0, this::scheduleNext);
        });
    }

    /** Checks all signals of all members now, and waits for the result. */
    static void visitAll(Deployment cluster) {
        cluster.members.forEach(node -> visitNow(cluster, node));
    }

    static void visitNow(Deployment cluster, Server node) {
        boolean[] isOver = {false};
        visit(cluster, node, /* scrapes= */ true, () -> isOver[0] = true);
        Simulator.of(cluster.sim).runUntil(() -> isOver[0], Deployment.STEP_MAX);
    }

    private static void visit(Deployment cluster, Server node, boolean scrapes, Runnable then) {
        Signals.Visit visit = cluster.signals.visit(node);
        Queue<Query> queries = new ArrayDeque<>();
        queries.add(new Query("/ready", response -> visit.claimsToBeCurrent("/ready")));
        if (cluster.runsStore && cluster.load.newestRevision() > 0) {
            // The prefix has no keys, so a successful response always says that nothing has changed.
            queries.add(new Query(
                    "/v1/watch?prefix=unused&wait=0&after=" + visit.earlierApplied(),
                    response -> visit.claimsToBeCurrent("a watch")));
        }
        queries.add(new Query("/v1/status", response -> visit.check(ReportedState.of(response))));
        if (scrapes) {
            queries.add(new Query("/metrics", response -> visit.check(Metrics.of(response))));
        }
        send(cluster, visit, queries, then);
    }

    private record Query(String target, Consumer<Response> onSuccess) {}

    private static void send(Deployment cluster, Signals.Visit visit, Queue<Query> queries, Runnable then) {
        Query query = queries.poll();
        if (query == null || !visit.isValid()) {
            then.run();
            return;
        }
        cluster.send(visit.node, HttpCall.get(query.target), TIMEOUT, response -> {
            if (response.status() == 200 && visit.isValid()) {
                query.onSuccess.accept(response);
            }
            send(cluster, visit, queries, then);
        });
    }
}
