package dev.ariadne.scenarios.production;

import dev.ariadne.raft.log.Bytes;
import dev.ariadne.scenarios.machines.store.NodeServers.Server;
import dev.ariadne.scenarios.machines.store.Operator.Step;
import java.time.Duration;
import java.util.List;

/**
 * Lets one client overflow the table of sessions with a new identity for each request, and abandon some requests. Its clock or a node's clock is
 * wrong. Correct clients must be served meanwhile, after the clock has been corrected, and under the next leader.
 */
final class RogueClient implements Situation {
    private enum Clock {
        CLIENT,
        LEADER,
        FOLLOWER
    }

    private enum Direction {
        AHEAD,
        BEHIND
    }

    private final Clock clock;
    private final Duration error;
    private final int requests;

    RogueClient(Parameters parameters) {
        clock = parameters.choice("clock", List.of(Clock.CLIENT, Clock.CLIENT, Clock.LEADER, Clock.FOLLOWER));
        Direction direction = parameters.choice("runs", List.of(Direction.AHEAD, Direction.AHEAD, Direction.BEHIND));
        int seconds = parameters.number("seconds", 5, clock == Clock.CLIENT ? 10_000 : 3_000);
        error = Duration.ofSeconds(direction == Direction.AHEAD ? seconds : -seconds);
        requests = parameters.number("requests", 24, 48);
    }

    @Override
    public List<Overlap> overlaps(boolean hasSpareNode) {
        return Overlap.ANY_FOLLOWER;
    }

    @Override
    public void perform(Deployment cluster) {
        ServiceLevel.whenHealthy(cluster);
        Server node = clock == Clock.LEADER ? cluster.leader() : cluster.anyFollower();
        Duration nodeError = clock == Clock.CLIENT ? Duration.ZERO : error;
        node.machine().setClock(nodeError);
        flood(cluster, node);
        if (cluster.runsStore) {
            // The load keeps the sessions of the nodes from being evicted, so a second flood runs without it.
            cluster.load.use(Load.Intensity.PAUSED);
            cluster.identifiers.writeWithoutSession();
            flood(cluster, node);
            cluster.identifiers.writeWithoutSession();
        }
        cluster.load.use(Load.Intensity.LIGHT);
        cluster.sim.runFor(Deployment.RETRY_PAUSE);
        cluster.identifiers.useNewClient();
        node.machine().setClock(nodeError.negated());
        cluster.perform(Step.lead(cluster.anyFollower().id()));
        cluster.identifiers.useNewClient();
        cluster.reached(Condition.SESSIONS_OVERFLOWED, requests > cluster.settings.sessions());
    }

    private void flood(Deployment cluster, Server node) {
        for (int i = 0; i < requests; i++) {
            // With a node's wrong clock, the client runs on that node's computer.
            String target = "/v1/kv/" + cluster.identifiers.open().next("rogue", error);
            Duration patience = cluster.draws.nextInt(4) == 0 ? Duration.ofMillis(1) : Deployment.RETRY_PAUSE;
            cluster.send(node, "PUT", target, Bytes.utf8("flood"), patience);
        }
    }
}
