package org.apache.curator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ariadne.sim.harness.Sim;
import dev.ariadne.sim.junit.SimTest;
import dev.ariadne.sim.nemesis.Faults;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.leader.LeaderLatch;
import org.apache.curator.retry.RetryNTimes;
import support.ZooKeeperNode;

class LatchTest {
    @SimTest
    void exactly_one_participant_leads(Sim sim) {
        sim.server("zk", ZooKeeperNode.class).readyOnPort(2181);
        int term = sim.pick("long-terms", 0, 1) == 1 ? 25 : 4;
        sim.workload("app", () -> {
                    var clients = Stream.generate(() ->
                                    CuratorFrameworkFactory.newClient("zk:2181", 6000, 2000, new RetryNTimes(3, 500)))
                            .limit(3)
                            .toList();
                    clients.forEach(CuratorFramework::start);
                    Map<CuratorFramework, LeaderLatch> latches = new HashMap<>();
                    return id -> {
                        for (CuratorFramework client : clients.stream()
                                .filter(candidate -> !latches.containsKey(candidate))
                                .toList()) {
                            latches.computeIfAbsent(client, absent -> new LeaderLatch(client, "/leader", id))
                                    .start();
                        }
                        Thread.sleep(500);
                        List<LeaderLatch> leaders = latches.values().stream()
                                .filter(LeaderLatch::hasLeadership)
                                .toList();
                        assertThat(leaders.stream()
                                        .filter(LeaderLatch::hasLeadership)
                                        .count())
                                .as("simultaneous leaders")
                                .isLessThan(2);
                        leaders.stream()
                                .findAny()
                                .orElseThrow(() -> new TimeoutException("No participant is the leader"))
                                .getParticipants();
                        if (id.hashCode() % term == 0) {
                            latches.remove(clients.get(new Random().nextInt(3))).close();
                        }
                    };
                })
                .threads(1)
                .expecting(TimeoutException.class);
        sim.run(Faults.usual());
    }
}
